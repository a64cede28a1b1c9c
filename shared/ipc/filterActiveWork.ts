import type { Forward } from './forwards.ts'
import type { Terminal } from './terminals.ts'
import type { Transfer } from './transfers.ts'
import type { RunSummary } from './writes.ts'

/** Work that stops when its context closes or Gatehouse quits. */
export interface Work {
  readonly runs: readonly RunSummary[]
  readonly transfers: readonly Transfer[]
  readonly terminals: readonly Terminal[]
  readonly forwards: readonly Forward[]
}

export function filterActiveWork({ runs, transfers, terminals, forwards }: Work): Work {
  return {
    runs: runs.filter(({ phase }) => phase === 'running'),
    transfers: transfers.filter(({ phase }) => phase === 'running'),
    terminals: terminals.filter(({ phase }) => phase === 'open' || phase === 'connecting'),
    forwards: forwards.filter(({ phase }) => phase !== 'stopped' && phase !== 'failed'),
  }
}
