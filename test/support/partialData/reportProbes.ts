import type { Probe } from './probe.ts'

export const reportProbes: readonly Probe[] = []
