import {
  type DisplayColumn,
  emptySnapshot,
  type Sort,
  type TableSnapshot,
} from '#renderer/components/table/index.ts'
import type { Tone } from '#renderer/components/ui/index.ts'
import { chooseClusterReason } from '#shared/errors/index.ts'
import type { ContextEntry, Row, SessionState } from '#shared/ipc/index.ts'
import { splitFilterTerms } from '#shared/text/index.ts'

const columnWidths: readonly (readonly [name: string, maxChars: number])[] = [
  ['Read-only', 9],
  ['Status', 22],
  ['API server', 32],
  ['User', 24],
  ['Authentication', 24],
  ['Namespace', 18],
  ['File', 26],
  ['Last opened', 12],
]
const columnNames = columnWidths.map(([name]) => name)

export const contextColumns: readonly DisplayColumn[] = [
  {
    type: 'name',
    name: 'Name',
    description: 'Alias or short name of the context',
    maxChars: 74,
    hasIcon: true,
    keepWidth: true,
  },
  // This column has no cell, so that the filter does not match its button.
  { type: 'cell', name: 'Action', description: '', index: columnWidths.length, isNumber: false, maxChars: 8 },
  ...columnWidths.map(
    ([name, maxChars], index) =>
      ({ type: 'cell', name, description: '', index, isNumber: false, maxChars }) as const,
  ),
]

const authLabels = {
  clientCertificate: 'client certificate',
  token: 'token',
  tokenFile: 'token file',
  oidc: 'OIDC',
  basic: 'username and password',
  none: 'none',
}

export function getAuthLabel({ signIn }: ContextEntry): string {
  return signIn.type === 'exec' ? `exec: ${signIn.command}` : authLabels[signIn.type]
}

/** Truncates a path from the start: `…/teams/shop/config`. */
export function truncatePath(path: string, maxLength = 26): string {
  if (path.length <= maxLength) return path
  const parts = path.split(/(?<=[/\\])/)
  let tail = parts.pop() ?? ''
  while (parts.length > 0 && (parts.at(-1)?.length ?? 0) + tail.length < maxLength - 1)
    tail = `${parts.pop()}${tail}`
  return `…/${tail}`
}

export interface ContextStatus {
  readonly text: string
  readonly tone?: Tone
  readonly tooltip?: string
}

/** The connection status of a context; null if there is nothing to report. */
export function getContextStatus(
  entry: ContextEntry,
  session: SessionState | undefined,
): ContextStatus | null {
  if (entry.problem !== undefined) return { text: entry.problem.message, tone: 'bad' }
  const change = session?.phase === 'closed' ? undefined : session?.entryChange?.type
  if (change === 'changed') return { text: 'open · kubeconfig changed', tone: 'warning' }
  if (change === 'gone') return { text: 'open · removed from kubeconfig', tone: 'warning' }
  const isSnapshot = entry.origin === 'snapshot'
  if (session?.phase === 'ready')
    return { text: isSnapshot ? 'open' : `open · ${session.serverVersion ?? 'connected'}`, tone: 'good' }
  return (
    getSessionStatus(session, isSnapshot) ??
    (entry.needsConsent ? { text: 'needs confirmation', tone: 'warning' } : null)
  )
}

/** The status of a session that is open but not ready. Snapshots load rather than connect. */
export function getSessionStatus(
  session: SessionState | null | undefined,
  isSnapshot: boolean,
): ContextStatus | null {
  switch (session?.phase) {
    case 'connecting':
      return { text: isSnapshot ? 'loading' : 'connecting' }
    case 'loginNeeded':
      return { text: 'sign-in required', tone: 'warning' }
    case 'unreachable':
      if (session.reason?.reason === chooseClusterReason) return { text: 'no cluster chosen' }
      return { text: isSnapshot ? 'failed to load' : 'unreachable', tone: 'bad' }
    default:
      return null
  }
}

/** Adds the contexts that were removed from their kubeconfig but are still connected. */
export function withRemovedOpenContexts(
  entries: readonly ContextEntry[],
  sessions: readonly SessionState[],
): readonly ContextEntry[] {
  const removed = sessions.flatMap(({ phase, entryChange }) =>
    phase !== 'closed' && entryChange?.type === 'gone' ? [entryChange.entry] : [],
  )
  return [...entries, ...removed.filter(({ id }) => entries.every(entry => entry.id !== id))]
}

/** Returns the sorted table rows that contain every filter term. The sample cluster is always last. */
export function buildContextRows(
  entries: readonly ContextEntry[],
  sessions: readonly SessionState[],
  filter: string,
  sort: Sort,
): TableSnapshot {
  const terms = splitFilterTerms(filter)
  const sessionsById = new Map(sessions.map(session => [session.context, session]))
  const rows = entries.flatMap(entry => {
    const row = toRow(entry, sessionsById.get(entry.id))
    const text = getSearchText(entry, row)
    return terms.every(term => text.includes(term)) ? [row] : []
  })
  const columnIndex = columnNames.indexOf(sort.column)
  const collator = new Intl.Collator(undefined, { numeric: true })
  const compare = (a: Row, b: Row) =>
    columnIndex < 0
      ? collator.compare(a.name, b.name)
      : sort.column === 'Last opened'
        ? a.created - b.created // `toRow` stores the last opened time in `created`.
        : collator.compare(String(a.cells[columnIndex] ?? ''), String(b.cells[columnIndex] ?? ''))
  const sampleIds = new Set(entries.filter(({ origin }) => origin === 'sample').map(({ id }) => id))
  const sortGroup = (row: Row) => Number(sampleIds.has(row.key))
  rows.sort(
    (a, b) =>
      sortGroup(a) - sortGroup(b) ||
      (sort.descending ? compare(b, a) : compare(a, b)) ||
      collator.compare(a.name, b.name),
  )
  return { ...emptySnapshot, rows, matchCount: rows.length, total: entries.length, isLoaded: true }
}

/** Returns the text that the filter searches: the row's cells, and the context and cluster names. */
function getSearchText(entry: ContextEntry, row: Row): string {
  const cells = row.cells.filter(cell => typeof cell === 'string')
  return [row.name, entry.name, entry.cluster, ...cells].join(' ').toLowerCase()
}

/** The chips in the Status column. */
export function getStatusChips(
  entry: ContextEntry,
  session: SessionState | undefined,
): readonly ContextStatus[] {
  return [
    getContextStatus(entry, session),
    entry.origin === 'snapshot' ? { text: 'snapshot, read-only' } : null,
    entry.isCurrent ? { text: 'current' } : null,
    entry.mergeNotes.length > 0
      ? { text: 'uses multiple kubeconfig files', tooltip: entry.mergeNotes.join('\n') }
      : null,
  ].filter(chip => chip !== null)
}

function toRow(entry: ContextEntry, session: SessionState | undefined): Row {
  const lastOpened = entry.lastOpened ?? 0
  return {
    key: entry.id,
    context: entry.id,
    namespace: '',
    name: entry.label,
    uid: '',
    cells: [
      entry.isReadOnly ? 'read-only' : '',
      getStatusChips(entry, session)
        .map(({ text }) => text)
        .join('\u2003'),
      entry.server,
      entry.user,
      getAuthLabel(entry),
      entry.namespace,
      { kubeconfig: entry.source, sample: 'built in', snapshot: `snapshot: ${entry.source}` }[entry.origin],
      lastOpened === 0 ? '' : { prefix: '', since: lastOpened, suffix: ' ago' },
    ],
    created: lastOpened,
    deleting: false,
    changedAt: 0,
  }
}
