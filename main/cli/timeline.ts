import type { Command } from 'commander'

export function addTimeline(_program: Command): void {}
