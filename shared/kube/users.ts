interface User {
  readonly username: string
  readonly groups: readonly string[]
}

/** Returns null if the username is not a ServiceAccount's. */
export function parseServiceAccountUsername(
  username: string,
): { readonly namespace: string; readonly name: string } | null {
  const [, namespace, name] = /^system:serviceaccount:([^:]+):([^:]+)$/.exec(username) ?? []
  return namespace && name ? { namespace, name } : null
}

export const serviceAccountUsername = (namespace: string, name: string): string =>
  `system:serviceaccount:${namespace}:${name}`

export const serviceAccountGroups = (namespace: string): readonly string[] => [
  'system:serviceaccounts',
  `system:serviceaccounts:${namespace}`,
]

/**
 * Adds the groups that the API server assigns to an impersonated user. A ServiceAccount gets its default
 * groups only if `groups` is empty. Source: apiserver, pkg/endpoints/filters/impersonation.
 */
export function withImplicitGroups(username: string, groups: readonly string[] = []): User {
  const serviceAccount = parseServiceAccountUsername(username)
  const baseGroups =
    serviceAccount !== null && groups.length === 0 ? serviceAccountGroups(serviceAccount.namespace) : groups
  const isAnonymous = username === 'system:anonymous' || groups.includes('system:unauthenticated')
  return {
    username,
    groups: [...new Set([...baseGroups, isAnonymous ? 'system:unauthenticated' : 'system:authenticated'])],
  }
}
