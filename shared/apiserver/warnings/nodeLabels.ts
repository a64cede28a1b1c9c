import type { Field } from '#shared/apiserver/validation/field.ts'
import { labelValueErrors, ownValue, stringOf } from '#shared/kube/index.ts'

/** Source: kubernetes, pkg/api/node/util.go. */
const deprecatedLabels: Readonly<Record<string, string>> = {
  'beta.kubernetes.io/arch': 'deprecated since v1.14; use "kubernetes.io/arch" instead',
  'beta.kubernetes.io/os': 'deprecated since v1.14; use "kubernetes.io/os" instead',
  'failure-domain.beta.kubernetes.io/region':
    'deprecated since v1.17; use "topology.kubernetes.io/region" instead',
  'failure-domain.beta.kubernetes.io/zone':
    'deprecated since v1.17; use "topology.kubernetes.io/zone" instead',
  'beta.kubernetes.io/instance-type':
    'deprecated since v1.17; use "node.kubernetes.io/instance-type" instead',
  'app.kubernetes.io/created-by': 'deprecated since v1.9',
  'scheduler.alpha.kubernetes.io/preferAvoidPods':
    'deprecated since v1.22; use Taints and Tolerations instead',
  'node-role.kubernetes.io/master': 'use "node-role.kubernetes.io/control-plane" instead',
}

const getDeprecationMessage = (label: string): string => stringOf(ownValue(deprecatedLabels, label))

/** Warns about deprecated labels in the node selector and node affinity. */
export function* nodeWarnings(spec: Field): Generator<string> {
  const [selector, affinity] = [spec.get('nodeSelector'), spec.get('affinity.nodeAffinity')]
  for (const label of selector.keys.filter(getDeprecationMessage))
    yield `${selector.entry(label).path}: ${getDeprecationMessage(label)}`
  for (const term of affinity.get('requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms').items)
    yield* termWarnings(term, false)
  for (const term of affinity.get('preferredDuringSchedulingIgnoredDuringExecution').items)
    yield* termWarnings(term.get('preference'), true)
}

/** @param isPreferred In preferred terms, invalid label values are warnings instead of errors. */
function* termWarnings(term: Field, isPreferred: boolean): Generator<string> {
  for (const expression of term.get('matchExpressions').items) {
    yield* labelKeyWarnings(expression.get('key'))
    for (const { path, text } of isPreferred ? expression.get('values').items : [])
      for (const error of labelValueErrors(text)) yield `${path}: ${text} is invalid, ${error}`
  }
}

/** Warns if a label key is deprecated. */
export function* labelKeyWarnings({ text, path }: Field): Generator<string> {
  if (getDeprecationMessage(text) !== '') yield `${path}: ${text} is ${getDeprecationMessage(text)}`
}
