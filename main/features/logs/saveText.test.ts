import { mkdir, mkdtemp, open, readdir, readFile, rm, stat, writeFile } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import path from 'node:path'
import { afterEach, beforeEach, expect, it, vi } from 'vitest'
import { TimeSlicer } from '#main/cluster/watch/index.ts'
import { isAppError, isCanceled } from '#shared/errors/index.ts'
import { exportLog } from './exportLog.ts'
import { LineStore } from './lineStore.ts'
import { saveText } from './saveText.ts'
import type { LogSession } from './session.ts'

let folder: string
beforeEach(async () => {
  folder = await mkdtemp(path.join(tmpdir(), 'gatehouse-logs-'))
})
afterEach(() => rm(folder, { recursive: true, force: true }))

const save = (requestedPath: string | null, parts: AsyncIterable<string>) =>
  saveText({ requestedPath, name: 'x', home: folder }, parts)

async function* chunks(...parts: readonly string[]): AsyncGenerator<string> {
  yield* parts
}

it('writes a file with mode 0600 and leaves no temp file', async () => {
  const saved = await save(path.join(folder, 'new', 'a.log'), chunks('ä\n', 'b\n'))
  expect(saved).toEqual({ path: path.join(folder, 'new', 'a.log'), bytes: 5 })
  expect(await readFile(saved.path, 'utf8')).toBe('ä\nb\n')
  if (process.platform !== 'win32') expect((await stat(saved.path)).mode & 0o777).toBe(0o600)
  expect(await readdir(path.join(folder, 'new'))).toEqual(['a.log'])
})

it('never overwrites an existing file', async () => {
  const file = path.join(folder, 'a.log')
  await writeFile(file, 'existing content')
  await expect(save(file, chunks('new content'))).rejects.toThrow('already exists')
  expect(await readFile(file, 'utf8')).toBe('existing content')
  // This includes a file created during the write.
  const racedFile = path.join(folder, 'b.log')
  const racingChunks = async function* (): AsyncGenerator<string> {
    yield 'new content'
    await writeFile(racedFile, 'existing content')
  }
  await expect(save(racedFile, racingChunks())).rejects.toThrow('already exists')
  expect(await readFile(racedFile, 'utf8')).toBe('existing content')
  expect((await readdir(folder)).sort()).toEqual(['a.log', 'b.log'])
})

it('cleans up after a failure', async () => {
  const failingChunks = async function* (): AsyncGenerator<string> {
    yield 'first chunk'
    throw new Error('read failed')
  }
  await expect(save(path.join(folder, 'a.log'), failingChunks())).rejects.toThrow(
    'Cannot save the log: read failed',
  )
  expect(await readdir(folder)).toEqual([])
})

it('handles partial writes', async () => {
  const fileHandle = await open(path.join(folder, 'probe'), 'w')
  const handlePrototype = Object.getPrototypeOf(fileHandle) as typeof fileHandle
  await fileHandle.close()
  const { write } = handlePrototype
  const writeSpy = vi.spyOn(handlePrototype, 'write').mockImplementation(function (
    this: typeof fileHandle,
    bytes: Buffer,
  ) {
    return Reflect.apply(write, this, [bytes, 0, Math.ceil(bytes.length / 2)])
  } as never)
  const text = 'ä'.repeat(1000)
  const saved = await save(path.join(folder, 'a.log'), chunks(text, text))
  writeSpy.mockRestore()
  expect(await readFile(saved.path, 'utf8')).toBe(text + text)
  expect(saved.bytes).toBe(4000)
})

it('cleans up after cancellation', async () => {
  const store = new LineStore()
  for (let line = 0; line < 1000; line++) store.addLine(0, Buffer.from(`line ${line}`), 0)
  const controller = new AbortController()
  const counter = { lines: 0 }
  const slicer = new TimeSlicer()
  // Abort partway through the write.
  slicer.shouldYield = () => {
    if (counter.lines === 100) controller.abort()
    return false
  }
  const context = { slicer, signal: controller.signal, counter }
  const input = { isFiltered: false, hasTimes: true, hasSources: false }
  const saved = save(path.join(folder, 'a.log'), exportLog({ store } as LogSession, input, context))
  await expect(saved).rejects.toSatisfy(isCanceled)
  expect(counter.lines).toBe(100)
  expect(await readdir(folder)).toEqual([])
})

it.each(['relative.log', '', '/', '/tmp/', '/tmp/.profile', '/tmp/a\0b.log', '~/.profile', '~other/a.log'])(
  'rejects the path %j',
  async input => {
    const failure = await save(input, chunks('a')).catch((error: unknown) => error)
    expect(isAppError(failure) && failure.body.kind).toBe('invalid')
    expect(await readdir(folder)).toEqual([])
  },
)

it('appends .log to other extensions', async () => {
  await mkdir(path.join(folder, 'bin'))
  const { path: file } = await save(path.join(folder, 'bin', 'tool.sh'), chunks('a'))
  expect(path.basename(file)).toBe('tool.sh.log')
})

it('expands ~ and defaults to the Downloads folder', async () => {
  await mkdir(path.join(folder, 'Downloads'))
  expect((await save('~/a.txt', chunks('a'))).path).toBe(path.join(folder, 'a.txt'))
  vi.stubEnv('XDG_CONFIG_HOME', path.join(folder, 'none'))
  expect((await save(null, chunks('a'))).path).toBe(path.join(folder, 'Downloads', 'x.log'))
  expect((await save(null, chunks('b'))).path).toBe(path.join(folder, 'Downloads', 'x-2.log'))
  vi.unstubAllEnvs()
})
