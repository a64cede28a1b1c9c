/** Tests log streaming from the sample cluster and from snapshots. */
import { randomUUID } from 'node:crypto'
import { mkdir, mkdtemp, readFile, rm, stat, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterAll, afterEach, beforeAll, describe, expect, it, vi } from 'vitest'
import { sampleEntry } from '#main/offline/snapshot/sampleEntry.ts'
import type { LogOptions, LogTarget, LogViewParams, PodLogFrame, StreamSource } from '#shared/ipc/index.ts'
import { createEngine, type Engine } from './engine.ts'

let home: string
let engine: Engine
const openStreams = new Set<StreamSource<{ view: LogViewParams }, PodLogFrame>>()

beforeAll(async () => {
  home = await mkdtemp(path.join(tmpdir(), 'gatehouse-engine-'))
  const env = {
    HOME: home,
    XDG_CONFIG_HOME: home,
    KUBECONFIG: path.join(home, 'none'),
    PATH: process.env.PATH,
  }
  engine = await createEngine({ host: 'serve', version: 'test', env })
})
afterEach(() => {
  for (const stream of openStreams) stream.close()
  openStreams.clear()
  // Each open context keeps two watches for discovery.
  expect(engine.watches.openCount).toBe(2 * engine.contexts.sessions.get().length)
})
afterAll(async () => {
  await engine.close()
  await rm(home, { recursive: true, force: true })
})

const view: LogViewParams = {
  window: { start: 'end', count: 500 },
  filter: {
    text: '',
    isPattern: false,
    isCaseSensitive: false,
    isInverted: false,
    levels: [],
    fields: [],
    hidden: [],
    around: 0,
  },
  search: null,
  isPaused: false,
}
const defaultOptions: LogOptions = {
  containers: null,
  isAll: false,
  follow: true,
  tail: 20,
  sinceSeconds: null,
  previous: false,
}

function follow(context: string, target: LogTarget, options: Partial<LogOptions> = {}) {
  const session = randomUUID()
  const stream = engine.handlers['logs.follow'](
    { context, session, target, options: { ...defaultOptions, ...options }, view },
    () => undefined,
  )
  openStreams.add(stream)
  let lastFrame: PodLogFrame | null = null
  const waitForFrame = async (predicate: (frame: PodLogFrame) => boolean): Promise<PodLogFrame> => {
    await vi.waitFor(
      () => {
        lastFrame = stream.nextValue() ?? lastFrame
        expect(lastFrame !== null && predicate(lastFrame), JSON.stringify(lastFrame?.sources)).toBe(true)
      },
      { timeout: 15_000, interval: 20 },
    )
    return lastFrame as unknown as PodLogFrame
  }
  return { session, stream, waitForFrame }
}

const textsOf = ({ entries }: PodLogFrame): readonly string[] => entries.map(({ text }) => text)
const selectorTarget = (namespace: string, labelSelector: string): LogTarget => ({
  type: 'selector',
  namespace,
  labelSelector,
})
const deployment = (namespace: string, name: string): LogTarget => ({
  type: 'object',
  ref: { resource: { group: 'apps', version: 'v1', resource: 'deployments' }, namespace, name },
})

describe('the sample cluster', () => {
  beforeAll(async () => void (await engine.contexts.open(sampleEntry.id)))

  it("merges a Deployment's Pod logs in time order, follows them and saves them", async () => {
    const { waitForFrame, session } = follow(sampleEntry.id, deployment('shop', 'web'))
    const initial = await waitForFrame(
      ({ bufferedCount, sources }) => bufferedCount >= 60 && sources.every(({ phase }) => phase === 'live'),
    )
    expect(initial.sources).toHaveLength(3)
    // The share of errors depends on the clock, so check the format of every line instead of counting them.
    const nginxLine = /"GET \S+ HTTP\/1\.1" \d{3} |\[error\] .* while connecting to upstream/
    expect(initial.entries.length).toBeGreaterThanOrEqual(60)
    expect(textsOf(initial).filter(text => !nginxLine.test(text))).toEqual([])
    const times = initial.entries.slice(0, 60).map(entry => (entry.type === 'line' ? entry.time : ''))
    expect(times).toEqual([...times].sort())
    const later = await waitForFrame(({ bufferedCount }) => bufferedCount > initial.bufferedCount)
    expect(new Set(later.entries.map(({ seq }) => seq)).size).toBe(later.entries.length)
    const saved = await engine.handlers['logs.save'](
      { session, isFiltered: false, hasTimes: true, hasSources: true, path: path.join(home, 'web.log') },
      new AbortController().signal,
    )
    if (process.platform !== 'win32') expect((await stat(saved.path)).mode & 0o777).toBe(0o600)
    expect((await readFile(saved.path, 'utf8')).split('\n')[0]).toMatch(/^\d{4}-\S+Z web-\S+ web \S/)
  })

  it('returns the same lines on every read', async () => {
    const read = async () => {
      const { waitForFrame, stream } = follow(
        sampleEntry.id,
        selectorTarget('shop', 'app.kubernetes.io/name=cart'),
        {
          follow: false,
          sinceSeconds: 300,
          tail: null,
        },
      )
      const frame = await waitForFrame(
        ({ sources, jsonKeys }) => jsonKeys.length > 0 && sources.every(({ phase }) => phase === 'ended'),
      )
      stream.close()
      openStreams.delete(stream)
      return frame
    }
    const [first, second] = [await read(), await read()]
    const secondTexts = new Set(textsOf(second))
    expect(first.jsonKeys).toContain('req.url')
    expect(first.levelCounts.info).toBeGreaterThan(10)
    // The oldest lines may have left the `sinceSeconds` window between the two reads.
    expect(
      textsOf(first)
        .slice(20)
        .filter(text => !secondTexts.has(text)),
    ).toEqual([])
  })

  it.each([
    ['catalog', 'Go-style JSON', /^\{"level":"(?:info|warn|error)"/],
    ['search', 'Java', /^\S+ \S+\s+(?:INFO|WARN|ERROR) 1 --- \[search\]|^java|^\t|^Caused by/],
  ])('the %s Pods write %s logs', async (name, _format, pattern) => {
    const { waitForFrame } = follow(sampleEntry.id, selectorTarget('shop', `app.kubernetes.io/name=${name}`))
    const frame = await waitForFrame(({ bufferedCount }) => bufferedCount >= 40)
    expect(textsOf(frame).every(text => pattern.test(text))).toBe(true)
  })

  it('parses colors and klog lines', async () => {
    const logAgent = follow(sampleEntry.id, selectorTarget('platform', 'app.kubernetes.io/name=log-agent'))
    const colored = await logAgent.waitForFrame(({ bufferedCount }) => bufferedCount >= 30)
    expect(
      colored.entries.some(entry => entry.type === 'line' && entry.spans.some(({ color }) => color === 2)),
    ).toBe(true)
    expect(textsOf(colored).join()).not.toContain('\u001b')
    const policyGuard = follow(sampleEntry.id, deployment('platform', 'policy-guard'))
    expect(
      (await policyGuard.waitForFrame(({ bufferedCount }) => bufferedCount >= 20)).levelCounts.none,
    ).toBeUndefined()
  })

  it('shows the stack trace and previous log of a crash-looping container', async () => {
    const target = deployment('payments', 'fraud-check')
    const { waitForFrame } = follow(sampleEntry.id, target)
    const frame = await waitForFrame(
      ({ sources, bufferedCount }) => sources[0]?.phase === 'waiting' && bufferedCount > 0,
    )
    expect(textsOf(frame).join('\n')).toContain('java.io.FileNotFoundException: /models/v7/weights.bin')
    expect(frame.sources[0]?.reason?.message).toContain('CrashLoopBackOff')
    const previous = follow(sampleEntry.id, target, { previous: true })
    await previous.waitForFrame(
      ({ sources, bufferedCount }) => sources[0]?.phase === 'ended' && bufferedCount > 0,
    )
  })

  it('reports a container that is waiting on ImagePullBackOff', async () => {
    const { waitForFrame } = follow(sampleEntry.id, deployment('platform', 'image-verifier'))
    const frame = await waitForFrame(({ sources }) => sources.length === 2)
    expect(frame.sources[0]).toMatchObject({
      phase: 'waiting',
      reason: { message: expect.stringContaining('ImagePullBackOff') },
    })
  })

  it('reports an object that has no Pods or does not exist', async () => {
    const configMap = follow(sampleEntry.id, {
      type: 'object',
      ref: {
        resource: { group: '', version: 'v1', resource: 'configmaps' },
        namespace: 'kube-system',
        name: 'coredns',
      },
    })
    const frame = await configMap.waitForFrame(({ problems }) => problems.length > 0)
    expect(frame.problems[0]?.message).toMatch(/has no label selector|was not found/)
    const missing = follow(sampleEntry.id, deployment('shop', 'none'))
    expect(
      (await missing.waitForFrame(({ problems }) => problems.length > 0)).problems[0]?.message,
    ).toContain('none')
  })

  it('rejects an invalid regular expression filter', () => {
    const filter = { ...view.filter, text: '(', isPattern: true }
    expect(() =>
      engine.handlers['logs.follow'](
        {
          context: sampleEntry.id,
          session: randomUUID(),
          target: deployment('shop', 'web'),
          options: defaultOptions,
          view: { ...view, filter },
        },
        () => undefined,
      ),
    ).toThrow('Invalid regular expression')
  })
})

describe('snapshots', () => {
  const podJson = (name: string, containers: readonly string[]): string =>
    JSON.stringify({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name, namespace: 'shop', labels: { app: name } },
      spec: { containers: containers.map(container => ({ name: container })) },
      status: {
        phase: 'Running',
        containerStatuses: containers.map(container => ({
          name: container,
          restartCount: 1,
          state: { running: { startedAt: '2026-01-01T00:00:00Z' } },
          lastState: { terminated: { exitCode: 1, finishedAt: '2026-01-01T00:00:00Z' } },
        })),
      },
    })

  async function openSnapshot(folder: string, files: Readonly<Record<string, string>>): Promise<string> {
    for (const [name, text] of Object.entries(files)) {
      const file = path.join(home, folder, name)
      await mkdir(path.dirname(file), { recursive: true })
      await writeFile(file, text)
    }
    const { context } = await engine.handlers['snapshots.add'](
      { paths: [path.join(home, folder)] },
      new AbortController().signal,
    )
    const api = await engine.contexts.open(context)
    await vi.waitFor(() => expect(api.session.state.get().phase).toBe('ready'), { timeout: 15_000 })
    return context
  }

  it('reads timestamped must-gather logs and reports missing ones', async () => {
    const root = 'namespaces/shop/pods/web/app/app/logs'
    const context = await openSnapshot('must-gather', {
      'namespaces/shop/pods/web/web.json': podJson('web', ['app', 'sidecar']),
      [`${root}/current.log`]: '2026-01-02T03:04:05.1Z one\n2026-01-02T03:04:06.2Z two\n',
      [`${root}/previous.log`]: '2026-01-01T03:04:05.1Z before\n',
    })
    const { waitForFrame } = follow(context, selectorTarget('shop', 'app=web'))
    const frame = await waitForFrame(
      ({ sources }) => sources.length === 2 && sources.every(({ phase }) => /ended|failed/.test(phase)),
    )
    expect(frame.entries.map(entry => [entry.text, entry.type === 'line' && entry.time])).toEqual([
      ['one', '2026-01-02T03:04:05.1Z'],
      ['two', '2026-01-02T03:04:06.2Z'],
    ])
    expect(frame.sources[1]).toMatchObject({
      container: 'sidecar',
      phase: 'failed',
      reason: {
        reason: 'NotInDump',
        message: 'The snapshot has no log for container sidecar in Pod web.',
      },
    })
    const previous = follow(context, selectorTarget('shop', 'app=web'), {
      previous: true,
      containers: ['app'],
    })
    expect(textsOf(await previous.waitForFrame(({ bufferedCount }) => bufferedCount === 1))).toEqual([
      'before',
    ])
  })

  it('splits kubectl cluster-info logs by container', async () => {
    const logSection = (container: string, text: string): string =>
      `==== START logs for container ${container} of pod shop/web ====\n${text}==== END logs for container ${container} of pod shop/web ====\n`
    const context = await openSnapshot('cluster-info', {
      'shop/pods.json': podJson('web', ['app', 'proxy']),
      'shop/web/logs.txt': logSection('app', 'a1\na2\na3\n') + logSection('proxy', 'p1\n'),
    })
    const { waitForFrame } = follow(context, selectorTarget('shop', ''), { tail: 2 })
    const frame = await waitForFrame(
      ({ sources, entries }) =>
        entries.length >= 3 && sources.length === 2 && sources.every(({ phase }) => phase === 'ended'),
    )
    expect(frame.entries.map(entry => [entry.source, entry.text]).sort()).toEqual([
      [0, 'a2'],
      [0, 'a3'],
      [1, 'p1'],
    ])
  })
})
