import { PolicyCache } from '#shared/admission/evaluation/compiled.ts'
import type { ClusterState } from '#shared/apiserver/request/types.ts'
import { apiVersionOf, fieldsOf, type KubeObject, listAt, textAt } from '#shared/kube/index.ts'
import { Auditor } from '../audit/auditor.ts'
import { withPolicies } from '../audit/clusterState.ts'
import { isViolation } from '../audit/labels.ts'
import { exemptUser, listExemptObjects } from './exemptObjects.ts'
import {
  addItem,
  describeValidations,
  nameLabel,
  setField,
  toChanges,
  toExceptionName,
  withReason,
} from './objects.ts'
import type { Exemption, RolloutChange } from './types.ts'
import { toCelCondition } from './workload.ts'

/** Lifts the validations that fail. If all fail, or no failure can be reproduced, it lifts the whole policy. */
export function exemptFromNative(
  policy: KubeObject,
  exemption: Exemption,
  cluster: ClusterState,
): RolloutChange {
  const validations = listAt(policy, 'spec', 'validations')
  const fields = validations.length > 1 ? findFailedFields(policy, exemption, cluster) : new Set<string>()
  const failed = validations.filter((_, index) => fields.has(`spec.validations[${index}].expression`))
  const name = `exempt_${toExceptionName(exemption).replaceAll('-', '_')}`
  const isExempt = validations.some(item => textAt(item, 'expression').includes(`variables.${name}`))
  if (fields.size === 0 && isExempt) return { changes: [], warnings: [] }
  if (failed.length === 0 || failed.length === validations.length || failed.length < fields.size)
    return {
      changes: toChanges(policy, withReason(excludeFromPolicy(policy, exemption), exemption)),
      warnings: [
        `The exception lifts the whole policy, including future validations. The current ones are ${describeValidations(validations)}`,
      ],
    }
  const declared = addItem(policy, ['spec', 'variables'], { name, expression: toCelCondition(exemption) })
  const lifted = validations.map(item => (failed.includes(item) ? skipIf(name, item) : item))
  return {
    changes: toChanges(policy, withReason(setField(declared, ['spec', 'validations'], lifted), exemption)),
    warnings: [
      `The exception lifts ${failed.length} of ${validations.length} validations: ${describeValidations(failed)}`,
    ],
  }
}

function findFailedFields(
  policy: KubeObject,
  exemption: Exemption,
  cluster: ClusterState,
): ReadonlySet<string> {
  const auditor = new Auditor(
    withPolicies(
      cluster,
      ({ kind, metadata }) => kind === policy.kind && metadata.name === policy.metadata.name,
    ),
    {
      ...exemption.limits,
      policyCache: new PolicyCache(),
      user: exemptUser,
      webhooks: new Set(),
      isExhaustive: true,
    },
  )
  const findings = listExemptObjects(exemption, cluster).flatMap(object => {
    const info = cluster.servedApis.resources.find(
      item => item.kind === object.kind && apiVersionOf(item) === object.apiVersion,
    )
    return info === undefined ? [] : auditor.audit(object, info).findings
  })
  return new Set(findings.filter(isViolation).map(({ field = '' }) => field))
}

function skipIf(variable: string, validation: unknown): object {
  const expression = textAt(validation, 'expression').trim()
  // The default message quotes the expression, so it would change.
  const message =
    textAt(validation, 'message') || `failed expression: ${expression.replace(/\s*[\r\n]\s*/g, ' ')}`
  // A comment at the end would hide the closing parenthesis.
  const end = expression.includes('//') ? '\n' : ''
  return { ...fieldsOf(validation), expression: `variables.${variable} || (${expression}${end})`, message }
}

function excludeFromPolicy(policy: KubeObject, exemption: Exemption): KubeObject {
  const selectorPath = ['spec', 'matchConstraints', 'namespaceSelector', 'matchExpressions']
  if (exemption.scope === 'namespace')
    return addItem(policy, selectorPath, { key: nameLabel, operator: 'NotIn', values: [exemption.namespace] })
  const expression = `!(${toCelCondition(exemption)})`
  return addItem(policy, ['spec', 'matchConditions'], { name: toExceptionName(exemption), expression })
}
