import { getOrCreate } from '#shared/async/index.ts'
/** Classifies phases, reasons and condition types by keyword, independent of kind or group. */

/** `absent` means not ready or not there, as in `NotReady` or `Missing`. It is milder than `failure`. */
export type KeywordClass = 'failure' | 'paused' | 'activity' | 'absent' | 'good' | 'unknown'

/**
 * What a condition type means when its status is True: the whole object is healthy (`summary`), a part is
 * healthy (`positive`), something failed (`negative`), or work is in progress (`activity`).
 */
export type Polarity = 'summary' | 'positive' | 'negative' | 'unready' | 'activity' | 'paused'

const keywordSet = (words: string): ReadonlySet<string> => new Set(words.trim().split(/\s+/))

const failureKeywords = keywordSet(`
  fail failed failing failure failures error errors errored err fatal degraded unhealthy invalid stalled stuck
  broken crash crashed backoff denied rejected refused forbidden unauthorized aborted exceeded timeout timedout
  expired lost unreachable unschedulable unsupported unable cannot misconfigured conflict conflicted corrupt
  corrupted dangling orphan orphaned pressure noncompliant violation violated critical terminal faulted red
  canceled cancelled`)
const pausedKeywords = keywordSet('paused suspended stopped hibernated hibernating halted disabled')
const activityKeywords = keywordSet(`
  pending progressing progress inprogress reconciling creating updating upgrading installing initializing
  initialising provisioning starting restarting stopping pausing resuming deploying deleting terminating
  scaling rolling waiting awaiting scheduled queued processing preparing building configuring applying syncing issuing
  migrating restoring recovering resizing scheduling submitted importing cloning uploading downloading
  promoting finalizing finalising draining modifying retrying bootstrapping launching connecting executing
  being yellow`)
const goodKeywords = keywordSet(`
  ready healthy available running active succeeded success successful successfully complete completed done
  finished ok green valid bound established deployed installed provisioned created synced synchronized
  reconciled applied accepted admitted programmed resolved initialized initialised configured connected
  online exists compliant passed issued approved registered serving stable uptodate`)
const absentKeywords = keywordSet('unavailable unready missing offline down disconnected warning partially')
const unknownKeywords = keywordSet('unknown inconclusive')
const negations = keywordSet('no not non without')

/** Condition types that end in one of these words are often False on a healthy object. */
const optionalKeywords = keywordSet('active running stable')
const summaryTypes = keywordSet('Ready Available Healthy Succeeded Successful')

const maxTextLength = 200
const maxCacheSize = 5000

/** Large watches repeat the same few strings, so results are cached. */
function memoize<Result>(compute: (text: string) => Result | null): (text: string) => Result | null {
  const results = new Map<string, Result | null>()
  return text => {
    if (text === '' || text.length > maxTextLength) return null
    return getOrCreate(results, text, () => {
      if (results.size >= maxCacheSize) results.clear()
      return compute(text)
    })
  }
}

/** Splits `CamelCase`, `SNAKE_CASE` and sentences into lowercase words. */
function tokenize(text: string): readonly string[] {
  return text
    .replace(/([a-z0-9])([A-Z])|([A-Z])([A-Z][a-z])/g, '$1$3 $2$4')
    .toLowerCase()
    .replace(/\b(up to date|back off|timed out)\b/g, phrase => phrase.replaceAll(' ', ''))
    .split(/[^a-z]+/)
    .filter(word => word !== '')
}

/** Classifies a phase or a reason. Null if none of its words is known. */
export const classifyText: (text: string) => KeywordClass | null = memoize(text => {
  const words = tokenize(text)
  const negationIndex = words.findIndex(word => negations.has(word))
  const beforeNegation = negationIndex < 0 ? words : words.slice(0, negationIndex)
  const afterNegation = words.slice(beforeNegation.length)
  if (beforeNegation.some(word => failureKeywords.has(word))) return 'failure'
  if (beforeNegation.some(word => pausedKeywords.has(word))) return 'paused'
  if (words.join() === 'new' || beforeNegation.some(word => activityKeywords.has(word))) return 'activity'
  if (afterNegation.some(word => /^(yet|started|complete|completed|finished|reconciled)$/.test(word)))
    return 'activity'
  if (afterNegation.some(word => goodKeywords.has(word) || word === 'found')) return 'absent'
  if (beforeNegation.some(word => absentKeywords.has(word))) return 'absent'
  if (beforeNegation.some(word => unknownKeywords.has(word))) return 'unknown'
  return negationIndex < 0 && words.some(word => goodKeywords.has(word)) ? 'good' : null
})

/** Null if the name does not show whether the condition should be True or False. */
export const polarityOf: (type: string) => Polarity | null = memoize(type => {
  if (summaryTypes.has(type)) return 'summary'
  // Drops a prefix such as `example.com/`.
  const name = type.slice(type.lastIndexOf('/') + 1)
  const words = tokenize(name)
  const lastWord = words.at(-1) ?? ''
  const isNegated = words.some(word => negations.has(word))
  if (isNegated && failureKeywords.has(lastWord)) return 'positive'
  if (lastWord === 'warning') return null
  if (!isNegated && words[0] !== 'partially' && (goodKeywords.has(lastWord) || lastWord === 'scheduled'))
    return optionalKeywords.has(lastWord) ? null : 'positive'
  switch (classifyText(name)) {
    case 'failure':
      return 'negative'
    case 'absent':
      return 'unready'
    case 'activity':
      return 'activity'
    case 'paused':
      return lastWord === 'disabled' ? null : 'paused'
    case 'good':
      return optionalKeywords.has(lastWord) || optionalKeywords.has(words[0] ?? '') ? null : 'positive'
    default:
      return null
  }
})
