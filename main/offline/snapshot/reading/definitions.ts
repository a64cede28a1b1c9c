import { fieldsOf, isMapping, type KubeObject, stringOf } from '#shared/kube/index.ts'

export interface DefinedKind {
  readonly group: string
  readonly kind: string
  readonly plural: string
  readonly namespaced: boolean
  readonly servedVersions: ReadonlySet<string>
}

/** These names become URL path segments, so validate them like the API server does. */
const label = /^[a-z]([-a-z0-9]{0,61}[a-z0-9])?$/
const subdomain = /^(?=.{1,253}$)[a-z0-9]([-a-z0-9]*[a-z0-9])?(\.[a-z0-9]([-a-z0-9]*[a-z0-9])?)*$/

/** Returns null if the CRD's group, kind or plural is missing or invalid. */
export function definedKind(definition: KubeObject): DefinedKind | null {
  const spec = fieldsOf(definition.spec)
  const names = fieldsOf(spec.names)
  const [group, kind, plural] = [stringOf(spec.group), stringOf(names.kind), stringOf(names.plural)]
  if (!subdomain.test(group) || kind === '' || !label.test(plural)) return null
  const versions = Array.isArray(spec.versions) ? spec.versions.filter(isMapping) : []
  const served = versions
    .filter(version => version.served === true)
    .map(version => stringOf(version.name))
    .filter(name => label.test(name))
  return { group, kind, plural, namespaced: spec.scope !== 'Cluster', servedVersions: new Set(served) }
}
