/** The columns and rows of the Violations table. */

import { effectDisplay, sourceLabel } from '#renderer/components/problems/ViolationLine.tsx'
import type { DisplayColumn, TableSnapshot } from '#renderer/components/table/index.ts'
import type { Cell, Row, Violation, ViolationGroup, ViolationsView } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { ruleLabel } from '#shared/policy/audit/labels.ts'
import { pluralize } from '#shared/text/index.ts'
import { changeLabels } from './auditSummary.ts'

type CellColumn = Extract<DisplayColumn, { readonly type: 'cell' }>

function cell(
  index: number,
  name: string,
  description: string,
  rest: Partial<CellColumn> = {},
): DisplayColumn {
  return { type: 'cell', index, name, description, isNumber: false, ...rest }
}

const age = { isNumber: true, isDate: true }
const result = cell(
  0,
  'Result',
  'What the policy does with the object, and the number of results in the row',
  { showsHealth: true },
)
const subject: readonly DisplayColumn[] = [
  cell(1, 'Policy', 'The policy and its rule, or the constraint', { maxChars: 21 }),
  cell(2, 'Kind', 'The kind of the object', { maxChars: 14 }),
  cell(7, 'Namespace', 'The namespace of the object', { maxChars: 14 }),
  { type: 'name', name: 'Name', description: 'The name of the object', maxChars: 26 },
]
const message = cell(5, 'Message', 'The message of the policy', { maxChars: 90 })

export const violationColumns: readonly DisplayColumn[] = [
  result,
  ...subject,
  cell(3, 'Source', 'The audit, a PolicyReport, or the status of a constraint'),
  cell(4, 'Age', 'When the result was evaluated or reported', age),
  message,
]

/** Drops columns to make room for the message. The selected result still shows their values. */
export const toNarrowColumns = (columns: readonly DisplayColumn[]): readonly DisplayColumn[] =>
  columns.filter(({ name }) => !['Kind', 'Source', 'Age'].includes(name))

export const draftColumns: readonly DisplayColumn[] = [
  result,
  cell(6, 'Draft', 'What the draft changes'),
  ...subject,
  message,
]

const counts = [
  cell(1, 'Violations', 'The listed violations', { isNumber: true }),
  cell(2, 'Other results', 'Errors, mutations, and objects that were not evaluated', { isNumber: true }),
  cell(3, 'Age', 'The newest result', age),
]

export const groupColumns: Readonly<Record<'policy' | 'namespace', readonly DisplayColumn[]>> = {
  policy: [
    { type: 'name', name: 'Policy', description: 'The policy' },
    cell(0, 'Engine', 'The policy engine'),
    ...counts,
  ],
  namespace: [{ type: 'name', name: 'Namespace', description: 'The namespace' }, ...counts],
}

/** The table draws a chip from a row's health, which is much faster than a React cell. */
const states = { bad: 'degraded', warning: 'progressing', unknown: 'unknown', good: undefined } as const

const rowDefaults = { uid: '', created: 0, deleting: false, changed: 0 }

function violationRow(context: ContextId, violation: Violation): Row {
  const { effect, object, objects, message: text, time, change, count = 1 } = violation
  const cells: readonly Cell[] = [
    objects === undefined
      ? `${effectDisplay[effect].label}${count > 1 ? ` ×${count}` : ''}`
      : 'not evaluated',
    ruleLabel(violation),
    object.kind,
    sourceLabel(violation),
    time || null,
    text.slice(0, 300),
    change === undefined ? '' : changeLabels[change],
    object.namespace,
  ]
  const name = objects === undefined ? object.name : pluralize(objects, 'object')
  const state = states[effectDisplay[effect].tone ?? 'good']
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

function groupRow(context: ContextId, { key, name, engine, violations, others, time }: ViolationGroup): Row {
  return {
    ...rowDefaults,
    key,
    context,
    namespace: '',
    name,
    cells: [engine, violations, others || null, time || null],
  }
}

export function toTableSnapshot(
  context: ContextId,
  { start, rows, groups, matching, total }: ViolationsView,
): TableSnapshot {
  return {
    ...{ start, matching, total, columns: [], sources: [], changesPerSecond: 0, error: null, isLoaded: true },
    rows: [...rows.map(row => violationRow(context, row)), ...groups.map(group => groupRow(context, group))],
  }
}
