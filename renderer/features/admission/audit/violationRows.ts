/** The columns and rows of the Violations table. */

import { effectDisplay, getSourceLabel } from '#renderer/components/problems/ViolationLine.tsx'
import { type DisplayColumn, emptySnapshot, type TableSnapshot } from '#renderer/components/table/index.ts'
import type { Cell, Row, Violation, ViolationGroup, ViolationsView } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { ruleLabel } from '#shared/policy/audit/labels.ts'
import { pluralize } from '#shared/text/index.ts'
import { changeLabels } from './auditSummary.ts'

type CellColumn = Extract<DisplayColumn, { readonly type: 'cell' }>

function createColumn(
  cellIndex: number,
  name: string,
  description: string,
  overrides: Partial<CellColumn> = {},
): DisplayColumn {
  return { type: 'cell', index: cellIndex, name, description, isNumber: false, ...overrides }
}

const dateOptions = { isNumber: true, isDate: true }
const resultColumn = createColumn(
  0,
  'Result',
  'What the policy does with the object, and the number of results in the row',
  { isHealthColumn: true },
)
const identityColumns: readonly DisplayColumn[] = [
  createColumn(1, 'Policy', 'The policy and its rule, or the constraint', { maxChars: 21 }),
  createColumn(2, 'Kind', 'The kind of the object', { maxChars: 14 }),
  createColumn(7, 'Namespace', 'The namespace of the object', { maxChars: 14 }),
  { type: 'name', name: 'Name', description: 'The name of the object', maxChars: 26 },
]
const messageColumn = createColumn(5, 'Message', 'The message of the policy', { maxChars: 90 })

export const violationColumns: readonly DisplayColumn[] = [
  resultColumn,
  ...identityColumns,
  createColumn(3, 'Source', 'The audit, a PolicyReport, or the status of a constraint'),
  createColumn(4, 'Age', 'When the result was evaluated or reported', dateOptions),
  messageColumn,
]

/** Drops columns to make room for the message. The selected result still shows their values. */
export const toNarrowColumns = (columns: readonly DisplayColumn[]): readonly DisplayColumn[] =>
  columns.filter(({ name }) => !['Kind', 'Source', 'Age'].includes(name))

export const draftColumns: readonly DisplayColumn[] = [
  resultColumn,
  createColumn(6, 'Draft', 'What the draft changes'),
  ...identityColumns,
  messageColumn,
]

const countColumns = [
  createColumn(1, 'Violations', 'The listed violations', { isNumber: true }),
  createColumn(2, 'Other results', 'Errors, mutations, and objects that were not evaluated', {
    isNumber: true,
  }),
  createColumn(3, 'Age', 'The newest result', dateOptions),
]

export const groupColumns: Readonly<Record<'policy' | 'namespace', readonly DisplayColumn[]>> = {
  policy: [
    { type: 'name', name: 'Policy', description: 'The policy' },
    createColumn(0, 'Engine', 'The policy engine'),
    ...countColumns,
  ],
  namespace: [{ type: 'name', name: 'Namespace', description: 'The namespace' }, ...countColumns],
}

/** The table draws a chip from a row's health, which is much faster than a React cell. */
const healthByTone = { bad: 'degraded', warning: 'progressing', unknown: 'unknown', good: undefined } as const

const rowDefaults = { uid: '', created: 0, deleting: false, changedAt: 0 }

function toViolationRow(context: ContextId, violation: Violation): Row {
  const { effect, object, objects: unevaluatedCount, message, time, change, count = 1 } = violation
  const cells: readonly Cell[] = [
    unevaluatedCount === undefined
      ? `${effectDisplay[effect].label}${count > 1 ? ` ×${count}` : ''}`
      : 'not evaluated',
    ruleLabel(violation),
    object.kind,
    getSourceLabel(violation),
    time || null,
    message.slice(0, 300),
    change === undefined ? '' : changeLabels[change],
    object.namespace,
  ]
  const name = unevaluatedCount === undefined ? object.name : pluralize(unevaluatedCount, 'object')
  const state = healthByTone[effectDisplay[effect].tone ?? 'good']
  const key = JSON.stringify({ ...violation, time: 0, members: null, count: 0 })
  return {
    ...rowDefaults,
    key,
    context,
    namespace: object.namespace,
    name,
    cells,
    ...(state && { health: { state, reason: '', ready: '' } }),
  }
}

function toGroupRow(
  context: ContextId,
  { key, name, engine, violationCount, otherCount, time }: ViolationGroup,
): Row {
  const cells = [engine, violationCount, otherCount || null, time || null]
  return { ...rowDefaults, key, context, namespace: '', name, cells }
}

export function toTableSnapshot(
  context: ContextId,
  { start, rows, groups, matchCount, total }: ViolationsView,
): TableSnapshot {
  return {
    ...emptySnapshot,
    start,
    matchCount,
    total,
    isLoaded: true,
    rows: [
      ...rows.map(row => toViolationRow(context, row)),
      ...groups.map(group => toGroupRow(context, group)),
    ],
  }
}
