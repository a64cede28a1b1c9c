import { type CommandTarget, formatGatehouseCommand } from '#shared/commands/index.ts'
import { type AppErrorBody, isNotInSnapshot } from '#shared/errors/index.ts'
import { type Health, healthLabel } from '#shared/kinds/index.ts'
import type { AuditedObject } from '#shared/policy/audit/types.ts'
import { pluralize, truncate } from '#shared/text/index.ts'
import { alignColumns } from './columns.ts'
import { oneLine } from './terminal.ts'

export interface HealthItem {
  readonly object: AuditedObject
  readonly health: Health
}

export interface HealthReport {
  readonly items: readonly HealthItem[]
  /** The namespaces that were read. An empty string means the whole cluster. Absent for files. */
  readonly namespaces?: readonly string[]
  /** Absent for files. */
  readonly target?: CommandTarget | null
  readonly skipped: readonly {
    readonly resource: string
    readonly namespace: string
    readonly error: AppErrorBody
    /** True if an object that was requested by name does not exist. */
    readonly isMissing: boolean
  }[]
}

const stateOrder = ['degraded', 'unknown', 'progressing', 'suspended', 'healthy', 'none'] as const
const maxMessageLength = 120

const stateOf = ({ health }: HealthItem): (typeof stateOrder)[number] => health.state ?? 'none'

export function formatHealthJson({ items, skipped }: HealthReport): string {
  const json = {
    version: 1,
    items: items.map(item => {
      const { object, health } = item
      const since = health.since === undefined ? undefined : new Date(health.since).toISOString()
      return { object, health: stateOf(item), reason: healthLabel(health), message: health.message, since }
    }),
    skipped: skipped.map(({ resource, namespace, error }) => ({
      resource,
      namespace,
      reason: error.message,
    })),
  }
  return JSON.stringify(json, null, 2)
}

/** @param showAll whether healthy objects are listed too, or only counted */
export function formatHealthText({ items, skipped }: HealthReport, showAll: boolean): string {
  if (items.length === 0) return skipped.length === 0 ? 'No objects found.' : 'No objects were checked.'
  const groups = Map.groupBy(items, stateOf)
  const counts = stateOrder.flatMap(state => {
    const count = groups.get(state)?.length.toLocaleString('en')
    return count === undefined ? [] : [`${count} ${state === 'none' ? 'without health' : state}`]
  })
  const summary = `${pluralize(items.length, 'object')}${skipped.length > 0 ? ' (incomplete)' : ''}: ${counts.join(', ')}`
  const visibleItems = stateOrder
    .filter(state => showAll || (state !== 'healthy' && state !== 'none'))
    .flatMap(state => groups.get(state) ?? [])
  if (visibleItems.length === 0) return summary
  const rows = visibleItems.map(item => [
    stateOf(item),
    item.object.namespace,
    `${item.object.kind}/${item.object.name}`,
    healthLabel(item.health),
    truncate((item.health.message ?? '').replace(/\s+/g, ' '), maxMessageLength),
  ])
  const header = ['HEALTH', 'NAMESPACE', 'OBJECT', 'REASON', 'MESSAGE']
  const columnHasValues = header.map((_, column) => rows.some(row => row[column] !== ''))
  const selectColumns = (row: readonly string[]): readonly string[] =>
    row.filter((_, column) => columnHasValues[column])
  return [summary, '', ...alignColumns(selectColumns(header), rows.map(selectColumns))].join('\n')
}

/** One line for all forbidden kinds, one for all kinds that a snapshot lacks, and one for each other failure. */
export function formatSkipped({ skipped }: HealthReport): readonly string[] {
  const groups = Map.groupBy(skipped, ({ error, isMissing }) => {
    if (isMissing) return 'missing'
    return isNotInSnapshot(error) ? 'notInSnapshot' : error.status === 403 ? 'forbidden' : 'failed'
  })
  return [...groups]
    .flatMap(([group, entries]) => {
      const kinds = [...new Set(entries.map(({ resource }) => resource))].join(', ')
      if (group === 'forbidden') return [`incomplete: Access is forbidden to ${kinds}.`]
      if (group === 'notInSnapshot')
        return [
          `incomplete: The snapshot contains no ${kinds}. Use --assume-complete to treat them as empty.`,
        ]
      return entries.map(({ resource, error }) =>
        group === 'missing'
          ? `error: ${error.message}`
          : `incomplete: Cannot read ${resource}: ${error.message}`,
      )
    })
    .map(oneLine)
}

/** Returns a note about what was not checked, unless an object is degraded. */
export function formatScopeNotes({ items, namespaces, target = null }: HealthReport): readonly string[] {
  if (namespaces === undefined || items.some(item => stateOf(item) === 'degraded')) return []
  const scope = namespaces.includes('') ? '' : ` in namespace ${namespaces.join(', ')}`
  const namespaceFlags = scope !== '' && namespaces.length === 1 ? ['-n', ...namespaces] : []
  const command = formatGatehouseCommand(['tree', ...namespaceFlags, 'KIND/NAME'], target)
  const hint = command === null ? '' : ` To check references and selectors, run: ${command}`
  const note = `note: Checked only the status of objects${scope}.${hint}`
  return [oneLine(note)]
}
