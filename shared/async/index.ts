/** Async utilities such as observables and backoff. Clocks and randomness are injected for testing. */

export { type Backoff, backoffDelays } from './backoff.ts'
export { bisect } from './bisect.ts'
export { type Clock, systemClock, type Timer } from './clock.ts'
export { getOrCreate } from './getOrCreate.ts'
export { mapConcurrent } from './mapConcurrent.ts'
export { Observable, type ReadonlyObservable, type Unsubscribe } from './observable.ts'
export { once } from './once.ts'
export { pause } from './pause.ts'
export { observeState } from './state.ts'
export { mapSteps, runSteps, type Steps } from './steps.ts'
