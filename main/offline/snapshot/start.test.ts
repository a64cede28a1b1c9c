import { execFile, spawn } from 'node:child_process'
import { existsSync, statSync } from 'node:fs'
import { cp, mkdtemp, readdir, rm, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { createInterface } from 'node:readline'
import { fileURLToPath } from 'node:url'
import { promisify } from 'node:util'
import { build } from 'esbuild'
import { afterEach, beforeEach, expect, it } from 'vitest'
import { startBench } from '#test/bench/changingCluster.ts'
import { getJson, openWatch, sendRequest } from '#test/support/simulator/client.ts'
import { startSample } from './start.ts'

const testFolder = dirname(fileURLToPath(import.meta.url))
/** Windows uses named pipes, which have no folder. */
const hasSocketFolder = process.platform !== 'win32'
let folder: string

beforeEach(async () => {
  folder = await mkdtemp(join(tmpdir(), 'gh-'))
})
afterEach(() => rm(folder, { recursive: true }))

it('serves the sample cluster on a socket in a private folder, and removes the folder on stop', async () => {
  const sample = await startSample({ folder })
  const socketFolder = dirname(sample.socketPath)
  if (hasSocketFolder) expect(statSync(socketFolder).mode & 0o777).toBe(0o700)
  expect(await getJson(sample.socketPath, '/version')).toMatchObject({
    gitVersion: expect.stringMatching(/-sample$/),
  })
  const configMapPath = '/api/v1/namespaces/shop/configmaps/feature-flags'
  const deleted = await sendRequest(sample.socketPath, configMapPath, { method: 'DELETE' })
  expect(JSON.parse(deleted.text)).toMatchObject({ status: 'Success' })
  expect((await sendRequest(sample.socketPath, configMapPath)).status).toBe(404)
  const watch = openWatch(sample.socketPath, '/api/v1/pods?watch=1')
  await watch.waitForLines(20)
  await Promise.all([sample.stop(), sample.stop()])
  await watch.ended
  if (hasSocketFolder) expect(existsSync(socketFolder)).toBe(false)
  expect(await readdir(folder)).toEqual([])
})

it('keeps the resourceVersion constant in static mode', async () => {
  const sample = await startSample({ folder, isStatic: true })
  const getResourceVersion = async () =>
    (
      await getJson<{ readonly metadata: { readonly resourceVersion: string } }>(
        sample.socketPath,
        '/api/v1/pods?limit=1',
      )
    ).metadata.resourceVersion
  const before = await getResourceVersion()
  await new Promise(resolve => setTimeout(resolve, 300))
  expect(await getResourceVersion()).toBe(before)
  await sample.stop()
})

it('falls back to the temp directory if the socket path is too long', async () => {
  const longPath = join(folder, 'x'.repeat(100))
  const sample = await startSample({ folder: longPath, isStatic: true })
  expect(sample.socketPath.startsWith(longPath)).toBe(false)
  expect((await sendRequest(sample.socketPath, '/healthz')).text).toBe('ok')
  await sample.stop()
})

it('cleans up if the worker fails to start', async () => {
  await expect(startSample({ folder, workerUrl: new URL('file:///missing/worker.js') })).rejects.toThrow()
  expect(await readdir(folder)).toEqual([])
})

it('finds its worker and schemas when bundled', async () => {
  await writeFile(join(folder, 'package.json'), '{"type":"module"}')
  const entry = join(folder, 'entry.ts')
  await writeFile(
    entry,
    `import { startSample } from ${JSON.stringify(join(testFolder, 'start.ts'))}
     const sample = await startSample({ folder: ${JSON.stringify(folder)}, isStatic: true })
     console.log(sample.socketPath)
     if (process.argv[2] === 'stop') await sample.stop()`,
  )
  await build({
    bundle: true,
    platform: 'node',
    format: 'esm',
    splitting: true,
    entryPoints: { entry, 'snapshot-worker': join(testFolder, 'worker.ts') },
    outdir: join(folder, 'out'),
    logLevel: 'error',
    // Matches the production build. Some CommonJS packages require() Node built-ins.
    banner: {
      js: "import { createRequire } from 'node:module'; const require = createRequire(import.meta.url);",
    },
  })
  await cp(join(testFolder, '../simulator/schemas'), join(folder, 'out/schemas'), { recursive: true })
  for (const exitMode of ['stop', 'exit without stopping']) {
    const { stdout } = await promisify(execFile)(process.execPath, [join(folder, 'out/entry.js'), exitMode])
    expect(stdout.trim()).toMatch(hasSocketFolder ? /api\.sock$/ : /\\pipe\\gatehouse-/)
    if (hasSocketFolder) expect(existsSync(dirname(stdout.trim())), exitMode).toBe(false)
  }
})

it('the benchmark server changes Pods and exits when stdin closes', async () => {
  const child = spawn(
    process.execPath,
    [join(testFolder, '../../../test/bench/changingCluster.ts'), '--pods', '200', '--churn', '500'],
    {
      stdio: ['pipe', 'pipe', 'inherit'],
    },
  )
  const exited = new Promise(resolve => child.once('exit', resolve))
  const line = await new Promise<string>(resolve =>
    createInterface({ input: child.stdout }).once('line', resolve),
  )
  const { socketPath, pods } = JSON.parse(line) as { readonly socketPath: string; readonly pods: number }
  expect(pods).toBe(200)
  const watch = openWatch(
    socketPath,
    '/api/v1/pods?watch=1&sendInitialEvents=true&resourceVersionMatch=NotOlderThan&allowWatchBookmarks=true',
  )
  const lines = await watch.waitForLines(400)
  expect(lines.filter(({ type }) => type === 'MODIFIED').length).toBeGreaterThan(100)
  child.stdin.end()
  await exited
  if (hasSocketFolder) expect(existsSync(dirname(socketPath))).toBe(false)
})

it('the benchmark server expires old watches after compaction', async () => {
  const bench = await startBench({ pods: 20, changesPerSecond: 2000, folder })
  const { metadata } = await getJson<{ readonly metadata: { readonly resourceVersion: string } }>(
    bench.socketPath,
    '/api/v1/pods?limit=1',
  )
  while (bench.changes() < 10) await new Promise(resolve => setTimeout(resolve, 5))
  bench.compact()
  const watch = openWatch(
    bench.socketPath,
    `/api/v1/pods?watch=1&resourceVersion=${metadata.resourceVersion}`,
  )
  await watch.ended
  expect(watch.lines.map(({ type }) => type)).toEqual(['ERROR'])
  await bench.stop()
  expect(await readdir(folder)).toEqual([])
})
