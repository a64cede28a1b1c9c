/** Corrects the misspelled policy name of a binding, or the parameter kind of a policy. */

import { withValue } from '#shared/diff/index.ts'
import { kindOf } from '#shared/kinds/index.ts'
import { apiVersionOf, type KubeObject, textAt } from '#shared/kube/index.ts'
import { findIntendedName } from '#shared/text/index.ts'
import { type FixContext, labelOf, listNames, type Proposal, toUpdate } from './proposal.ts'

export function proposePolicyReferences(context: FixContext): readonly Proposal[] {
  const { problem, responsible, objects } = context
  if (problem.code === 'parameter-kind-not-served')
    return objects.flatMap(policy => proposeParameterKind(context, policy))
  return responsible && problem.code === 'binding-without-policy'
    ? proposePolicyName(context, responsible)
    : []
}

function proposePolicyName({ model }: FixContext, binding: KubeObject): readonly Proposal[] {
  const kind = { ...kindOf(binding), kind: binding.kind.replace(/Binding$/, '') }
  const name = findIntendedName(textAt(binding, 'spec', 'policyName'), listNames(model, kind, ''))
  if (name === null) return []
  const change = toUpdate(binding, withValue(binding, ['spec', 'policyName'], name))
  return [{ label: 'Fix name', title: `Bind policy ${name} in ${labelOf(binding)}`, change }]
}

function proposeParameterKind({ model }: FixContext, policy: KubeObject): readonly Proposal[] {
  const typed = ['apiVersion', 'kind'].map(field => textAt(policy, 'spec', 'paramKind', field)).join('/')
  const served = new Map(
    model.sources.servedApis.resources.map(info => [`${apiVersionOf(info)}/${info.kind}`, info]),
  )
  const info = served.get(findIntendedName(typed, served.keys()) ?? '')
  if (info === undefined) return []
  const paramKind = { apiVersion: apiVersionOf(info), kind: info.kind }
  const title = `Set paramKind of ${labelOf(policy)} to ${paramKind.apiVersion} ${info.kind}`
  return [
    {
      label: 'Fix kind',
      title,
      change: toUpdate(policy, withValue(policy, ['spec', 'paramKind'], paramKind)),
    },
  ]
}
