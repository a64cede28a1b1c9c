import {
  type Fields,
  fieldsOf,
  labelValueErrors,
  listOf,
  ownValue,
  stringOf,
  stringsOf,
} from '#shared/kube/index.ts'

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

const messageOf = (label: string): string => stringOf(ownValue(deprecatedLabels, label))

/** Warns about deprecated labels in the node selector and node affinity. */
export function nodeWarnings(spec: Fields, specPath: (path: string) => string): readonly string[] {
  const labels = Object.keys(fieldsOf(spec.nodeSelector)).filter(label => messageOf(label) !== '')
  return [
    ...labels.map(label => `${specPath(`nodeSelector[${label}]`)}: ${messageOf(label)}`),
    ...affinityWarnings(fieldsOf(fieldsOf(spec.affinity).nodeAffinity), specPath),
  ]
}

function affinityWarnings(affinity: Fields, specPath: (path: string) => string): readonly string[] {
  const { requiredDuringSchedulingIgnoredDuringExecution: required } = affinity
  const { preferredDuringSchedulingIgnoredDuringExecution: preferred } = affinity
  const path = specPath('affinity.nodeAffinity')
  return [
    ...listOf(fieldsOf(required).nodeSelectorTerms).flatMap((term, index) =>
      termWarnings(
        term,
        `${path}.requiredDuringSchedulingIgnoredDuringExecution.nodeSelectorTerms[${index}]`,
      ),
    ),
    ...listOf(preferred).flatMap((term, index) => {
      const { preference } = fieldsOf(term)
      const fieldPath = `${path}.preferredDuringSchedulingIgnoredDuringExecution[${index}].preference`
      return [...termWarnings(preference, fieldPath, true)]
    }),
  ]
}

/** @param isPreferred In preferred terms, invalid label values are warnings instead of errors. */
function termWarnings(term: unknown, path: string, isPreferred = false): readonly string[] {
  return listOf(fieldsOf(term).matchExpressions).flatMap((expression, index) => {
    const { key, values } = fieldsOf(expression)
    const fieldPath = `${path}.matchExpressions[${index}]`
    return [
      ...topologyWarnings(stringOf(key), `${fieldPath}.key`),
      ...(isPreferred ? stringsOf(values) : []).flatMap((value, valueIndex) =>
        labelValueErrors(value).map(
          error => `${fieldPath}.values[${valueIndex}]: ${value} is invalid, ${error}`,
        ),
      ),
    ]
  })
}

/** Warns if a label key is deprecated. */
export function topologyWarnings(label: string, path: string): readonly string[] {
  const message = messageOf(label)
  return message === '' ? [] : [`${path}: ${label} is ${message}`]
}
