import { fieldsOf, isMapping, type KubeObject, stringOf } from '#shared/kube/index.ts'

export interface CrdKind {
  readonly group: string
  readonly kind: string
  readonly plural: string
  readonly namespaced: boolean
  readonly servedVersions: ReadonlySet<string>
}

/** These names become URL path segments, so validate them like the API server does. */
const dnsLabel = /^[a-z]([-a-z0-9]{0,61}[a-z0-9])?$/
const dnsSubdomain = /^(?=.{1,253}$)[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/

/** Returns null if the CRD's group, kind or plural is missing or invalid. */
export function parseCrdKind(crd: KubeObject): CrdKind | null {
  const spec = fieldsOf(crd.spec)
  const names = fieldsOf(spec.names)
  const [group, kind, plural] = [stringOf(spec.group), stringOf(names.kind), stringOf(names.plural)]
  if (!dnsSubdomain.test(group) || kind === '' || !dnsLabel.test(plural)) return null
  const versions = Array.isArray(spec.versions) ? spec.versions.filter(isMapping) : []
  const served = versions
    .filter(version => version.served === true)
    .map(version => stringOf(version.name))
    .filter(name => dnsLabel.test(name))
  return { group, kind, plural, namespaced: spec.scope !== 'Cluster', servedVersions: new Set(served) }
}
