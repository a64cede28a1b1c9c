import type { Field } from '#shared/apiserver/validation/field.ts'
import { findDuplicates } from '#shared/apiserver/validation/rules.ts'
import { addressWarnings } from './addresses.ts'
import { containerWarnings, seccompWarnings } from './containers.ts'
import { labelKeyWarnings, nodeWarnings } from './nodeLabels.ts'
import { fractionalByteWarnings } from './quantities.ts'
import { volumeWarnings } from './volumes.ts'

/** Checks a Pod or a Pod template. Source: kubernetes, pkg/api/pod/warnings.go. */
export function* specWarnings(template: Field): Generator<string> {
  const [spec, annotations] = [template.get('spec'), template.get('metadata.annotations')]
  yield* nodeWarnings(spec)
  for (const constraint of spec.get('topologySpreadConstraints').items) {
    yield* labelKeyWarnings(constraint.get('topologyKey'))
    yield* nullSelectorWarnings(constraint)
  }
  for (const [key, message] of Object.entries(deprecatedAnnotations))
    if (annotations.has(key)) yield `${annotations.entry(key).path}: ${message}`
  yield* volumeWarnings(spec)
  const hostAliasIps = spec.get('hostAliases').items.map(alias => alias.get('ip'))
  const pullSecretNames = spec.get('imagePullSecrets').items.map(secret => secret.get('name'))
  yield* duplicateWarnings(hostAliasIps, 'ip')
  yield* duplicateWarnings(pullSecretNames, 'name')
  for (const { path, isEmpty } of pullSecretNames) if (isEmpty) yield `${path}: invalid empty name ""`
  for (const name of ['memory', 'ephemeral-storage'])
    yield* fractionalByteWarnings(spec.get('overhead').entry(name))
  yield* seccompWarnings(spec, annotations.entry('seccomp.security.alpha.kubernetes.io/pod'))
  yield* containerWarnings(spec, annotations)
  const gracePeriod = spec.get('terminationGracePeriodSeconds')
  if (gracePeriod.number < 0)
    yield `${gracePeriod.path}: must be >= 0; negative values are invalid and will be treated as 1`
  yield* podAffinityWarnings(spec.get('affinity.podAffinity'))
  yield* podAffinityWarnings(spec.get('affinity.podAntiAffinity'))
  for (const { text, path } of [...spec.get('dnsConfig.nameservers').items, ...hostAliasIps])
    yield* addressWarnings(text, path)
}

function* nullSelectorWarnings(term: Field): Generator<string> {
  if (!term.has('labelSelector'))
    yield `${term.path}.labelSelector: a null labelSelector results in matching no pod`
}

function* podAffinityWarnings(affinity: Field): Generator<string> {
  for (const term of affinity.get('requiredDuringSchedulingIgnoredDuringExecution').items)
    yield* nullSelectorWarnings(term)
  for (const term of affinity.get('preferredDuringSchedulingIgnoredDuringExecution').items)
    yield* nullSelectorWarnings(term.get('podAffinityTerm'))
}

const sysctlsMessage = 'non-functional in v1.11+; use the "sysctls" field instead'
const deprecatedAnnotations: Readonly<Record<string, string>> = {
  'scheduler.alpha.kubernetes.io/critical-pod':
    'non-functional in v1.16+; use the "priorityClassName" field instead',
  'security.alpha.kubernetes.io/sysctls': sysctlsMessage,
  'security.alpha.kubernetes.io/unsafe-sysctls': sysctlsMessage,
}

/** Empty values count as duplicates too. */
function duplicateWarnings(values: readonly Field[], label: string): readonly string[] {
  const quote = ({ text }: Field): string => JSON.stringify(text)
  return findDuplicates(values, quote).map(value => `${value.path}: duplicate ${label} ${quote(value)}`)
}
