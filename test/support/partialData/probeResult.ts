/** The output of a stream or command, normalized for comparison. */
export interface ProbeResult {
  /** Verdicts by subject. `true` means only that the subject is listed. */
  readonly claims: Readonly<Record<string, unknown>>
  /** The reasons why the result is incomplete. */
  readonly gaps: readonly unknown[]
  /** What a stream showed while some of its sources were loading. */
  readonly earlyResults?: readonly ProbeResult[]
}

export function toClaims<Item>(
  items: readonly Item[],
  key: (item: Item) => unknown,
  verdict: (item: Item) => unknown = () => true,
): ProbeResult['claims'] {
  return Object.fromEntries(items.map(item => [JSON.stringify(key(item)), verdict(item)]))
}

export function toCountClaims(
  items: readonly { name: string; count: number | null }[],
): ProbeResult['claims'] {
  return Object.fromEntries(items.map(({ name, count }) => [name, count]))
}

const isUnknown = (verdict: unknown): boolean =>
  verdict === null || verdict === 'unknown' || verdict === 'incomplete' || verdict === 'none'

function hasNewGap(full: ProbeResult, reduced: ProbeResult): boolean {
  const oldGaps = new Set(full.gaps.map(gap => JSON.stringify(gap)))
  return reduced.gaps.some(gap => gap && !oldGaps.has(JSON.stringify(gap)))
}

/** A verdict may only become unknown. A subject may appear or disappear only if a new gap is reported. */
export function findContradictions(full: ProbeResult, reduced: ProbeResult): readonly string[] {
  const isIncomplete = hasNewGap(full, reduced)
  return Object.keys({ ...full.claims, ...reduced.claims }).flatMap(key => {
    const [before, after] = [full.claims[key], reduced.claims[key]]
    if (before === after || isUnknown(after)) return []
    if (after === 'missing') return `${key} is reported as missing`
    if (before !== undefined && after !== undefined) return `${key} changed from ${before} to ${after}`
    return isIncomplete ? [] : `${key} ${after === undefined ? 'disappeared' : 'appeared'} without a gap`
  })
}

/** Late data changes no final verdict. Until it arrives, verdicts may only be absent or unknown. */
export function findDelayEffects(full: ProbeResult, delayed: ProbeResult): readonly string[] {
  const changed = Object.keys({ ...full.claims, ...delayed.claims })
    .filter(key => full.claims[key] !== delayed.claims[key])
    .map(key => `${key} changed from ${full.claims[key]} to ${delayed.claims[key]}`)
  const early = (delayed.earlyResults ?? [])
    .flatMap(({ claims }) => findContradictions(full, { claims, gaps: ['loading'] }))
    .map(text => `${text} while loading`)
  // On a busy machine, a request can time out. The result must then say so.
  const final = hasNewGap(full, delayed) ? findContradictions(full, delayed) : changed
  return [...new Set([...final, ...early])]
}
