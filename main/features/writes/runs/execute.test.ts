import { expect, it } from 'vitest'
import type { StepPhase } from '#shared/ipc/index.ts'
import type { PlannedRequest } from '../types.ts'
import { createOrderedExecutor } from './execute.ts'

const request = (title: string, dependsOn: readonly number[]): PlannedRequest => ({
  ref: null,
  kind: 'ConfigMap',
  title,
  method: 'PATCH',
  path: '/',
  dryRun: 'none',
  dependsOn: [...dependsOn],
})
const steps = [
  request('prerequisite', []),
  request('direct dependent', [0]),
  request('indirect dependent', [1]),
  request('independent', []),
]

/** Runs the waiting steps and returns the final phases. */
async function execute(phases: StepPhase[]): Promise<readonly StepPhase[]> {
  const indices = phases.flatMap((phase, index) => (phase === 'waiting' ? [index] : []))
  const run = {
    send: async (index: number) => {
      phases[index] = 'done'
      return { response: null, warnings: [] }
    },
    setState: (index: number, { phase }: { readonly phase: StepPhase }) => {
      phases[index] = phase
    },
    getPhase: (index: number) => phases[index] ?? 'skipped',
  }
  await createOrderedExecutor(async () => undefined)(run, steps, new AbortController().signal, indices)
  return phases
}

it('fails only the dependents of a failed step', async () => {
  expect(await execute(['failed', 'waiting', 'waiting', 'waiting'])).toEqual([
    'failed',
    'failed',
    'failed',
    'done',
  ])
})

it('runs steps whose prerequisites succeeded or were skipped', async () => {
  expect(await execute(['skipped', 'waiting', 'waiting', 'done'])).toEqual([
    'skipped',
    'done',
    'done',
    'done',
  ])
  expect(await execute(['waiting', 'waiting', 'waiting', 'done'])).toEqual(['done', 'done', 'done', 'done'])
})
