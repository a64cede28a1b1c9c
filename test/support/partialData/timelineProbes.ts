import type { Probe } from './probe.ts'

export const timelineProbes: readonly Probe[] = []
