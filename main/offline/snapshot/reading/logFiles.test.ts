import { expect, it } from 'vitest'
import { createTgz, setUpTempFolder } from '#test/support/snapshotReader.ts'
import { LogFiles, parseLogPath } from './logFiles.ts'
import { createSnapshotPodLogs } from './snapshotLogs.ts'

const folder = setUpTempFolder()

it.each([
  [
    '/x/namespaces/shop/pods/web/app/app/logs/current.log',
    { namespace: 'shop', pod: 'web', container: 'app', isPrevious: false },
  ],
  [
    'm/namespaces/shop/pods/web/app/app/logs/previous.log',
    { namespace: 'shop', pod: 'web', container: 'app', isPrevious: true },
  ],
  [
    'namespaces\\shop\\pods\\web\\app\\app\\logs\\previous.insecure.log',
    { namespace: 'shop', pod: 'web', container: 'app', isPrevious: true },
  ],
  ['/x/shop/web-0/logs.txt', { namespace: 'shop', pod: 'web-0', container: '', isPrevious: false }],
  ['/x/audit_logs/kube-apiserver/audit.log', null],
  ['/x/namespaces/shop/pods/web/../app/logs/current.log', null],
  ['logs.txt', null],
])('parses the log path %s', (path, expected) => expect(parseLogPath(path)).toEqual(expected))

const createLogRequest = (container: string, overrides = {}) => ({
  pod: { apiVersion: 'v1', kind: 'Pod', metadata: { name: 'web', namespace: 'shop' } },
  container,
  isPrevious: false,
  tailLines: null,
  since: null,
  timestamps: true,
  follow: false,
  signal: new AbortController().signal,
  ...overrides,
})

async function readLog(files: LogFiles, container: string, overrides = {}): Promise<string> {
  let output = ''
  for await (const chunk of createSnapshotPodLogs(files).read(createLogRequest(container, overrides)))
    output += Buffer.from(chunk).toString()
  return output
}

it('serves archived logs and keeps only the last lines of a long one', async () => {
  const line = (index: number): string =>
    `2026-01-02T03:04:05.${String(index).padStart(6, '0')}Z ${'x'.repeat(60)}\n`
  const longLog = Array.from({ length: 30_000 }, (_, index) => line(index)).join('')
  const archive = await createTgz({
    'm/namespaces/shop/pods/web/app/app/logs/current.log': 'one\ntwo',
    'm/namespaces/shop/pods/web/long/long/logs/current.log': longLog,
    'm/pods.json': JSON.stringify({
      apiVersion: 'v1',
      kind: 'Pod',
      metadata: { name: 'web', namespace: 'shop' },
    }),
  })
  const { logs, notes } = await folder.read([await folder.write('m.tgz', archive)])
  expect(notes).toContain('2 container logs can be viewed from their Pods.')
  expect(notes).toContain(
    'Only the last 1 MB of 1 archived log was loaded. Extract the archive to see the full logs.',
  )
  expect(await readLog(logs, 'app')).toBe('one\ntwo\n')
  const tail = await readLog(logs, 'long')
  expect(tail.length).toBeLessThanOrEqual(1024 * 1024)
  expect(tail).toMatch(/^2026-01-02T/)
  expect(tail.endsWith(line(29_999))).toBe(true)
})

it('supports tailLines, since and stripping timestamps', async () => {
  const files = new LogFiles()
  const lines = Array.from(
    { length: 20_000 },
    (_, index) => `2026-01-02T03:${String(Math.floor(index / 600)).padStart(2, '0')}:00Z line ${index}\n`,
  )
  files.addFromDisk(await folder.write('namespaces/shop/pods/web/app/app/logs/current.log', lines.join('')))
  expect(await readLog(files, 'app', { tailLines: 2 })).toBe(lines.slice(-2).join(''))
  expect(await readLog(files, 'app', { tailLines: 12_345 })).toBe(lines.slice(-12_345).join(''))
  expect(await readLog(files, 'app', { tailLines: 0 })).toBe('')
  expect(await readLog(files, 'app', { tailLines: 1, timestamps: false })).toBe('line 19999\n')
  const recentLog = await readLog(files, 'app', {
    since: Date.parse('2026-01-02T03:33:00Z'),
    timestamps: false,
  })
  expect(recentLog.split('\n')[0]).toBe('line 19800')
  await expect(readLog(files, 'missing')).rejects.toThrow(
    'The snapshot has no log for container missing in Pod web.',
  )
})
