import type { ShownColumn, Sort, TableSnapshot } from '#renderer/components/table/index.ts'
import type { Meaning } from '#renderer/components/ui/index.ts'
import type { ContextEntry, Row, SessionState } from '#shared/ipc/index.ts'
import { filterWords } from '#shared/text/index.ts'

const cells: readonly (readonly [name: string, widest: number])[] = [
  ['Read-only', 9],
  ['Status', 22],
  ['API server', 32],
  ['User', 24],
  ['Authentication', 24],
  ['Namespace', 18],
  ['File', 26],
  ['Last opened', 12],
]
const names = cells.map(([name]) => name)

export const contextColumns: readonly ShownColumn[] = [
  {
    type: 'name',
    name: 'Name',
    description: 'Alias or short name of the context',
    widest: 74,
    isMarked: true,
    keepsWidth: true,
  },
  ...cells.map(
    ([name, widest], index) =>
      ({ type: 'cell', name, description: '', index, isNumber: false, widest }) as const,
  ),
]

/** Returns the label of a context's authentication method. */
export function signInText({ signIn }: ContextEntry): string {
  switch (signIn.type) {
    case 'clientCertificate':
      return 'client certificate'
    case 'token':
      return 'token'
    case 'tokenFile':
      return 'token file'
    case 'exec':
      return `exec: ${signIn.command}`
    case 'oidc':
      return 'OIDC'
    case 'basic':
      return 'username and password'
    case 'none':
      return 'none'
  }
}

/** Returns the origin label, or null for a kubeconfig context. */
export function originText({ origin }: ContextEntry): string | null {
  switch (origin) {
    case 'kubeconfig':
      return null
    case 'sample':
      return 'sample'
    case 'snapshot':
      return 'snapshot, read-only'
  }
}

/** Truncates a path from the start: `…/teams/shop/config`. */
export function shortPath(path: string, longest = 26): string {
  if (path.length <= longest) return path
  const parts = path.split(/(?<=[/\\])/)
  let tail = parts.pop() ?? ''
  while (parts.length > 0 && (parts.at(-1)?.length ?? 0) + tail.length < longest - 1)
    tail = `${parts.pop()}${tail}`
  return `…/${tail}`
}

export interface ContextStatus {
  readonly text: string
  readonly meaning?: Meaning
  readonly tooltip?: string
}

/** The connection status of a context; null if there is nothing to report. */
export function statusOf(entry: ContextEntry, session: SessionState | undefined): ContextStatus | null {
  if (entry.problem !== undefined) return { text: entry.problem.message, meaning: 'bad' }
  const change = session?.phase === 'closed' ? undefined : session?.entryChange?.type
  if (change === 'changed') return { text: 'open · kubeconfig changed', meaning: 'warning' }
  if (change === 'gone') return { text: 'open · removed from kubeconfig', meaning: 'warning' }
  const isSnapshot = entry.origin === 'snapshot'
  switch (session?.phase) {
    case 'ready':
      return { text: isSnapshot ? 'open' : `open · ${session.serverVersion ?? 'connected'}`, meaning: 'good' }
    case 'connecting':
      return { text: isSnapshot ? 'loading' : 'connecting' }
    case 'loginNeeded':
      return { text: 'sign-in required', meaning: 'warning' }
    case 'unreachable':
      return { text: isSnapshot ? 'failed to load' : 'unreachable', meaning: 'bad' }
    default:
      return entry.needsConsent ? { text: 'needs confirmation', meaning: 'warning' } : null
  }
}

/** Adds the contexts that were removed from their kubeconfig but are still connected. */
export function withOpenOnes(
  entries: readonly ContextEntry[],
  sessions: readonly SessionState[],
): readonly ContextEntry[] {
  const left = sessions.flatMap(({ phase, entryChange }) =>
    phase !== 'closed' && entryChange?.type === 'gone' ? [entryChange.entry] : [],
  )
  return [...entries, ...left.filter(({ id }) => entries.every(entry => entry.id !== id))]
}

/** Returns the sorted table rows that contain every filter term. The sample cluster is always last. */
export function contextRows(
  entries: readonly ContextEntry[],
  sessions: readonly SessionState[],
  filter: string,
  sort: Sort,
): TableSnapshot {
  const words = filterWords(filter)
  const sessionOf = new Map(sessions.map(session => [session.context, session]))
  const rows = entries.flatMap(entry => {
    const row = rowOf(entry, sessionOf.get(entry.id))
    const text = searchedText(entry, row)
    return words.every(word => text.includes(word)) ? [row] : []
  })
  const place = names.indexOf(sort.column)
  const order = new Intl.Collator(undefined, { numeric: true })
  const compare = (a: Row, b: Row) =>
    place < 0
      ? order.compare(a.name, b.name)
      : sort.column === 'Last opened'
        ? a.created - b.created
        : order.compare(String(a.cells[place] ?? ''), String(b.cells[place] ?? ''))
  const samples = new Set(entries.filter(({ origin }) => origin === 'sample').map(({ id }) => id))
  const isSample = (row: Row) => Number(samples.has(row.key))
  rows.sort(
    (a, b) =>
      isSample(a) - isSample(b) ||
      (sort.descending ? compare(b, a) : compare(a, b)) ||
      order.compare(a.name, b.name),
  )
  return {
    columns: [],
    start: 0,
    rows,
    matching: rows.length,
    total: entries.length,
    sources: [],
    changesPerSecond: 0,
    error: null,
    isKnown: true,
  }
}

/** Returns the text that the filter searches: the row's cells, and the context and cluster names. */
function searchedText(entry: ContextEntry, row: Row): string {
  const cells = row.cells.filter(cell => typeof cell === 'string')
  return [row.name, entry.name, entry.cluster, ...cells].join(' ').toLowerCase()
}

/** The chips in the Status column. */
export function statusChips(
  entry: ContextEntry,
  session: SessionState | undefined,
): readonly ContextStatus[] {
  return [
    statusOf(entry, session),
    entry.origin === 'snapshot' ? { text: 'snapshot, read-only' } : null,
    entry.isCurrent ? { text: 'current' } : null,
    entry.borrowed.length > 0
      ? { text: 'uses multiple kubeconfig files', tooltip: entry.borrowed.join('\n') }
      : null,
  ].filter(chip => chip !== null)
}

/** Returns the text of the File column. */
function sourceText({ origin, source }: ContextEntry): string {
  switch (origin) {
    case 'kubeconfig':
      return source
    case 'sample':
      return 'built in'
    case 'snapshot':
      return `snapshot: ${source}`
  }
}

function rowOf(entry: ContextEntry, session: SessionState | undefined): Row {
  const opened = entry.lastOpened ?? 0
  return {
    key: entry.id,
    context: entry.id,
    namespace: '',
    name: entry.label,
    uid: '',
    cells: [
      entry.isProtected ? 'read-only' : '',
      statusChips(entry, session)
        .map(({ text }) => text)
        .join('\u2003'),
      entry.server,
      entry.user,
      signInText(entry),
      entry.namespace,
      sourceText(entry),
      opened === 0 ? '' : { prefix: '', since: opened, suffix: ' ago' },
    ],
    created: opened,
    deleting: false,
    changed: 0,
  }
}
