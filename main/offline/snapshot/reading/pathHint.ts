/** The resource implied by a file's path in must-gather output. */
export interface PathHint {
  /** Empty for the core group. */
  readonly group: string
  readonly plural: string
}

const dnsNamePattern = /^[a-z0-9]([-a-z0-9.]*[a-z0-9])?$/

/**
 * Parses the `oc adm inspect` layout: `GROUP/PLURAL.yaml` or `GROUP/PLURAL/NAME.yaml` under
 * `cluster-scoped-resources/` or `namespaces/NAMESPACE/`. Returns null for other paths.
 */
export function parsePathHint(displayPath: string): PathHint | null {
  const parts = displayPath.split(/[/\\]|\s»\s/) // ` » ` separates an archive from a path inside it.
  const rootIndex = parts.findLastIndex(part => part === 'cluster-scoped-resources' || part === 'namespaces')
  if (rootIndex < 0) return null
  const rest = parts.slice(rootIndex + (parts[rootIndex] === 'namespaces' ? 2 : 1))
  if (rest.length !== 2 && rest.length !== 3) return null
  const [group = '', entryName = ''] = rest
  const plural = rest.length === 2 ? entryName.replace(/\.(?:ya?ml|json)$/, '') : entryName
  const isValid = dnsNamePattern.test(group) && dnsNamePattern.test(plural) && group !== 'pods' // `pods/` is not a group.
  return isValid ? { group: group === 'core' ? '' : group, plural } : null
}
