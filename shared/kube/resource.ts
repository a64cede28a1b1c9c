export interface GroupVersion {
  /** Empty for the core group. */
  readonly group: string
  readonly version: string
}

/** A group-version-resource. */
export interface Resource extends GroupVersion {
  /** Lower-case plural, e.g. `pods`. */
  readonly resource: string
}

/** Discovery information for a top-level resource. */
export interface ResourceInfo extends Resource {
  readonly kind: string
  readonly singular: string
  readonly shortNames: readonly string[]
  readonly categories: readonly string[]
  readonly namespaced: boolean
  readonly verbs: readonly string[]
  /** Whether this is the group's preferred version. */
  readonly preferred: boolean
  readonly subresources: readonly SubresourceInfo[]
}

export interface SubresourceInfo {
  /** e.g. `status`, `scale`, `exec`. */
  readonly name: string
  readonly kind: string
  readonly verbs: readonly string[]
}

/** `apps/v1`, or `v1` for the core group. */
export function apiVersionOf({ group, version }: GroupVersion): string {
  return group === '' ? version : `${group}/${version}`
}

/** `deployments.apps`, or `pods` for the core group. */
export function formatGroupResource({ group, resource }: Pick<Resource, 'group' | 'resource'>): string {
  return group === '' ? resource : `${resource}.${group}`
}

export function parseApiVersion(apiVersion: string): GroupVersion {
  const slash = apiVersion.indexOf('/')
  if (slash < 0) return { group: '', version: apiVersion }
  return { group: apiVersion.slice(0, slash), version: apiVersion.slice(slash + 1) }
}

/** Returns an error for an invalid kind. `canonicalKind` is the correctly capitalized built-in kind. */
export function kindError(kind: string, canonicalKind: string = kind): string | undefined {
  // The kind of a CRD may contain hyphens.
  if (!/^[A-Za-z][A-Za-z0-9-]*$/.test(kind)) return 'The kind is invalid. Use only ASCII letters and digits.'
  return canonicalKind === kind ? undefined : `Kinds are case-sensitive. Change ${kind} to ${canonicalKind}.`
}

/** Stable key of a resource, e.g. `apps/v1/deployments` or `/v1/pods`. */
export function resourceKey({ group, version, resource }: Resource): string {
  return `${group}/${version}/${resource}`
}

/** Parses `group/version/resource`. The group can be empty. */
export function parseResource(text: string): Resource | null {
  const [group = '', version = '', resource = '', ...extra] = text.split('/')
  return version === '' || resource === '' || extra.length > 0 ? null : { group, version, resource }
}

export interface GroupVersionKind extends GroupVersion {
  readonly kind: string
}
