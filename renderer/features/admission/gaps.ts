import type { AppErrorBody } from '#shared/errors/index.ts'

/** The request described by an API server Forbidden message. */
interface Refused {
  readonly verb: string
  readonly resource: string
  readonly group: string
  readonly scope: string
}

const refusal =
  /cannot (?<verb>[a-z]+) resource "(?<resource>[^"]+)" in API group "(?<group>[^"]*)"(?: in the namespace "(?<namespace>[^"]+)")?/

function refusedOf({ message }: AppErrorBody): Refused | null {
  const found = refusal.exec(message)?.groups
  if (found === undefined) return null
  const { verb = '', resource = '', group = '', namespace } = found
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
export function gapLines(gaps: readonly AppErrorBody[]): readonly string[] {
  const lines = new Map<string, { readonly begin: string; readonly end: string; readonly names: string[] }>()
  for (const gap of gaps) {
    const refused = refusedOf(gap)
    if (refused === null) {
      lines.set(gap.message, { begin: gap.message, end: '', names: [] })
      continue
    }
    const { verb, resource, group, scope } = refused
    const key = JSON.stringify([verb, group, scope])
    const line = lines.get(key)
    if (line !== undefined) {
      if (!line.names.includes(resource)) line.names.push(resource)
      continue
    }
    const of = group === '' ? '' : ` in API group ${group}`
    lines.set(key, { begin: `${verb} `, end: `${of}, ${scope}`, names: [resource] })
  }
  return [...lines.values()].map(({ begin, end, names }) => `${begin}${listed(names)}${end}`)
}

function listed(names: readonly string[]): string {
  return names.length < 2 ? names.join('') : `${names.slice(0, -1).join(', ')} and ${names.at(-1)}`
}

/** Returns whether an error mentions one of the given plural resource names. */
export function isGapOf({ resource = '', message }: AppErrorBody, resources: readonly string[]): boolean {
  const words = new Set(`${resource} ${message}`.split(/[^a-z]+/))
  return resources.some(name => words.has(name))
}
