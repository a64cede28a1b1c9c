import { setFlagsFromString } from 'node:v8'

/** For work that makes much short-lived garbage, for which V8 would grow each thread's heap by more than 100 MiB. */
export function keepYoungGenerationSmall(): void {
  setFlagsFromString('--semi-space-growth-factor=1')
}
