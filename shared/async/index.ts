/**
 * Flow of values through time: observable values, backoff with jitter, conflation.
 * Clocks and randomness are handed in, so that every rule can be tested without waiting.
 */
export { mapAtOnce } from './atOnce.ts'
export { type Backoff, backoffDelays } from './backoff.ts'
export { bisect } from './bisect.ts'
export { type Clock, systemClock, type Timer } from './clock.ts'
export { Observable, type ReadonlyObservable, type Unsubscribe } from './observable.ts'
export { once } from './once.ts'
export { pause } from './pause.ts'
export { observeState } from './state.ts'
export { mapSteps, runSteps, type Steps } from './steps.ts'
