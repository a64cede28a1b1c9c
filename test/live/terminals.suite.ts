/** Terminals on a real control plane: I/O, exit codes, lost connections and debug containers. */
import { createHash } from 'node:crypto'
import { join } from 'node:path'
import { setTimeout as sleep } from 'node:timers/promises'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { type AppErrorBody, isAppError } from '#shared/errors/index.ts'
import type { DebugTarget, Terminal } from '#shared/ipc/index.ts'
import { type Cluster, type FaultProxy, startProxy } from '../cluster/harness/index.ts'
import { isSoak } from '../support/soak.ts'
import { reportFigure } from './figures.ts'
import { watchView } from './kubectlTable.ts'
import { countLiveObjects, countOpenFiles, eventually, heapProbeEnv } from './leaks.ts'
import { isLive, type RunningApp, startGatehouse, tableViewParams } from './runningApp.ts'
import { sharedCluster } from './sharedCluster.ts'
import {
  createRandom,
  createTerminalDriver,
  randomBytes,
  type TerminalsUnderTest,
  terminalPods,
} from './terminals.ts'

/** Sent in each direction. test/soak/streams.ts sends more. */
const megabytes = Number(process.env.GATEHOUSE_STREAM_MEGABYTES ?? (isSoak ? 10 : 2))
const disconnectCount = Number(process.env.GATEHOUSE_STREAM_CUTS ?? (isSoak ? 8 : 4))
const seed = Number(process.env.GATEHOUSE_STREAM_SEED ?? 20_261_201)

let cluster: Cluster
let proxy: FaultProxy
let directApp: RunningApp
let proxiedApp: RunningApp
let heapFile: string
let context: string
let terminals: TerminalsUnderTest

beforeAll(async () => {
  cluster = sharedCluster()
  proxy = await startProxy(cluster)
  await cluster.apply(terminalPods)
  heapFile = join(cluster.dir, 'engine.heapsnapshot')
  directApp = await startGatehouse({ kubeconfig: cluster.kubeconfig })
  proxiedApp = await startGatehouse({ kubeconfig: proxy.kubeconfig, env: heapProbeEnv(heapFile) })
  context = (await directApp.openContext()).id
  terminals = createTerminalDriver(directApp.client, context)
  const waitArgs = ['wait', '-n', 'terminals', '--timeout=60s']
  await cluster.kubectl([...waitArgs, 'pod/shop', 'pod/echo', '--for=condition=Ready'])
  await cluster.kubectl([...waitArgs, 'pod/done', '--for=jsonpath={.status.phase}=Failed'])
})
afterAll(async () => {
  await directApp?.stop()
  await proxiedApp?.stop()
  await proxy?.stop()
})

const podResource = { group: '', version: 'v1', resource: 'pods' }
const shellTarget = {
  kind: 'shell',
  namespace: 'terminals',
  pod: 'shop',
  container: '',
  command: [] as string[],
} as const
const commandTarget = (...command: string[]) => ({ ...shellTarget, command })

const catchError = (promise: Promise<unknown>): Promise<AppErrorBody> =>
  promise.then(
    () => Promise.reject(new Error('expected a rejection')),
    (error: unknown) => (isAppError(error) ? error.body : Promise.reject(error)),
  )

describe('a shell', () => {
  it('starts in the default container, reports its exit code and can be reopened', async () => {
    const terminal = await terminals.open(shellTarget)
    const opened = await terminal.waitFor(({ phase }) => phase === 'open')
    expect(opened).toMatchObject({ container: 'second', isTty: true, canReopen: false })
    expect(['bash', 'ash', 'sh']).toContain(opened.command[0])
    await terminal.type('echo "$CONTAINER-$((6*7))-$TERM"\n')
    await terminal.waitForText('second-42-xterm-256color')
    await terminal.type('exit 3\n')
    expect(await terminal.waitForExit()).toMatchObject({ phase: 'ended', exitCode: 3, canReopen: true })
    // The escape sequence that reports the chosen shell (OSC 7777) must not reach the output.
    expect(terminal.text()).not.toContain('7777')
    await terminal.reopen()
    const before = terminal.text().length
    await terminal.type('echo again-$((1+1))\n')
    await terminal.waitForText('again-2')
    expect(terminal.text().length).toBeGreaterThan(before)
    expect(terminal.skippedBytes()).toBe(0)
    await terminal.close()
    expect((await terminals.list()).some(({ id }) => id === terminal.id)).toBe(false)
  })

  it('receives the initial terminal size and later resizes', async () => {
    const terminal = await terminals.open(shellTarget, { columns: 91, rows: 33 })
    // Sizes and input use separate streams, so the input can arrive first.
    const printSizeOnChange = (oldSize: string) =>
      terminal.type(`while [ "$(stty size)" = "${oldSize}" ]; do sleep 0.05; done; stty size\n`)
    await printSizeOnChange('0 0')
    await terminal.waitForText('33 91')
    await terminal.resize(132, 50)
    await printSizeOnChange('33 91')
    await terminal.waitForText('50 132')
    await terminal.close()
  })

  it('replays its output to a later reader from the requested offset', async () => {
    const terminal = await terminals.open(commandTarget('sh', '-c', 'seq 1 1000; sleep 1000'))
    await terminal.waitForText('1000\r\n')
    const lateReader = terminals.openReader(terminal.id, 2)
    await lateReader.waitForText('1000\r\n')
    expect(lateReader.text()).toBe(terminal.text().slice(2))
    await terminal.close()
  })
})

describe('a terminal that fails to open', () => {
  it.each<{ title: string; target: object; expected: Partial<Terminal>; reason: string; message: RegExp }>([
    {
      title: 'a missing Pod',
      target: { pod: 'none' },
      expected: { phase: 'failed' },
      reason: 'NotFound',
      message: /none/,
    },
    {
      title: 'a missing container',
      target: { container: 'third' },
      expected: { phase: 'failed' },
      reason: 'ContainerNotFound',
      message: /Pod shop has no container third/,
    },
    {
      title: 'an unscheduled Pod',
      target: { pod: 'pending' },
      expected: { phase: 'failed' },
      reason: 'ContainerNotRunning',
      message: /is not running yet.*Pending/,
    },
    {
      title: 'a terminated container',
      target: { pod: 'done' },
      expected: { phase: 'failed' },
      reason: 'ContainerNotRunning',
      message: /exited with code 4/,
    },
    {
      title: 'a missing image',
      target: { pod: 'no-image' },
      expected: { phase: 'failed' },
      reason: 'ContainerNotRunning',
      message: /is waiting: (ErrImagePull|ImagePullBackOff)/,
    },
  ])('reports $title', async ({ target, expected, reason, message }) => {
    const terminal = await terminals.open({ ...shellTarget, ...target })
    const finalState = await terminal.waitForExit()
    expect(finalState).toMatchObject(expected)
    expect(finalState.reason?.reason).toBe(reason)
    expect(finalState.reason?.message).toMatch(message)
    expect((await catchError(terminal.type('x'))).reason).toBe('NotOpen')
    await terminal.close()
  })

  it('reports a missing command', async () => {
    const terminal = await terminals.open(commandTarget('no-such-command'))
    const { phase, exitCode, reason } = await terminal.waitForExit()
    expect(phase === 'ended' ? exitCode : reason?.reason).toEqual(phase === 'ended' ? 127 : 'CommandNotFound')
    await terminal.close()
  })

  it('reports that the sample cluster runs no containers', async () => {
    const { client } = directApp
    const sampleContext = 'sample'
    await client.call('contexts.open', { context: sampleContext })
    const view = watchView(onFrame =>
      client.open('tables.view', tableViewParams(sampleContext, podResource), onFrame),
    )
    await view.stream.until(isLive)
    const runningPod = view.receiver.window().find(({ cells }) => cells.includes('Running'))
    view.close()
    const podTarget = { namespace: runningPod?.namespace ?? '', pod: runningPod?.name ?? '' }
    const terminal = await createTerminalDriver(client, sampleContext).open({ ...shellTarget, ...podTarget })
    const { reason } = await terminal.waitForExit()
    expect([reason?.reason, reason?.message]).toEqual(['NothingRuns', expect.stringContaining('simulated')])
    await terminal.close()
    await client.call('contexts.close', { context: sampleContext })
  })
})

it("attaches to the stdin and stdout of the container's main process", async () => {
  const terminal = await terminals.open({
    kind: 'attach',
    namespace: 'terminals',
    pod: 'echo',
    container: '',
  })
  expect(await terminal.waitFor(({ phase }) => phase === 'open')).toMatchObject({
    kind: 'attach',
    isTty: false,
    container: 'main',
  })
  await terminal.type('hello\n')
  await terminal.waitForText('hello')
  await terminal.close()
})

it('keeps reading output after stdin is closed', async () => {
  const terminal = await terminals.open(commandTarget('sh', '-c', 'cat | wc -c; echo done'), { isTty: false })
  await terminal.type('x'.repeat(100_000))
  await terminal.endInput()
  expect(await terminal.waitForExit()).toMatchObject({ phase: 'ended', exitCode: 0 })
  await terminal.drain()
  expect(terminal.text().replace(/\s+/g, ' ').trim()).toBe('100000 done')
  await terminal.close()
})

it('round-trips data byte for byte', { timeout: 300_000 + megabytes * 5000 }, async () => {
  const terminal = await terminals.open(commandTarget('cat'), { isTty: false })
  const [sentHash, receivedHash] = [createHash('sha256'), createHash('sha256')]
  let receivedBytes = 0
  terminal.onOutput(bytes => {
    receivedHash.update(bytes)
    receivedBytes += bytes.byteLength
  })
  const chunkSize = 128 * 1024
  const total = megabytes * 1024 * 1024
  for (let offset = 0; offset < total; offset += chunkSize) {
    const bytes = randomBytes(seed + offset, Math.min(chunkSize, total - offset))
    sentHash.update(bytes)
    await terminal.input(bytes)
  }
  await terminal.endInput()
  expect(await terminal.waitForExit(60_000 + megabytes * 3000)).toMatchObject({ phase: 'ended', exitCode: 0 })
  await terminal.drain()
  const hashesMatch = sentHash.digest('hex') === receivedHash.digest('hex')
  reportFigure(
    'terminals.bytes',
    `${hashesMatch ? receivedBytes / 1024 / 1024 : 0}/${megabytes}`,
    'MB',
    'all',
  )
  expect([receivedBytes, terminal.skippedBytes(), hashesMatch]).toEqual([total, 0, true])
  await terminal.close()
})

it('does not block a process without a reader, and reports discarded output', async () => {
  const terminal = await terminals.open(commandTarget('sh', '-c', 'head -c 5000000 /dev/zero; echo end'), {
    isTty: false,
    readOutput: false,
  })
  await terminal.waitForExit()
  const lateReader = terminals.openReader(terminal.id, 0)
  await lateReader.waitForText('end')
  expect(lateReader.skippedBytes()).toBe(5_000_004 - 1024 * 1024)
  expect(lateReader.text().length).toBe(1024 * 1024)
  await terminal.close()
})

it('reports randomly dropped connections as lost or failed, without leaks', {
  timeout: 300_000 + disconnectCount * 3000,
}, async () => {
  console.log(`GATEHOUSE_STREAM_SEED=${seed} reproduces this run`)
  const random = createRandom(seed)
  const { client, app } = proxiedApp
  const interruptTerminal = async (): Promise<string> => {
    const driver = createTerminalDriver(client, (await proxiedApp.openContext()).id)
    const isBusy = random() < 0.5
    const terminal = await driver.open(
      isBusy ? commandTarget('sh', '-c', 'while seq 1 9999; do :; done') : commandTarget('cat'),
      { isTty: random() < 0.5 },
    )
    const delayMs = random() * 300
    if (random() < 0.8) await terminal.waitFor(({ phase }) => phase === 'open')
    await sleep(delayMs)
    const pendingWrite = terminal.type('x'.repeat(random() * 300_000)).catch(() => undefined)
    const ended = terminal.waitForExit()
    // A connection that was still opening can survive the first disconnect.
    for (let hasExited = false; !hasExited; ) {
      await proxy.cut()
      hasExited = await Promise.race([ended.then(() => true), sleep(250).then(() => false)])
    }
    const { phase, reason, canReopen } = await ended
    await pendingWrite
    await terminal.close()
    const isReported =
      (phase === 'lost' && reason?.reason === 'OutcomeUnknown') ||
      (phase === 'failed' && reason !== undefined)
    return isReported && canReopen ? 'reported' : `${phase}: ${reason?.message}`
  }
  const closeContext = async (): Promise<void> => {
    await client.call('contexts.close', { context: proxiedApp.contexts[0]!.id })
    await eventually(async () => (await proxy.stats()).connections.open === 0)
  }
  await interruptTerminal()
  await closeContext()
  const before = { files: countOpenFiles(app.pid), liveObjects: await countLiveObjects(app.pid, heapFile) }
  const outcomes: string[] = []
  for (let round = 0; round < disconnectCount; round++) outcomes.push(await interruptTerminal())
  await closeContext()
  await eventually(() => countOpenFiles(app.pid) < before.files + disconnectCount)
  const findLeaks = async () =>
    [...(await countLiveObjects(app.pid, heapFile))].filter(
      ([name, count]) => count > (before.liveObjects.get(name) ?? 0),
    )
  reportFigure(
    'terminals.cuts',
    `${outcomes.filter(outcome => outcome === 'reported').length}/${disconnectCount}`,
    'cuts',
    'all',
  )
  expect(outcomes).toEqual(outcomes.map(() => 'reported'))
  // A closed session stays in memory until its canceled requests have settled.
  await expect.poll(findLeaks, { interval: 1000, timeout: 120_000 }).toEqual([])
  // The backend opens files of its own, so only check for less than one leak per terminal.
  expect(countOpenFiles(app.pid)).toBeLessThan(before.files + disconnectCount)
})

it('detects a stalled connection', async () => {
  const driver = createTerminalDriver(proxiedApp.client, (await proxiedApp.openContext()).id)
  const terminal = await driver.open(commandTarget('cat'))
  await terminal.waitFor(({ phase }) => phase === 'open')
  await proxy.stall()
  const startedAt = performance.now()
  const { phase, reason } = await terminal.waitForExit(60_000)
  reportFigure('terminals.silence', Math.round((performance.now() - startedAt) / 1000), 's', '<= 30')
  await proxy.resume()
  expect([phase, reason?.reason]).toEqual(['lost', 'OutcomeUnknown'])
  await terminal.close()
})

describe('debugging', () => {
  const size = { columns: 80, rows: 24 }
  const containerTarget: DebugTarget = {
    kind: 'container',
    namespace: 'terminals',
    pod: 'shop',
    target: 'first',
    image: 'busybox',
    profile: 'general',
    command: ['sh'],
  }
  const nodeTarget: DebugTarget = {
    kind: 'node',
    namespace: 'terminals',
    node: 'node-1',
    image: 'busybox',
    profile: 'general',
    command: ['sh'],
  }
  const planDebug = (target: DebugTarget) => directApp.client.call('terminals.planDebug', { context, target })
  const listPodNames = async (): Promise<string> =>
    (await cluster.kubectl(['get', 'pods', '-n', 'terminals', '-o', 'name'])).stdout
  const getEphemeralContainers = async (): Promise<string> =>
    (
      await cluster.kubectl([
        'get',
        'pod',
        'shop',
        '-n',
        'terminals',
        '-o',
        'jsonpath={.spec.ephemeralContainers}',
      ])
    ).stdout

  it('adds an ephemeral container after confirmation and opens a terminal in it', async () => {
    const { id, result, object, summary, problem } = await planDebug(containerTarget)
    expect(problem).toBeUndefined()
    expect(summary).toMatch(/Adds ephemeral container debugger-\w{5} with image busybox to Pod shop/)
    for (const text of [object, result].map(value => JSON.stringify(value))) {
      expect(text).toContain('"targetContainerName":"first"')
      expect(text).toContain('SYS_PTRACE')
    }
    expect(await getEphemeralContainers(), 'planning writes nothing').toBe('')
    const opened = await directApp.client.call('terminals.openDebug', { plan: id, ...size })
    const terminal = terminals.openReader(opened.id)
    await terminal.waitFor(({ phase }) => phase === 'open')
    await terminal.type('echo inside-$((2+3))\n')
    await terminal.waitForText('inside-5')
    expect(await getEphemeralContainers()).toContain('"targetContainerName":"first"')
    await terminal.type('exit 7\n')
    expect(await terminal.waitForExit()).toMatchObject({
      kind: 'debug',
      phase: 'ended',
      exitCode: 7,
      canReopen: false,
    })
    await terminal.close()
    expect(
      (await catchError(directApp.client.call('terminals.openDebug', { plan: id, ...size }))).reason,
    ).toBe('NoPlan')
  })

  it('creates a node debug Pod after confirmation and removes it on request', async () => {
    const before = await listPodNames()
    const { id, result, summary, problem } = await planDebug(nodeTarget)
    expect(problem).toBeUndefined()
    expect(summary).toMatch(/Creates Pod node-debugger-node-1-\w{5} .* file system at \/host/)
    expect(result).toMatchObject({ spec: { hostNetwork: true } })
    expect(await listPodNames(), 'planning writes nothing').toBe(before)
    const opened = await directApp.client.call('terminals.openDebug', { plan: id, ...size })
    const terminal = terminals.openReader(opened.id)
    const { debugPod, pod } = await terminal.waitFor(({ phase }) => phase === 'open')
    expect(debugPod).toBe(`Pod terminals/${pod}`)
    await terminal.type('echo inside-$((2+3))\n')
    await terminal.waitForText('inside-5')
    await terminal.type('exit\n')
    expect(await terminal.waitForExit()).toMatchObject({ kind: 'node', phase: 'ended', debugPod })
    await directApp.client.call('terminals.removeLeftoverPod', { id: terminal.id })
    expect((await terminal.waitFor(state => state.debugPod === undefined)).id).toBe(terminal.id)
    await cluster.kubectl(['wait', '-n', 'terminals', `pod/${pod}`, '--for=delete', '--timeout=60s'])
    expect(await listPodNames()).toBe(before)
    await terminal.close()
  })

  it('lists a node debug Pod that outlives its terminal until the Pod is removed', async () => {
    const list = directApp.client.open('terminals.list', {})
    const opened = await directApp.client.call('terminals.openDebug', {
      plan: (await planDebug(nodeTarget)).id,
      ...size,
    })
    const terminal = terminals.openReader(opened.id)
    const { pod } = await terminal.waitFor(({ phase }) => phase === 'open')
    expect(list.value?.leftoverPods).toEqual([])
    await terminal.type('exit\n')
    await terminal.waitForExit()
    await terminal.close()
    const { leftoverPods } = await list.until(value => value.leftoverPods.length > 0)
    expect(leftoverPods).toEqual([
      { id: opened.id, context, node: 'node-1', namespace: 'terminals', pod, isConfirmed: true },
    ])
    expect(await listPodNames()).toContain(pod)
    await directApp.client.call('terminals.removeLeftoverPod', { id: opened.id })
    await list.until(value => value.leftoverPods.length === 0)
    await cluster.kubectl(['wait', '-n', 'terminals', `pod/${pod}`, '--for=delete', '--timeout=60s'])
    expect(await listPodNames()).not.toContain(pod)
    list.close()
  })

  it("fails with the kubelet's reason if the image cannot be pulled", async () => {
    const { id } = await planDebug({ ...containerTarget, image: 'registry.invalid/x' })
    const opened = await directApp.client.call('terminals.openDebug', { plan: id, ...size })
    const terminal = terminals.openReader(opened.id)
    const { phase, reason } = await terminal.waitForExit(60_000)
    expect([phase, reason?.reason]).toEqual(['failed', 'ImagePullBackOff'])
    expect(reason?.message).toMatch(/cannot start: ImagePullBackOff/)
    await terminal.close()
  })

  it('reports an invalid target container in the plan', async () => {
    const { problem, result } = await planDebug({ ...containerTarget, target: 'none' })
    expect([problem?.kind, result]).toEqual(['invalid', null])
  })

  it('disconnects terminals and rejects new ones when the context becomes read-only', async () => {
    const debugPlan = await planDebug(nodeTarget)
    const before = await listPodNames()
    const runningTerminal = await terminals.open(shellTarget)
    await runningTerminal.waitFor(({ phase }) => phase === 'open')
    // `protectedIds` is the settings key for read-only contexts.
    await directApp.client.call('settings.change', { protectedIds: [context] })
    const attempts = [
      terminals.open(shellTarget),
      planDebug(nodeTarget),
      planDebug(containerTarget),
      directApp.client.call('terminals.openDebug', { plan: debugPlan.id, ...size }),
    ]
    for (const { reason } of await Promise.all(attempts.map(catchError)))
      expect(reason).toBe('ProtectedContext')
    expect(await runningTerminal.waitForExit()).toMatchObject({
      phase: 'lost',
      reason: { message: expect.stringContaining('read-only') },
    })
    expect((await catchError(runningTerminal.reopen())).reason).toBe('ProtectedContext')
    expect(await listPodNames()).toBe(before)
    await directApp.client.call('settings.change', { protectedIds: [] })
    await runningTerminal.close()
  })
})

it('disconnects a terminal when its context is closed', async () => {
  const terminal = await terminals.open(shellTarget)
  await terminal.waitFor(({ phase }) => phase === 'open')
  await directApp.client.call('contexts.close', { context })
  expect(await terminal.waitForExit()).toMatchObject({
    phase: 'lost',
    canReopen: true,
    reason: { message: expect.stringContaining('The context was closed') },
  })
  expect((await catchError(terminal.reopen())).kind).toBe('notOpen')
  await directApp.openContext()
  await terminal.reopen()
  await terminal.type('echo back-$((1+1))\n')
  await terminal.waitForText('back-2')
  await terminal.close()
})
