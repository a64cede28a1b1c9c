import type { Probe } from './probe.ts'

export const driftProbes: readonly Probe[] = []
