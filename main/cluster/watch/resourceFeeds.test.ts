import { afterEach, beforeEach, expect, test, vi } from 'vitest'
import { systemClock } from '#shared/async/index.ts'
import type { SourcePhase } from '#shared/ipc/index.ts'
import { seededRandom } from '#test/support/random.ts'
import { isSoak } from '#test/support/soak.ts'
import { type PodQuery, pods, SteppedSession, TestApi } from '#test/support/watch/index.ts'
import { ObjectStore } from './objectStore.ts'
import type { DecodeOptions, ReceivedItem, SharedWatch, Watches } from './types.ts'
import { createWatches } from './watches.ts'

class RecordingStore extends ObjectStore {
  /** The versions of events that repeated or preceded an earlier event. */
  readonly replayed: string[] = []
  #latest = 0
  #isListing = false

  override begin(): void {
    this.#isListing = true
    super.begin()
  }

  override commit(): void {
    this.#isListing = false
    super.commit()
  }

  override put(item: ReceivedItem): void {
    if (!this.#isListing && Number(item.version) <= this.#latest) this.replayed.push(item.version)
    this.#latest = Math.max(this.#latest, Number(item.version))
    super.put(item)
  }
}

interface Reader {
  readonly query: PodQuery
  readonly watch: SharedWatch<RecordingStore>
  readonly phasesSinceSync: Set<SourcePhase['phase']>
}

const everything: PodQuery = { format: 'objects', namespace: '', labelSelector: '', fieldSelector: '' }
const content = { app: 'web', node: 'one' }
const readers = new Set<Reader>()
let server: SteppedSession
let api: TestApi
let watches: Watches

beforeEach(() => {
  vi.useFakeTimers()
  server = new SteppedSession()
  server.write('shop', 'a', content)
  api = new TestApi(server)
  watches = createWatches({ clock: systemClock, random: () => 0.5, log: () => undefined })
})

afterEach(async () => {
  for (const reader of readers) leave(reader)
  await settle()
  vi.useRealTimers()
  api.close()
  expect([watches.openCount, watches.connectionCount, server.watches.size]).toEqual([0, 0, 0])
  expect(server.state.listenerCount).toBe(0)
})

function join(conditions: Partial<PodQuery> = {}, options: DecodeOptions = {}): Reader {
  const query = { ...everything, ...conditions }
  const factory = { ...options, format: query.format, create: () => new RecordingStore() }
  const watch = watches.share(api, { resource: pods, ...query }, factory)
  const reader: Reader = { query, watch, phasesSinceSync: new Set() }
  watch.phase.subscribe(({ phase }) => {
    if (watch.isSynced || reader.phasesSinceSync.size > 0) reader.phasesSinceSync.add(phase)
  })
  readers.add(reader)
  return reader
}

function leave(reader: Reader): void {
  readers.delete(reader)
  reader.watch.release()
}

async function settle(rounds = 4): Promise<void> {
  for (let round = 0; round < rounds; round++) {
    for (const watch of server.watches) server.deliver(watch)
    await vi.advanceTimersByTimeAsync(500)
  }
}

async function sendBookmarks(): Promise<void> {
  for (const watch of server.watches) server.bookmark(watch)
  await settle()
}

function openQueries(): readonly PodQuery[] {
  return [...server.watches].map(({ query }) => query)
}

function expectCurrent({ query, watch }: Reader): void {
  expect(watch.phase.get().phase).toBe('live')
  expect(new Set(watch.store.objects.values())).toEqual(new Set(server.list(query)))
  expect(watch.store.replayed).toEqual([])
}

/** The number of distinct queries that cannot be derived from another one. */
function countWidestQueries(): number {
  const queries = [...new Map([...readers].map(({ query }) => [JSON.stringify(query), query])).values()]
  const fields = ['format', 'namespace', 'labelSelector', 'fieldSelector'] as const
  const isWider = (a: PodQuery, b: PodQuery): boolean =>
    fields.every(key => a[key] === b[key] || (a[key] === everything[key] && !b[key].startsWith('spec.')))
  return queries.filter(query => !queries.some(other => other !== query && isWider(other, query))).length
}

const seeds = Array.from({ length: isSoak ? 2000 : 60 }, (_, seed) => seed)

test.each(seeds)(
  "keeps every store equal to the server's list with the fewest watches (seed %i)",
  async seed => {
    const random = seededRandom(seed)
    const pick = <T>(items: readonly T[]): T => items[Math.floor(random() * items.length)]!
    const hasFaults = seed % 2 === 1
    let joinCount = 0
    const joinRandom = (): void => {
      joinCount++
      join({
        format: pick(['objects', 'metadata']),
        namespace: pick(['', '', 'shop', 'lab']),
        labelSelector: pick(['', '', '', 'app=web', 'app=db']),
        fieldSelector: pick(['', '', '', 'metadata.name=a', 'spec.nodeName=one']),
      })
    }
    const write = (): void => {
      const next = random() < 0.25 ? null : { app: pick(['web', 'db']), node: pick(['one', 'two']) }
      server.write(pick(['shop', 'lab']), pick(['a', 'b', 'c']), next)
    }
    const act = (): void => {
      const watch = pick([...server.watches])
      const roll = random()
      if (roll < 0.12 || watch === undefined) joinRandom()
      else if (roll < 0.2) leave(pick([...readers]))
      else if (roll < 0.45) write()
      else if (roll < 0.5) server.bookmark(watch)
      else if (roll < 0.94 || !hasFaults) server.deliver(watch, pick([1, 2, 100]))
      else if (roll < 0.97) server.disconnect(watch)
      else server.expire(watch)
    }
    // A first streaming list shows that no proxy buffers events, which would switch all watches to polling.
    joinRandom()
    await settle()
    server.supportsStreamingList = seed % 5 !== 0
    for (let round = 0; round < 4; round++) {
      for (let step = 0; step < 50; step++) {
        act()
        await vi.advanceTimersByTimeAsync(pick([0, 1, 50]))
        const needed = [...readers].map(({ query }) => query)
        expect(needed).toEqual(expect.arrayContaining([...openQueries()]))
      }
      await settle(hasFaults ? 60 : 4)
      for (const reader of readers) expectCurrent(reader)
      await sendBookmarks()
      expect(server.watches.size).toBe(countWidestQueries())
      expect(watches.connectionCount).toBe(server.watches.size)
      if (hasFaults) continue
      for (const { phasesSinceSync } of readers) expect([...phasesSinceSync]).toEqual(['live'])
      expect(server.listCount).toBe(joinCount)
    }
  },
)

test('requests only metadata after the reader of whole objects leaves', async () => {
  const metadata = join({ format: 'metadata' })
  await settle()
  server.version += 10
  const whole = join()
  await settle()
  expect(openQueries()).toEqual([whole.query])
  leave(whole)
  server.write('shop', 'b', content)
  await settle()
  expect(openQueries()).toEqual([metadata.query])
  expectCurrent(metadata)
})

test('waits for a bookmark instead of resuming from a version that may have expired', async () => {
  join({ namespace: 'shop' })
  await settle(60)
  server.version += 10
  join()
  await settle()
  expect(server.watches.size).toBe(2)
  await sendBookmarks()
  expect(openQueries()).toEqual([everything])
})

test.each([{ namespace: 'shop' }, { namespace: 'shop', fieldSelector: 'metadata.name=a' }])(
  'keeps serving %o after the wider permission is revoked',
  async conditions => {
    const wide = join()
    const early = join(conditions)
    await settle()
    expect(openQueries()).toEqual([everything])
    server.isAllowed = query =>
      query.namespace === 'shop' && query.fieldSelector === early.query.fieldSelector
    await settle(30)
    expect(wide.watch.phase.get().phase).toBe('denied')
    const late = join(conditions)
    await settle()
    server.write('shop', 'a', null)
    await settle()
    expectCurrent(early)
    expectCurrent(late)
    expect(early.phasesSinceSync).not.toContain('denied')
    expect(openQueries()).toEqual([early.query])
  },
)

test('becomes stale if the wider reader leaves just after the connection is lost', async () => {
  const wide = join()
  const narrow = join({ namespace: 'shop' })
  await settle()
  vi.spyOn(server, 'request').mockReturnValue(new Promise(() => undefined))
  for (const watch of server.watches) server.disconnect(watch)
  await settle(1)
  leave(wide)
  await settle()
  expect(narrow.watch.phase.get().phase).toBe('stale')
})

test('delivers an event during which another reader leaves', async () => {
  const wide = join()
  const narrow = join({ namespace: 'shop' })
  await settle()
  wide.watch.store.onChange(() => leave(wide))
  server.write('shop', 'b', content)
  await settle()
  expectCurrent(narrow)
})

test('does not start polling if a watch closes while its deleted object is used as a probe', async () => {
  const probed = join({ namespace: 'shop' })
  const other = join({ namespace: 'lab' })
  await settle()
  server.write('shop', 'a', null)
  for (const watch of server.watches) server.disconnect(watch)
  await vi.advanceTimersByTimeAsync(1000)
  leave(probed)
  await settle(20)
  expect(other.watch.phase.get()).toEqual({ phase: 'live' })
})

test('keeps other stores live if one store throws', async () => {
  const broken = join()
  const healthy = join()
  await settle()
  broken.watch.store.put = () => {
    throw new Error('cannot summarize')
  }
  server.write('shop', 'b', content)
  await settle(20)
  expectCurrent(healthy)
  expect([...healthy.phasesSinceSync]).toEqual(['live'])
  expect(broken.phasesSinceSync).toContain('stale')
})

test('does not merge with a watch that predates a restore from backup', async () => {
  join()
  await settle()
  server.version = 10
  join()
  await settle()
  expect(server.watches.size).toBe(2)
})

test('does not merge watches whose resourceVersions have no order', async () => {
  server.versionPrefix = 'shard/'
  join()
  join()
  await settle()
  expect(server.watches.size).toBe(2)
})

test.each([{ preserveMessages: true }, { preserveBigInts: true }])(
  'does not share a watch with %o',
  async options => {
    join({}, options)
    join()
    await settle()
    expect(server.watches.size).toBe(2)
  },
)
