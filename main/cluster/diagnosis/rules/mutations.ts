/** Finds the mutating webhooks and policies that can have changed an object. */

import type { ClusterModel } from '#main/cluster/model/index.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import { readBinding, readPolicy } from '#shared/admission/model/policies.ts'
import { type Rule, ruleMatches } from '#shared/admission/model/rules.ts'
import { selectorMatches } from '#shared/admission/model/selectors.ts'
import { readWebhooks, type Webhook } from '#shared/admission/model/webhooks.ts'
import type { StalledTrace } from '#shared/ipc/index.ts'
import type { LinkedObject } from '#shared/kinds/index.ts'
import { itemsOf, type KubeObject, type ResourceInfo } from '#shared/kube/index.ts'
import { admissionGroup, findObject } from './blockedRequests.ts'
import type { RuleContext } from './causes.ts'

export type Mutation = StalledTrace['matches'][number]

interface MutatedObject {
  readonly info: ResourceInfo
  /** Empty if unknown or cluster-scoped. */
  readonly namespace: string
  /** Undefined if unknown. */
  readonly labels?: Readonly<Record<string, string>> | undefined
}

type Match = Pick<Webhook, 'rules' | 'namespaceSelector' | 'objectSelector'> & {
  readonly excludeRules?: readonly Rule[]
}

/** For a request that cannot be traced, because its original object is unknown. Ignores `matchConditions`. */
export function findMutations(
  sources: ClusterModel['sources'],
  { info, namespace, labels }: MutatedObject,
  operations: readonly string[] = ['CREATE', 'UPDATE'],
): readonly Mutation[] {
  const read = (kind: string): readonly KubeObject[] => itemsOf(sources.readKind(admissionGroup, kind))
  const namespaces = itemsOf(sources.readKind('', 'Namespace', { format: 'metadata', allowPartial: true }))
  const metadata = namespaces.find(item => item.metadata.name === namespace)?.metadata
  const namespaceLabels = metadata && { ...metadata.labels, 'kubernetes.io/metadata.name': namespace }
  const matches = ({ rules, excludeRules = [], namespaceSelector, objectSelector }: Match): boolean =>
    operations.some(operation => {
      const isMatch = (rule: Rule): boolean =>
        ruleMatches(rule, { ...info, operation, version: '', subresource: '' })
      return rules.some(isMatch) && !excludeRules.some(isMatch)
    }) &&
    (!namespaceLabels || selectorMatches(namespaceSelector, namespaceLabels) === true) &&
    (!labels || selectorMatches(objectSelector, labels) === true)
  const bindings = read('MutatingAdmissionPolicyBinding').map(readBinding)
  const policies = read('MutatingAdmissionPolicy')
    .map(readPolicy)
    .filter(
      policy =>
        matches(policy.match) &&
        bindings.some(
          ({ policyName, match }) =>
            policyName === policy.name &&
            (match === null ||
              matches({ ...match, rules: match.rules.length > 0 ? match.rules : policy.match.rules })),
        ),
    )
  const kind = 'MutatingWebhookConfiguration'
  return [
    ...policies.map(({ name }) => ({ kind: 'MutatingAdmissionPolicy', name, webhook: '' })),
    ...read(kind)
      .flatMap(readWebhooks)
      .filter(matches)
      .map(({ configuration, name }) => ({ kind, name: configuration, webhook: name })),
  ]
}

export function formatMutations(mutations: readonly Mutation[]): string {
  return formatNameList([
    ...new Set(mutations.map(({ name, webhook }) => (webhook ? `webhook ${webhook}` : `policy ${name}`))),
  ])
}

/** The policies and webhook configurations, each once. */
export function toAdmissionObjects(
  mutations: readonly Mutation[],
  context: RuleContext,
): readonly LinkedObject[] {
  return [...new Map(mutations.map(item => [item.kind + item.name, item])).values()].map(({ kind, name }) =>
    findObject({ group: admissionGroup, kind }, '', name, context),
  )
}
