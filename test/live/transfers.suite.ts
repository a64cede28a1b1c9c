/** File transfers to and from containers on a real control plane, including failures. */
import { execFileSync } from 'node:child_process'
import { readdirSync, readFileSync } from 'node:fs'
import { chmod, mkdir, mkdtemp, readFile, rm, symlink, truncate, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { isAppError } from '#shared/errors/index.ts'
import type { Transfer } from '#shared/ipc/index.ts'
import type { OpenStream } from '../client/index.ts'
import { type Cluster, type FaultProxy, startProxy } from '../cluster/harness/index.ts'
import { isSoak } from '../support/soak.ts'
import { reportFigure } from './figures.ts'
import { countOpenFiles, eventually } from './leaks.ts'
import { type RunningApp, startGatehouse } from './runningApp.ts'
import { sharedCluster } from './sharedCluster.ts'

let cluster: Cluster
let proxy: FaultProxy
let gatehouse: RunningApp
let context: string
/** Contains both the local files and the containers' files, because test Pods run on the host. */
let folder: string
let transferList: OpenStream<'transfers.list'>

/** Soak runs copy more data. */
const largeFileBytes = 1_000_000 * Number(process.env.GATEHOUSE_COPY_MEGABYTES ?? (isSoak ? 8 : 2))

beforeAll(async () => {
  folder = await mkdtemp(join(tmpdir(), 'transfers-'))
  await Promise.all(['remote', 'local', 'no-tar', 'slow'].map(name => mkdir(join(folder, name))))
  await writeContainerTools()
  cluster = sharedCluster()
  proxy = await startProxy(cluster)
  await cluster.apply(JSON.stringify(createPodManifest()))
  gatehouse = await startGatehouse({ kubeconfig: proxy.kubeconfig })
  context = (await gatehouse.openContext()).id
  transferList = gatehouse.client.open('transfers.list', {})
  const waitResult = await cluster.kubectl(['wait', 'pod/files', '--for=condition=Ready', '--timeout=60s'])
  expect(waitResult).toMatchObject({ code: 0 })
})
afterAll(async () => {
  await gatehouse?.stop()
  await proxy?.stop()
  await rm(folder, { recursive: true, force: true })
})

const localPath = (name: string): string => join(folder, 'local', name)
const remotePath = (name: string): string => join(folder, 'remote', name)

/** Has three containers: a normal one, one without tar, and one whose tar pauses midway. */
function createPodManifest(): object {
  const container = (name: string, path?: string) => ({
    name,
    image: 'i:1',
    ...(path === undefined ? {} : { env: [{ name: 'PATH', value: path }] }),
  })
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: { name: 'files', namespace: 'default' },
    spec: {
      containers: [
        container('main'),
        container('no-tar', join(folder, 'no-tar')),
        container('slow', `${join(folder, 'slow')}:${process.env.PATH}`),
      ],
    },
  }
}

async function writeContainerTools(): Promise<void> {
  const which = (name: string): string => execFileSync('which', [name]).toString().trim()
  for (const name of ['sh', 'cat', 'mkdir', 'mv', 'rm', 'chmod', 'sleep'])
    await symlink(which(name), join(folder, 'no-tar', name))
  const slowTar = join(folder, 'slow', 'tar')
  const script = `#!/bin/sh
echo $$ > ${folder}/slow/pid
hold() { while [ -e ${folder}/slow/hold ]; do sleep 0.1; done; cat; }
case "$1" in
c*) ${which('tar')} "$@" | { head -c 3000000; hold; } ;;
*) { head -c 300000; hold; } | ${which('tar')} "$@" ;;
esac
`
  await writeFile(slowTar, script)
  await chmod(slowTar, 0o755)
}

const containerRef = (container = 'main') => ({ context, namespace: 'default', pod: 'files', container })

async function startTransfer(
  direction: Transfer['direction'],
  paths: { readonly source: string; readonly destination: string },
  { container, overwrite = false }: { readonly container?: string; readonly overwrite?: boolean } = {},
): Promise<string> {
  const request = { ...containerRef(container), direction, ...paths, overwrite }
  return (await gatehouse.client.call('transfers.start', request)).id
}

const findTransfer = (id: string): Transfer | undefined =>
  transferList.value?.transfers.find(item => item.id === id)

async function waitFor(id: string, predicate: (transfer: Transfer) => boolean): Promise<Transfer> {
  const { transfers } = await transferList.until(
    value => value.transfers.some(item => item.id === id && predicate(item)),
    100_000,
  )
  return transfers.find(item => item.id === id) as Transfer
}

const waitForEnd = (id: string): Promise<Transfer> => waitFor(id, ({ phase }) => phase !== 'running')

async function expectCopied(...request: Parameters<typeof startTransfer>): Promise<Transfer> {
  const transfer = await waitForEnd(await startTransfer(...request))
  expect(transfer).toMatchObject({ phase: 'done', skipped: [] })
  return transfer
}

const catchError = async (promise: Promise<unknown>) => {
  const error = await promise.then(
    () => null,
    (thrown: unknown) => thrown,
  )
  return isAppError(error) ? error.body : error
}

/** Compares the contents, links and permissions of two trees using `diff` and `find`. */
function expectEqualTrees(a: string, b: string): void {
  expect(execFileSync('diff', ['-r', '--no-dereference', a, b]).toString()).toBe('')
  const listModes = (root: string) =>
    execFileSync('find', ['.', '-printf', '%p %m %y %l\n'], { cwd: root }).toString().split('\n').sort()
  expect(listModes(b)).toEqual(listModes(a))
}

const unusualNames = [
  'two words',
  'new\nline',
  '-rf',
  '$(touch x)`y`',
  'zażółć 🦉',
  'quote\'"',
  '.hidden',
  'n'.repeat(200),
]

async function writeTree(root: string): Promise<void> {
  await mkdir(join(root, 'deep/a/b'), { recursive: true })
  for (const name of unusualNames) await writeFile(join(root, name), `content of ${name}`)
  await writeFile(join(root, 'empty'), '')
  await mkdir(join(root, 'empty folder'))
  await writeFile(join(root, 'deep/a/b/tool'), '#!/bin/sh\n', { mode: 0o755 })
  await writeFile(join(root, 'deep/private'), 'x', { mode: 0o600 })
  await writeFile(join(root, 'big'), Buffer.alloc(largeFileBytes, 'sample file content '))
  await writeFile(join(root, 'sparse'), '')
  await truncate(join(root, 'sparse'), 5_000_000)
  await symlink('../big', join(root, 'deep/link'))
  await symlink('missing', join(root, 'dangling'))
}

it('round-trips a directory tree byte for byte, with permissions and links', async () => {
  await writeTree(localPath('tree'))
  const upload = await expectCopied('toContainer', {
    source: localPath('tree'),
    destination: remotePath('tree'),
  })
  expectEqualTrees(localPath('tree'), remotePath('tree'))
  const download = await expectCopied('fromContainer', {
    source: remotePath('tree'),
    destination: localPath('downloaded'),
  })
  expectEqualTrees(localPath('tree'), localPath('downloaded'))
  expect(download.bytes).toBe(upload.bytes)
  expect([upload.totalBytes, download.fileCount]).toEqual([upload.bytes, upload.fileCount])
  const seconds =
    ((upload.endedAt ?? 0) - upload.startedAt + (download.endedAt ?? 0) - download.startedAt) / 1000
  reportFigure('transfers.bytes', upload.bytes + download.bytes, 'bytes', 'equal both ways')
  reportFigure(
    'transfers.rate',
    Math.round((upload.bytes + download.bytes) / seconds / 1e6),
    'MB/s',
    'report',
  )
  expect(readdirSync(join(folder, 'remote'))).toEqual(['tree'])
})

it('lists a container directory with unusual file names', async () => {
  const listing = await gatehouse.client.call('transfers.folder', {
    ...containerRef(),
    path: remotePath('tree/'),
  })
  expect(listing.files.map(({ name }) => name).sort()).toEqual(readdirSync(localPath('tree')).sort())
  const byName = new Map(listing.files.map(file => [file.name, file]))
  expect(byName.get('big')).toMatchObject({ type: 'file', size: largeFileBytes })
  expect(byName.get('dangling')).toMatchObject({ type: 'link', target: 'missing' })
  expect(byName.get('deep')).toMatchObject({ type: 'folder' })
  const error = await catchError(
    gatehouse.client.call('transfers.folder', { ...containerRef(), path: remotePath('missing') }),
  )
  expect(error).toMatchObject({ kind: 'gone', message: expect.stringContaining('The folder does not exist') })
})

it('copies a file into a directory and overwrites only when allowed', async () => {
  await writeFile(localPath('note'), 'new')
  await writeFile(remotePath('note'), 'old')
  const request = { source: localPath('note'), destination: join(folder, 'remote') }
  const rejected = await waitForEnd(await startTransfer('toContainer', request))
  expect(rejected).toMatchObject({ phase: 'failed', reason: { reason: 'AlreadyExists' } })
  expect(await readFile(remotePath('note'), 'utf8')).toBe('old')
  const done = await expectCopied('toContainer', request, { overwrite: true })
  expect(done.destination).toBe(remotePath('note'))
  expect(await readFile(remotePath('note'), 'utf8')).toBe('new')

  await writeFile(localPath('note'), 'local edit')
  const downloadRequest = { source: remotePath('note'), destination: join(folder, 'local') }
  expect((await waitForEnd(await startTransfer('fromContainer', downloadRequest))).reason).toMatchObject({
    reason: 'AlreadyExists',
  })
  await expectCopied('fromContainer', downloadRequest, { overwrite: true })
  expect(await readFile(localPath('note'), 'utf8')).toBe('new')
})

it('merges a directory into an existing one', async () => {
  for (const [root, direction] of [
    [localPath('merged'), 'toContainer'],
    [remotePath('merged'), 'fromContainer'],
  ] as const) {
    const targetPath = direction === 'toContainer' ? remotePath : localPath
    await rm(targetPath('merged'), { recursive: true, force: true })
    await mkdir(join(root, 'a'), { recursive: true })
    await writeFile(join(root, 'a/new'), direction)
    await mkdir(targetPath('merged/a'), { recursive: true })
    await writeFile(targetPath('merged/a/new'), 'old')
    await writeFile(targetPath('merged/a/existing'), 'unchanged')
    const destination = join(folder, direction === 'toContainer' ? 'remote' : 'local')
    await expectCopied(direction, { source: root, destination }, { overwrite: true })
    expect(await readFile(targetPath('merged/a/new'), 'utf8')).toBe(direction)
    expect(await readFile(targetPath('merged/a/existing'), 'utf8')).toBe('unchanged')
  }
})

it('skips and reports pipes and links that escape the destination, and copies the rest', async () => {
  await mkdir(remotePath('special'))
  await symlink('/etc/passwd', remotePath('special/passwd'))
  await symlink('../../local', remotePath('special/up'))
  execFileSync('mkfifo', [remotePath('special/pipe')])
  await writeFile(remotePath('special/file'), 'fine')
  const transfer = await waitForEnd(
    await startTransfer('fromContainer', {
      source: remotePath('special'),
      destination: localPath('special'),
    }),
  )
  expect(transfer).toMatchObject({ phase: 'done', skippedCount: 3 })
  expect(transfer.skipped.map(({ path }) => path.replace('./', '')).sort()).toEqual(['passwd', 'pipe', 'up'])
  expect(readdirSync(localPath('special'))).toEqual(['file'])
})

/** Starts a transfer and waits until it is partway through. It stalls until `slow/hold` is removed. */
async function startStalledTransfer(direction: Transfer['direction']): Promise<string> {
  await writeFile(join(folder, 'slow/hold'), '')
  const source = direction === 'toContainer' ? localPath('large') : remotePath('large')
  const destination = direction === 'toContainer' ? remotePath('partial') : localPath('partial')
  await writeFile(source, '')
  await truncate(source, 80_000_000)
  const id = await startTransfer(direction, { source, destination }, { container: 'slow' })
  await waitFor(id, ({ bytes }) => bytes > (direction === 'toContainer' ? 300_000 : 2_000_000))
  return id
}

/** Whether the slow tar is still running. A zombie counts as exited. */
function isTarRunning(): boolean {
  const statusPath = `/proc/${readFileSync(join(folder, 'slow/pid'), 'utf8').trim()}/status`
  try {
    return !/^State:\s+Z/m.test(readFileSync(statusPath, 'utf8'))
  } catch (error) {
    // The process can end at any moment, even during the read.
    if (['ENOENT', 'ESRCH'].includes((error as NodeJS.ErrnoException).code ?? '')) return false
    throw error
  }
}

const expectCleanedUp = async (): Promise<void> => {
  const listLeftovers = () =>
    ['local', 'remote'].flatMap(item =>
      readdirSync(join(folder, item)).filter(name => /^partial|gatehouse/.test(name)),
    )
  await eventually(() => listLeftovers().length === 0)
  expect(listLeftovers()).toEqual([])
  // Unpause tar, because it notices the closed connection only when it reads or writes.
  await rm(join(folder, 'slow/hold'))
  await eventually(() => !isTarRunning())
  expect(isTarRunning()).toBe(false)
}

it.each(['fromContainer', 'toContainer'] as const)(
  '%s: canceling leaves no partial files on either side',
  async direction => {
    const id = await startStalledTransfer(direction)
    await gatehouse.client.call('transfers.cancel', { id })
    expect(await waitForEnd(id)).toMatchObject({ phase: 'cancelled', reason: { kind: 'cancelled' } })
    await expectCleanedUp()
  },
)

it('applies backpressure when the container stops reading', async () => {
  const id = await startStalledTransfer('toContainer')
  const samples: number[] = []
  await eventually(() => {
    samples.push(findTransfer(id)?.bytes ?? 0)
    // Wait until progress, which updates four times per second, is unchanged for a second.
    return samples.length > 20 && samples.at(-20) === samples.at(-1)
  })
  const bufferedBytes = samples.at(-1) ?? 0
  reportFigure('transfers.waiting', (bufferedBytes / 1e6).toFixed(1), 'MB', '< 40')
  await gatehouse.client.call('transfers.cancel', { id })
  await waitForEnd(id)
  await expectCleanedUp()
  expect(bufferedBytes).toBeLessThan(40_000_000)
})

const disconnectCount = 3

it.each(['fromContainer', 'toContainer'] as const)(
  '%s: a lost connection fails the transfer and leaves no partial files',
  async direction => {
    const countFiles = () => countOpenFiles(gatehouse.app.pid)
    const before = countFiles()
    for (let round = 0; round < disconnectCount; round++) {
      const id = await startStalledTransfer(direction)
      await proxy.cut()
      const transfer = await waitForEnd(id)
      expect(transfer).toMatchObject({ phase: 'failed', reason: { kind: 'unreachable' } })
      await expectCleanedUp()
    }
    // The baseline count may exclude the session's connections, so drop them again before recounting.
    let after = countFiles()
    await eventually(async () => {
      if (after < before + disconnectCount) return true
      await proxy.cut()
      after = countFiles()
      return false
    })
    const leaksPerTransfer = Math.max(0, Math.floor((after - before) / disconnectCount))
    reportFigure('transfers.leak', leaksPerTransfer, 'open files per transfer', '0')
    expect(leaksPerTransfer).toBe(0)
  },
)

it('without tar, copies single files and reports an error for directories', async () => {
  await writeFile(localPath('single'), Buffer.alloc(700_000, 'x'), { mode: 0o755 })
  const withoutTar = { container: 'no-tar' }
  await expectCopied(
    'toContainer',
    { source: localPath('single'), destination: remotePath('single uploaded') },
    withoutTar,
  )
  await expectCopied(
    'fromContainer',
    { source: remotePath('single uploaded'), destination: localPath('single downloaded') },
    withoutTar,
  )
  expect(await readFile(localPath('single downloaded'))).toEqual(await readFile(localPath('single')))
  for (const [direction, source] of [
    ['toContainer', localPath('tree')],
    ['fromContainer', remotePath('tree')],
  ] as const) {
    const request = {
      source,
      destination: direction === 'toContainer' ? remotePath('copy') : localPath('copy'),
    }
    const transfer = await waitForEnd(await startTransfer(direction, request, withoutTar))
    expect(transfer).toMatchObject({ phase: 'failed', reason: { reason: 'NoTar' } })
  }
  const listing = await gatehouse.client.call('transfers.folder', {
    ...containerRef('no-tar'),
    path: remotePath('tree'),
  })
  expect(listing.files.map(({ name }) => name).sort()).toEqual(readdirSync(localPath('tree')).sort())
})

it('never overwrites settings or kubeconfigs', async () => {
  for (const destination of ['~/config/gatehouse/settings.json', '~/.kube/config', proxy.kubeconfig]) {
    await mkdir(join(gatehouse.app.dataFolder, '.kube'), { recursive: true })
    const request = { source: remotePath('note'), destination }
    const transfer = await waitForEnd(await startTransfer('fromContainer', request, { overwrite: true }))
    expect(transfer).toMatchObject({ phase: 'failed', reason: { kind: 'invalid' } })
    expect(transfer.reason?.message).toContain('contains Gatehouse settings or a kubeconfig')
  }
})

it('cancels a transfer when its context is closed', async () => {
  const id = await startStalledTransfer('fromContainer')
  await gatehouse.client.call('contexts.close', { context })
  const transfer = await waitForEnd(id)
  expect(transfer).toMatchObject({ phase: 'cancelled' })
  expect(transfer.reason?.message).toContain('the context was closed')
  await expectCleanedUp()
  await gatehouse.openContext()
})

it('rejects transfers in the sample cluster and in read-only contexts', async () => {
  await gatehouse.client.call('contexts.open', { context: 'sample' })
  const sample = { ...containerRef(), context: 'sample', path: '/' }
  expect(await catchError(gatehouse.client.call('transfers.folder', sample))).toMatchObject({
    reason: 'NoCluster',
  })
  await gatehouse.client.call('settings.change', { protectedContexts: ['*'] })
  for (const rejected of await Promise.all([
    catchError(gatehouse.client.call('transfers.folder', { ...containerRef(), path: '/' })),
    catchError(
      startTransfer('fromContainer', { source: remotePath('note'), destination: localPath('read-only') }),
    ),
  ])) {
    expect(rejected).toMatchObject({ kind: 'invalid', reason: 'ProtectedContext' })
  }
})
