/**
 * Merges violations from audits, PolicyReports and Gatekeeper constraint status into one list. The main
 * process keeps a compact record of each result, and sends only the requested window or the counts.
 */

import type { ApiClient, OpenContexts } from '#main/cluster/api/index.ts'
import { writeNewFile } from '#main/platform/files/newFile.ts'
import { once } from '#shared/async/index.ts'
import { appError } from '#shared/errors/index.ts'
import type {
  HandlersOf,
  StreamSource,
  Violation,
  ViolationQuery,
  ViolationScope,
  ViolationSummary,
  ViolationsView,
} from '#shared/ipc/index.ts'
import { formatAuditCsv, getEngineGaps } from '#shared/policy/audit/export.ts'
import { formatTruncationNotice } from '#shared/policy/audit/labels.ts'
import { groupByOwner } from '#shared/policy/audit/owners.ts'
import { AuditCounter } from '#shared/policy/audit/tally.ts'
import { type FeedDependencies, type FeedState, ViolationFeed } from './feed.ts'
import {
  countBy,
  countResults,
  dropResolvedUnknowns,
  filterByScope,
  filterRows,
  groupRows,
  sortRows,
} from './results.ts'

export { type ReportsState, ReportWatcher } from './reportWatcher.ts'
export { filterByScope, mergeResults } from './results.ts'

type OpenView = StreamSource<ViolationQuery, ViolationsView> & { toCsv(): string }

export function violationHandlers(
  deps: FeedDependencies & { readonly contexts: OpenContexts },
): HandlersOf<'violations'> {
  const views = new Map<string, OpenView>()
  let lastViewId = 0
  const exportCsv = (id: string): string => {
    const view = views.get(id)
    if (view === undefined) throw appError('gone', 'The Violations view was closed. Open it again.')
    return view.toCsv()
  }
  return {
    'violations.view': ({ query, ...scope }, notify) => {
      const id = `violations-${++lastViewId}`
      const view = openView(deps, deps.contexts.get(scope.context), { id, scope, query, notify })
      views.set(id, view)
      return {
        ...view,
        close() {
          views.delete(id)
          view.close()
        },
      }
    },
    'violations.summary': (scope, notify) => {
      let pendingState: FeedState | null = null
      const feed = new ViolationFeed(deps, deps.contexts.get(scope.context), scope, feedState => {
        pendingState = feedState
        notify()
      })
      const nextValue = (): ViolationSummary | undefined => {
        if (pendingState === null) return undefined
        const { getAll, getReported, ownerOf, audit: _audit, ...status } = pendingState
        pendingState = null
        const all = filterByScope(getAll(), scope)
        const reported = filterByScope(getReported(), scope)
        const counts = countResults(all, reported, ownerOf, scope.policies !== undefined)
        return { ...status, truncations: all.truncations, counts }
      }
      return { nextValue, update: () => undefined, close: () => feed.close() }
    },
    'violations.export': async ({ id }) => exportCsv(id),
    'violations.save': async ({ id, folder }) => ({
      path: await writeNewFile({
        folder,
        name: 'violations.csv',
        content: exportCsv(id),
        description: 'The violation list',
      }),
    }),
  }
}

interface ViewRequest {
  readonly id: string
  readonly scope: ViolationScope
  readonly query: ViolationQuery
  readonly notify: () => void
}

function openView(
  deps: FeedDependencies,
  api: ApiClient,
  { id, scope, query: initialQuery, notify }: ViewRequest,
): OpenView {
  let query = initialQuery
  let feedState: FeedState | null = null
  let isChanged = false
  // Cached, since scrolling changes only the window.
  let getTable: (() => Table) | null = null
  const invalidate = (needsRebuild: boolean): void => {
    const current = feedState
    if (current === null) return
    if (needsRebuild) getTable = once(() => buildTable(current, scope, query))
    isChanged = true
    notify()
  }
  const feed = new ViolationFeed(deps, api, scope, next => {
    feedState = next
    invalidate(true)
  })
  const tableKey = ({ start: _start, count: _count, ...rest }: ViolationQuery): string => JSON.stringify(rest)
  return {
    nextValue() {
      if (!isChanged || getTable === null) return undefined
      isChanged = false
      const { rows, groups, ...rest } = getTable()
      const { start, count } = query
      const window = {
        rows: groups ? [] : rows.slice(start, start + count).map(limitMembers),
        groups: groups?.slice(start, start + count) ?? [],
      }
      return { ...rest, ...window, id, start, matchCount: (groups ?? rows).length }
    },
    update(next) {
      const needsRebuild = tableKey(next) !== tableKey(query)
      query = next
      invalidate(needsRebuild)
    },
    close: () => feed.close(),
    toCsv() {
      const { rows = [], gaps = [], truncations = [], isLoading = true } = getTable?.() ?? {}
      const audit = feedState?.audit
      const { totals = new AuditCounter().totals, engines } = audit?.view() ?? {}
      const allGaps = [
        ...(isLoading ? ['The reports were still loading.'] : []),
        ...gaps,
        ...truncations.map(formatTruncationNotice),
        ...(audit?.getCaveats().gaps ?? []),
        ...getEngineGaps(engines),
      ]
      const findings = rows.filter(({ objects }) => objects === undefined).flatMap(row => row.members ?? row)
      return formatAuditCsv({ findings, totals, gaps: allGaps, assumptions: [] }, true)
    },
  }
}

const maxMembers = 20

const limitMembers = (row: Violation): Violation =>
  row.members ? { ...row, members: row.members.slice(0, maxMembers), count: row.members.length } : row

type Table = Omit<ViolationsView, 'id' | 'start' | 'matchCount' | 'groups'> & {
  readonly groups: ViolationsView['groups'] | null
}

function buildTable(
  { getAll, ownerOf, isLoading, hasReports, gaps, run }: FeedState,
  scope: ViolationScope,
  query: ViolationQuery,
): Table {
  const { rows: scopedRows, truncations } = filterByScope(getAll(), scope, ownerOf)
  const items = scope.object === undefined ? scopedRows : dropResolvedUnknowns(scopedRows)
  // On a Pod's own page, its results are not grouped under its owner.
  const rows = query.isUnfolded
    ? items
    : groupByOwner(items, object => (object.kind === scope.object?.kind ? object : ownerOf(object)))
  const matchingRows = filterRows(rows, query)
  const { groupBy, group, sort } = query
  const isGrouped = groupBy !== undefined && group === undefined
  return {
    ...{ isLoading, hasReports, gaps, run, truncations },
    total: rows.length,
    byEffect: countBy(rows, ({ effect }) => effect),
    byChange: countBy(rows, ({ change }) => change),
    newByEffect: countBy(rows, ({ change, effect }) => (change === 'new' ? effect : undefined)),
    rows: isGrouped ? matchingRows : sortRows(matchingRows, sort),
    groups: isGrouped ? groupRows(matchingRows, groupBy, sort) : null,
  }
}
