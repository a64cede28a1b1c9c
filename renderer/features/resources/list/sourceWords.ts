import { progressText } from '#renderer/components/table/index.ts'
import type { Meaning } from '#renderer/components/ui/index.ts'
import { assertNever, isNotInDump } from '#shared/errors/index.ts'
import type { ContextEntry, SessionState, SourceStatus } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'

/** The display status of one context in a merged list. */
export interface ContextWords {
  readonly context: ContextId
  readonly name: string
  /** An index into the context color palette. */
  readonly colour: number
  /** Undefined while connecting or loading. */
  readonly meaning: Meaning | undefined
  /** A short label, such as `live`, `not open` or `login required`. */
  readonly state: string
  /** An explanation of the state. May be empty. */
  readonly detail: string
  readonly action: 'open' | 'retry' | null
  /** The namespaces that are readable if a cluster-wide list is forbidden. */
  readonly readableNamespaces: readonly string[]
  /** True while connecting or loading. */
  readonly isPassing: boolean
}

export interface ContextFacts {
  readonly context: ContextId
  readonly entry: ContextEntry | null
  readonly session: SessionState | null
  readonly statuses: readonly SourceStatus[]
  readonly plural: string
}

type Words = Omit<ContextWords, 'context' | 'name' | 'colour'>

/** Derives a context's status from its kubeconfig entry, its connection and its list sources. */
export function contextWords(facts: ContextFacts): ContextWords {
  const { context, entry } = facts
  return { context, name: entry?.label ?? context, colour: entry?.colour ?? 0, ...wordsOf(facts) }
}

const plain: Words = {
  meaning: undefined,
  state: '',
  detail: '',
  action: null,
  readableNamespaces: [],
  isPassing: false,
}

function wordsOf({ entry, session, statuses, plural }: ContextFacts): Words {
  if (session === null || session.phase === 'closed') return closedWords(entry)
  const reason = session.reason?.message ?? ''
  const kept = statuses.some(({ status }) => status.phase === 'stale')
    ? " This context's rows are out of date."
    : ''
  switch (session.phase) {
    case 'loginNeeded':
      return { ...plain, meaning: 'warning', state: 'login required', detail: reason + kept, action: 'retry' }
    case 'unreachable':
      return { ...plain, meaning: 'bad', state: 'unreachable', detail: reason + kept, action: 'retry' }
    case 'connecting':
      return { ...plain, state: 'connecting', detail: reason + kept, isPassing: true }
    case 'ready':
      return asDump(entry, worst(statuses.map(status => sourceWords(status, plural))))
    default:
      return assertNever(session.phase)
  }
}

/** A snapshot is static, so it is not labeled as live. */
function asDump(entry: ContextEntry | null, words: Words): Words {
  return entry?.origin === 'snapshot' && words.state === 'live' ? { ...words, state: 'snapshot' } : words
}

function closedWords(entry: ContextEntry | null): Words {
  if (entry === null)
    return {
      ...plain,
      meaning: 'warning',
      state: 'context not found',
      detail: 'The context is no longer in any kubeconfig file.',
    }
  if (entry.problem !== undefined)
    return { ...plain, meaning: 'bad', state: 'cannot open', detail: entry.problem.message }
  return {
    ...plain,
    meaning: 'unknown',
    state: 'not open',
    detail: `Gatehouse is not connected to ${entry.server === '' ? 'the API server' : entry.server}.`,
    action: 'open',
  }
}

function sourceWords({ status, resource, namespace }: SourceStatus, plural: string): Words {
  const where = namespace === '' ? '' : ` in namespace ${namespace}`
  switch (status.phase) {
    case 'live':
      if (status.partial)
        return { ...plain, meaning: 'unknown', state: 'incomplete', detail: status.partial.message }
      if (status.fallback === 'unconfirmed') return { ...plain, state: 'starting watch', isPassing: true }
      if (status.fallback === 'polling')
        return {
          ...plain,
          meaning: 'warning',
          state: 'polling',
          detail: 'Changes can take up to 30 seconds to appear.',
        }
      return {
        ...plain,
        meaning: 'good',
        state: 'live',
        detail:
          resource === undefined ? '' : `Using ${resource.version}, the version that this cluster serves.`,
      }
    case 'waiting':
      return { ...plain, state: 'waiting', isPassing: true }
    case 'loading':
      return { ...plain, state: `loading ${progressText(status.received, status.total)}`, isPassing: true }
    case 'relisting':
      return {
        ...plain,
        meaning: 'warning',
        state: 'reloading',
        detail: `This context's rows are out of date. Loaded ${progressText(status.received, status.total)}.`,
      }
    case 'stale':
      return {
        ...plain,
        meaning: 'warning',
        state: 'stale',
        detail: `${status.reason.message} This context's rows are out of date.`,
        action: 'retry',
      }
    case 'denied':
      return {
        ...plain,
        meaning: 'unknown',
        state: 'forbidden',
        detail: deniedText(status.error.message, status.readableNamespaces),
        readableNamespaces: status.readableNamespaces,
      }
    case 'loginNeeded':
      return {
        ...plain,
        meaning: 'warning',
        state: 'login required',
        detail: status.error.message,
        action: 'retry',
      }
    case 'kindGone':
      if (isNotInDump(status.error))
        return { ...plain, meaning: 'unknown', state: 'not in snapshot', detail: status.error.message }
      return {
        ...plain,
        meaning: 'warning',
        state: 'kind not served',
        detail: `This cluster does not serve ${plural}.`,
      }
    case 'failed':
      return {
        ...plain,
        meaning: 'bad',
        state: `failed to load${where}`,
        detail: status.error.message,
        action: status.error.kind === 'invalid' ? null : 'retry',
      }
    default:
      return assertNever(status)
  }
}

function deniedText(message: string, readable: readonly string[]): string {
  if (readable.length === 0) return message
  const shown = readable.length === 1 ? `namespace ${readable[0]}` : `namespaces ${readable.join(', ')}`
  return `${message} Showing only ${shown}.`
}

const order: readonly (Meaning | undefined)[] = ['bad', 'warning', 'unknown', undefined, 'good']

/** Returns the most severe status among a context's namespaces. */
function worst(all: readonly Words[]): Words {
  const [first = { ...plain, state: 'waiting', isPassing: true }] = [...all].sort(
    (a, b) => order.indexOf(a.meaning) - order.indexOf(b.meaning),
  )
  return first
}

/** For example `Live updates from 3 of 5 contexts`. */
export function summaryText(all: readonly ContextWords[]): string {
  const live = all.filter(({ meaning }) => meaning === 'good').length
  return live === all.length
    ? `Live updates from all ${all.length} contexts`
    : `Live updates from ${live} of ${all.length} contexts`
}
