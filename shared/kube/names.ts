import type { ResourceInfo } from './resource.ts'

/** Common abbreviations for kinds that have no official short name. */
const commonAliases: ReadonlyMap<string, string> = new Map([
  ['validatingadmissionpolicies', 'vap'],
  ['validatingadmissionpolicybindings', 'vapb'],
  ['mutatingadmissionpolicies', 'map'],
  ['mutatingadmissionpolicybindings', 'mapb'],
  ['validatingwebhookconfigurations', 'vwc'],
  ['mutatingwebhookconfigurations', 'mwc'],
  ['clusterrolebindings', 'crb'],
  ['rolebindings', 'rb'],
])

/** Nearly all kinds limit names to 253 characters; the rest are limited only by URL length. */
export const maxNameLengths = { group: 253, version: 63, resource: 253, namespace: 253, name: 1024 } as const

/** Returns all lowercase names for a kind: plural, singular, kind and short names. */
export function kindNames(info: ResourceInfo): readonly string[] {
  const alias = commonAliases.get(info.resource)
  return [
    info.resource,
    info.singular,
    info.kind.toLowerCase(),
    ...info.shortNames,
    ...(alias === undefined || info.shortNames.length > 0 ? [] : [alias]),
  ]
}
