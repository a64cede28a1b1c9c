import { type Fields, type GroupVersionKind, ownValue, stringOf } from '#shared/kube/index.ts'

/**
 * Returns the warning for a deprecated CRD version, or null. Source: apiextensions-apiserver,
 * pkg/apiserver/customresource_handler.go.
 */
export function getDeprecationWarning(
  { group, kind }: GroupVersionKind,
  crdVersion: Fields,
  versions: readonly Fields[],
): string | null {
  if (ownValue(crdVersion, 'deprecated') !== true) return null
  const customWarning = ownValue(crdVersion, 'deprecationWarning')
  if (typeof customWarning === 'string') return customWarning
  const name = nameOf(crdVersion)
  const [replacement] = versions
    .filter(version => ownValue(version, 'served') === true && ownValue(version, 'deprecated') !== true)
    .map(nameOf)
    .filter(version => compareVersions(name, version) < 0)
    .sort((left, right) => compareVersions(right, left))
  const advice = replacement === undefined ? '' : `; use ${group}/${replacement} ${kind}`
  return `${group}/${name} ${kind} is deprecated${advice}`
}

const nameOf = (version: Fields): string => stringOf(version.name)

const stages = ['alpha', 'beta', '']

/** Compares by stability, then major, then minor: `v1` > `v2beta1` > `v1beta9`. */
export function compareVersions(left: string, right: string): number {
  const [a, b] = [parseVersion(left), parseVersion(right)]
  if (a === null || b === null) {
    // Nonstandard version names rank lowest, in reverse alphabetical order.
    if (a === null && b === null) return left < right ? 1 : left > right ? -1 : 0
    return a === null ? -1 : 1
  }
  return a.map((part, index) => part - (b[index] ?? 0)).find(difference => difference !== 0) ?? 0
}

function parseVersion(version: string): readonly number[] | null {
  const [, major, stage = '', minor = '0'] = /^v(\d+)(?:(alpha|beta)(\d+))?$/.exec(version) ?? []
  return major === undefined ? null : [stages.indexOf(stage), Number(major), Number(minor)]
}
