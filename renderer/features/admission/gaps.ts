import { formatNameList } from '#shared/admission/model/format.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'

const forbiddenPattern =
  /cannot (?<verb>[a-z]+) resource "(?<resource>[^"]+)" in API group "(?<group>[^"]*)"(?: in the namespace "(?<namespace>[^"]+)")?/

/**
 * Formats load errors as lines. Forbidden errors with the same verb, group and scope share a line. Other
 * errors use their message.
 */
export function formatGaps(errors: readonly AppErrorBody[]): readonly string[] {
  const parsed = errors.map(({ message }) => {
    const { verb, resource = '', group, namespace } = forbiddenPattern.exec(message)?.groups ?? {}
    if (verb === undefined) return { prefix: message, resource, suffix: '' }
    const scope = namespace === undefined ? 'cluster scope' : `namespace ${namespace}`
    return { prefix: `${verb} `, resource, suffix: `${group && ` in API group ${group}`}, ${scope}` }
  })
  return [...Map.groupBy(parsed, ({ prefix, suffix }) => prefix + suffix).values()].map(entries => {
    const resources = formatNameList([...new Set(entries.map(({ resource }) => resource))], Infinity)
    return `${entries[0]?.prefix}${resources}${entries[0]?.suffix}`
  })
}

/** Returns whether an error mentions one of the given plural resource names. */
export function mentionsResource(
  { resource = '', message }: AppErrorBody,
  resources: readonly string[],
): boolean {
  const tokens = new Set(`${resource} ${message}`.split(/[^a-z]+/))
  return resources.some(name => tokens.has(name))
}
