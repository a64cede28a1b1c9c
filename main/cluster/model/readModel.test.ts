import { expect, it } from 'vitest'
import { Observable, systemClock } from '#shared/async/index.ts'
import { kinds } from '#shared/kinds/index.ts'
import { createModel } from '#test/support/clusterModel.ts'
import { type ClusterModel, describeLoadGaps, linkByName, readModel } from './index.ts'

const reason = { kind: 'unreachable', message: 'Connection refused.' }

/** Reads an empty cluster whose watches are all in one phase. */
async function read<T>(phase: object, isSynced: boolean, question: (model: ClusterModel) => T) {
  const model = createModel([])
  const subscribe = () => () => undefined
  let openCount = 0
  const open = () => {
    openCount++
    return {
      phase: new Observable(phase),
      isSynced,
      subscribe,
      objects: new Map(),
      store: { summaries: new Map(), subscribe },
      release: () => openCount--,
    }
  }
  const api = {
    findKind: model.findKind.bind(model),
    discovery: new Observable({ resources: model.sources.servedApis.resources, failures: [], readAt: 1 }),
    session: { state: new Observable({}) },
  }
  const options = {
    api,
    watches: { objects: open, share: open },
    clock: systemClock,
    signal: new AbortController().signal,
  }
  const { value, status } = await readModel(options as never, question)
  await expect.poll(() => openCount).toBe(0)
  return { value, gapCount: describeLoadGaps(status).length }
}

it.each([
  { phase: { phase: 'live' }, isSynced: true, gapCount: 0 },
  { phase: { phase: 'relisting', since: 1, reason }, isSynced: true, gapCount: 1 },
  { phase: { phase: 'stale', since: 1, reason }, isSynced: true, gapCount: 1 },
  { phase: { phase: 'stale', since: 1, reason }, isSynced: false, gapCount: 1 },
])('gives summaries and whole objects the same status: %j', async ({ phase, isSynced, gapCount }) => {
  const expected = { value: isSynced, gapCount }
  expect(
    await read(phase, isSynced, model => model.isMissing(linkByName(model, kinds.pod, 'a', 'b'))),
  ).toEqual(expected)
  expect(await read(phase, isSynced, ({ sources }) => sources.readKind('', 'Pod').state === 'known')).toEqual(
    expected,
  )
})
