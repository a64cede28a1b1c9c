import type { Probe } from './probe.ts'

export const clustersProbes: readonly Probe[] = []
