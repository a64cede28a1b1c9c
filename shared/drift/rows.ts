/** Folds the objects of each application into one row. Verdicts and marks stay with the objects. */

import { formatNameList } from '#shared/admission/model/format.ts'
import { pluralize } from '#shared/text/index.ts'
import { isDrift } from './table.ts'
import type { DriftCategory, DriftCell, DriftItem } from './types.ts'
import { describeVersions } from './versions.ts'

export interface DriftRow extends DriftItem {
  /** Set for an application: its workloads, and the objects that differ with its version. */
  readonly members?: readonly DriftItem[]
}

const nouns: Partial<Record<DriftCategory, string>> = {
  application: 'workload',
  crd: 'CRD',
  webhook: 'webhook',
  helm: 'Helm release',
  rbac: 'role',
  role: 'role',
}

/** An application takes the position of its first object. */
export function foldItems(items: readonly DriftItem[]): readonly DriftRow[] {
  const groups = Map.groupBy(items, ({ id, application }) =>
    application ? `application:${application.namespace}/${application.name}` : id,
  )
  return [...groups].flatMap(([id, members]): readonly DriftRow[] => {
    const [first] = members
    if (first?.application === undefined) return members
    const cells = first.cells.map((_, index) => mergeCells(members.flatMap(item => item.cells[index] ?? [])))
    const object = { kind: 'Application', ...first.application, ref: null }
    return [{ id, category: 'application', object, cells, members }]
  })
}

/** An expected difference must not cover an object that is unknown. */
function mergeCells(cells: readonly DriftCell[]): DriftCell {
  const cell =
    cells.find(isDrift) ??
    cells.find(({ state }) => state === 'unknown') ??
    cells.find(item => item.isExpected)
  if (cell === undefined) return { state: 'same', differences: [], fingerprint: '', isExpected: false }
  const keepsState = cell.state === 'unknown' || cells.every(({ state }) => state === cell.state)
  return {
    ...cell,
    state: keepsState ? cell.state : 'different',
    differences: cells.flatMap(item => item.differences),
  }
}

/**
 * The version in one cluster, and the differences that the version does not show.
 * @param column 0 for the reference
 */
export function describeApplication({ members = [], cells }: DriftRow, column: number): string {
  const getVersions = (index: number) => members.flatMap(({ versions }) => versions?.[index] ?? [])
  const getTags = (index: number): string =>
    [...new Set(getVersions(index).flatMap(({ tags }) => tags))].sort().join()
  const cell = cells[column - 1]
  const changed = members.filter(({ category, cells: memberCells }) => {
    const { state, fingerprint } = memberCells[column - 1] ?? {}
    if (!fingerprint || cell?.state !== 'different') return false
    return category !== 'application' || state !== 'different' || getTags(0) === getTags(column)
  })
  const counts = [...Map.groupBy(changed, ({ category }) => nouns[category] ?? 'object')].map(
    ([noun, list]) => pluralize(list.length, noun),
  )
  const others =
    counts.length > 0
      ? ` · ${formatNameList(counts, counts.length)} ${changed.length === 1 ? 'differs' : 'differ'}`
      : ''
  return `${describeVersions(getVersions(column))}${others}${cell?.isExpected ? ' (expected)' : ''}`
}
