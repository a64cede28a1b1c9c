import { formatNameList } from '#shared/admission/model/format.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'

/** The request described by an API server Forbidden message. */
interface ForbiddenRequest {
  readonly verb: string
  readonly resource: string
  readonly group: string
  readonly scope: string
}

const forbiddenPattern =
  /cannot (?<verb>[a-z]+) resource "(?<resource>[^"]+)" in API group "(?<group>[^"]*)"(?: in the namespace "(?<namespace>[^"]+)")?/

function parseForbidden({ message }: AppErrorBody): ForbiddenRequest | null {
  const groups = forbiddenPattern.exec(message)?.groups
  if (groups === undefined) return null
  const { verb = '', resource = '', group = '', namespace } = groups
  return {
    verb,
    resource,
    group,
    scope: namespace === undefined ? 'cluster scope' : `namespace ${namespace}`,
  }
}

/**
 * Formats load errors as lines. Forbidden errors with the same verb, group and scope share a line. Other
 * errors use their message.
 */
export function formatGaps(gaps: readonly AppErrorBody[]): readonly string[] {
  const lines = new Map<
    string,
    { readonly prefix: string; readonly suffix: string; readonly names: string[] }
  >()
  for (const gap of gaps) {
    const forbidden = parseForbidden(gap)
    if (forbidden === null) {
      lines.set(gap.message, { prefix: gap.message, suffix: '', names: [] })
      continue
    }
    const { verb, resource, group, scope } = forbidden
    const key = JSON.stringify([verb, group, scope])
    const line = lines.get(key)
    if (line !== undefined) {
      if (!line.names.includes(resource)) line.names.push(resource)
      continue
    }
    const groupText = group === '' ? '' : ` in API group ${group}`
    lines.set(key, { prefix: `${verb} `, suffix: `${groupText}, ${scope}`, names: [resource] })
  }
  return [...lines.values()].map(
    ({ prefix, suffix, names }) => `${prefix}${formatNameList(names, Infinity)}${suffix}`,
  )
}

/** Returns whether an error mentions one of the given plural resource names. */
export function mentionsResource(
  { resource = '', message }: AppErrorBody,
  resources: readonly string[],
): boolean {
  const tokens = new Set(`${resource} ${message}`.split(/[^a-z]+/))
  return resources.some(name => tokens.has(name))
}
