export interface Backoff {
  readonly initialMs: number
  readonly factor: number
  /** Upper bound of a delay, before jitter. */
  readonly maxMs: number
  /** The randomized fraction of each delay, 0 to 1. Keeps clients from reconnecting in lockstep. */
  readonly jitter: number
}

/**
 * Endless sequence of delays in milliseconds. Start a new one after each success.
 * @param random a source of numbers in [0, 1)
 */
export function* backoffDelays(backoff: Backoff, random: () => number): Generator<number, never> {
  let delay = backoff.initialMs
  for (;;) {
    yield delay * (1 - backoff.jitter + backoff.jitter * random())
    delay = Math.min(delay * backoff.factor, backoff.maxMs)
  }
}
