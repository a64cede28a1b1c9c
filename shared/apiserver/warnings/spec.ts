import { type Fields, fieldsOf, listOf, stringOf, stringsOf } from '#shared/kube/index.ts'
import { addressWarnings } from './addresses.ts'
import { containerWarnings } from './containers.ts'
import { nodeWarnings, topologyWarnings } from './nodeLabels.ts'
import { fractionWarnings } from './quantities.ts'
import { volumeWarnings } from './volumes.ts'

export interface Template {
  /** A Pod or a Pod template. */
  readonly template: Fields
  /** The template's path, or empty for a Pod. */
  readonly path: string
  readonly minor: number
}

/** Source: kubernetes, pkg/api/pod/warnings.go. */
export function specWarnings({ template, path, minor }: Template): readonly string[] {
  const spec = fieldsOf(template.spec)
  const annotations = fieldsOf(fieldsOf(template.metadata).annotations)
  const prefix = path === '' ? '' : `${path}.`
  const pathTo = (field: string): string => `${prefix}spec.${field}`
  const annotationPath = (key: string): string => `${prefix}metadata.annotations[${key}]`
  return [
    ...nodeWarnings(spec, pathTo),
    ...spreadWarnings(spec, pathTo),
    ...annotationWarnings(annotations, annotationPath),
    ...volumeWarnings(spec, pathTo, minor),
    ...duplicateWarnings(spec, pathTo),
    ...['memory', 'ephemeral-storage'].flatMap(item =>
      fractionWarnings(spec.overhead, item, pathTo('overhead')),
    ),
    ...seccompWarnings(spec, annotations, annotationPath),
    ...containerWarnings({ spec, annotations, specPath: pathTo, annotationPath }),
    ...graceWarnings(spec, pathTo),
    ...podAffinityWarnings(spec, pathTo),
    ...stringsOf(fieldsOf(spec.dnsConfig).nameservers).flatMap((item, index) =>
      addressWarnings(item, pathTo(`dnsConfig.nameservers[${index}]`)),
    ),
    ...listOf(spec.hostAliases).flatMap((item, index) =>
      addressWarnings(stringOf(fieldsOf(item).ip), pathTo(`hostAliases[${index}].ip`)),
    ),
  ]
}

type PathBuilder = (field: string) => string

const nullSelectorWarning = (path: string): string =>
  `${path}: a null labelSelector results in matching no pod`

function spreadWarnings(spec: Fields, pathTo: PathBuilder): readonly string[] {
  return listOf(spec.topologySpreadConstraints).flatMap((item, index) => {
    const { topologyKey, labelSelector } = fieldsOf(item)
    const path = pathTo(`topologySpreadConstraints[${index}]`)
    return [
      ...topologyWarnings(stringOf(topologyKey), `${path}.topologyKey`),
      ...((labelSelector ?? null) === null ? [nullSelectorWarning(`${path}.labelSelector`)] : []),
    ]
  })
}

function podAffinityWarnings(spec: Fields, pathTo: PathBuilder): readonly string[] {
  return ['podAffinity', 'podAntiAffinity'].flatMap(name => {
    const affinity = fieldsOf(fieldsOf(spec.affinity)[name])
    const checkTerms = (kind: 'required' | 'preferred', suffix: string): readonly string[] => {
      const field = `${kind}DuringSchedulingIgnoredDuringExecution`
      return listOf(affinity[field]).flatMap((item, index) => {
        const term = suffix === '' ? fieldsOf(item) : fieldsOf(fieldsOf(item).podAffinityTerm)
        const path = pathTo(`affinity.${name}.${field}[${index}]${suffix}.labelSelector`)
        return (term.labelSelector ?? null) === null ? [nullSelectorWarning(path)] : []
      })
    }
    return [...checkTerms('required', ''), ...checkTerms('preferred', '.podAffinityTerm')]
  })
}

const sysctlsMessage = 'non-functional in v1.11+; use the "sysctls" field instead'
const deprecatedAnnotations: Readonly<Record<string, string>> = {
  'scheduler.alpha.kubernetes.io/critical-pod':
    'non-functional in v1.16+; use the "priorityClassName" field instead',
  'security.alpha.kubernetes.io/sysctls': sysctlsMessage,
  'security.alpha.kubernetes.io/unsafe-sysctls': sysctlsMessage,
}

function annotationWarnings(annotations: Fields, pathTo: PathBuilder): readonly string[] {
  return Object.entries(deprecatedAnnotations).flatMap(([key, message]) =>
    Object.hasOwn(annotations, key) ? [`${pathTo(key)}: ${message}`] : [],
  )
}

function seccompWarnings(spec: Fields, annotations: Fields, pathTo: PathBuilder): readonly string[] {
  const key = 'seccomp.security.alpha.kubernetes.io/pod'
  const profile = fieldsOf(spec.securityContext).seccompProfile ?? null
  return profile === null && Object.hasOwn(annotations, key)
    ? [`${pathTo(key)}: non-functional in v1.27+; use the "seccompProfile" field instead`]
    : []
}

/** Warns about duplicate host alias IPs and duplicate or empty pull secret names. */
function duplicateWarnings(spec: Fields, pathTo: PathBuilder): readonly string[] {
  const values = (list: unknown, name: string): readonly string[] =>
    listOf(list).map(item => stringOf(fieldsOf(item)[name]))
  const addresses = values(spec.hostAliases, 'ip')
  const secrets = values(spec.imagePullSecrets, 'name')
  const isRepeated = (value: string, index: number, all: readonly string[]): boolean =>
    all.indexOf(value) < index
  return [
    ...addresses.flatMap((ip, index) =>
      isRepeated(ip, index, addresses)
        ? [`${pathTo(`hostAliases[${index}].ip`)}: duplicate ip ${JSON.stringify(ip)}`]
        : [],
    ),
    ...secrets.flatMap((name, index) =>
      isRepeated(name, index, secrets)
        ? [`${pathTo(`imagePullSecrets[${index}].name`)}: duplicate name ${JSON.stringify(name)}`]
        : [],
    ),
    ...secrets.flatMap((name, index) =>
      name === '' ? [`${pathTo(`imagePullSecrets[${index}].name`)}: invalid empty name ""`] : [],
    ),
  ]
}

function graceWarnings(
  { terminationGracePeriodSeconds: seconds }: Fields,
  pathTo: PathBuilder,
): readonly string[] {
  return typeof seconds === 'number' && seconds < 0
    ? [
        `${pathTo('terminationGracePeriodSeconds')}: must be >= 0; negative values are invalid and will be treated as 1`,
      ]
    : []
}
