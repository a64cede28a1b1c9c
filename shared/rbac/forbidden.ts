/** Turns the API server's Forbidden errors into the permissions that the user can ask for. */

import type { SourceLoadState } from '#shared/kube/index.ts'

export interface Permission {
  readonly verb: string
  /** Includes any subresource, as in `pods/log`. A non-resource URL starts with a slash. */
  readonly resource: string
  readonly group: string
  /** Empty for the cluster scope. */
  readonly namespace: string
}

/** Source: apiserver, pkg/endpoints/handlers/responsewriters/errors.go. */
const forbiddenPattern =
  /User "[^"]*" cannot ([a-z]+) (?:resource|path) "([^"]+)"(?: in API group "([^"]*)")?(?: in the namespace "([^"]+)")?/

/** Null unless the message is an authorization error. */
export function parseForbidden(message: string): Permission | null {
  const [, verb, resource = '', group = '', namespace = ''] = forbiddenPattern.exec(message) ?? []
  return verb === undefined ? null : { verb, resource, group, namespace }
}

/** One line for each verb, API group and scope, such as `list nodes, namespaces at the cluster scope`. */
export function formatPermissions(permissions: readonly Permission[]): readonly string[] {
  const groups = Map.groupBy(permissions, permission => formatLine(permission, ''))
  return [...groups.values()].flatMap(group => {
    const resources = [...new Set(group.map(({ resource }) => resource))].sort().join(', ')
    return group[0] ? formatLine(group[0], resources) : []
  })
}

function formatLine({ verb, resource, group, namespace }: Permission, resources: string): string {
  if (resource.startsWith('/')) return `${verb} ${resources}`
  const scope = namespace === '' ? 'at the cluster scope' : `in namespace ${namespace}`
  return `${verb} ${resources}${group && ` in API group ${group}`} ${scope}`
}

/** The permissions that these errors lack. Other errors are ignored. */
export function listMissingPermissions(messages: readonly string[]): readonly string[] {
  return formatPermissions(messages.flatMap(message => parseForbidden(message) ?? []))
}

/** The permissions that would make every unreadable source readable. Empty if one failed for another reason. */
export function listSourcePermissions(sources: readonly SourceLoadState[]): readonly string[] {
  const messages = sources
    .filter(({ state }) => state === 'unreadable')
    .map(({ error }) => error?.message ?? '')
  return messages.every(message => parseForbidden(message) !== null) ? listMissingPermissions(messages) : []
}

/** The whole error, up to its scope. An authorizer can append its reason. */
const wholeErrorPattern =
  /(?:[\w.-]{1,317} )?(?:"[^"]{1,253}" )?(?:is )?forbidden: User "[^"]*" cannot [a-z]+ (?:resource|path) "[^"]+"(?: in API group "[^"]*")?(?: in the namespace "[^"]+"| at the cluster scope)?\.?/

/** Replaces an authorization error with the permission to ask for. The rest of the text stays as it is. */
export function explainForbidden(text: string): string {
  const [permission] = listMissingPermissions([text])
  if (permission === undefined) return text
  const advice = `Ask your platform team for permission to ${permission}.`
  const { 0: error, index = 0 } = wholeErrorPattern.exec(text) ?? {}
  if (error === undefined) return advice
  return `${text.slice(0, index)}${advice}${text.slice(index + error.length).replace(/^:/, '')}`
}
