/** Compares the MCP tools with the CLI, and checks in the audit log what they send. */
import { readFile, writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it, onTestFinished, vi } from 'vitest'
import {
  connectMcp,
  expectSameAsCli,
  type McpClient,
  mcpObjects,
  secretDraft,
  toolCases,
} from '../support/mcp.ts'
import { toManifest } from '../support/upgradeObjects.ts'
import { warmCli } from '../support/warmCli.ts'
import { reportFigure } from './figures.ts'
import { sharedCluster } from './sharedCluster.ts'

interface AuditEvent {
  readonly verb: string
  readonly requestURI: string
  readonly userAgent?: string
  readonly impersonatedUser?: { readonly username: string }
}

const runCli = warmCli()
let mcp: McpClient
let source: readonly string[]
let snapshot: string
let eventsBefore: number

async function readEvents(): Promise<readonly AuditEvent[]> {
  const lines = (await readFile(sharedCluster().auditLog ?? '', 'utf8')).split('\n').slice(0, -1)
  return lines.filter(line => line.includes('"userAgent":"gatehouse (')).map(line => JSON.parse(line))
}

beforeAll(async () => {
  const cluster = sharedCluster()
  // A custom resource has to wait for its CRD.
  for (const object of mcpObjects)
    await vi.waitFor(() => cluster.apply(toManifest(object)), { timeout: 60_000 })
  source = ['--kubeconfig', cluster.kubeconfig]
  snapshot = join(cluster.dir, 'mcp.yaml')
  await writeFile(snapshot, toManifest(...mcpObjects.slice(0, 3)))
  const context = (await cluster.kubectl(['config', 'current-context'])).stdout.trim()
  mcp = await connectMcp([...source, '--context', context, '--snapshot', snapshot], cluster.dir)
  eventsBefore = (await readEvents()).length
})

afterAll(() => mcp.client.close())

const cliWith =
  (...flags: string[]) =>
  (args: readonly string[], input: string) =>
    runCli([...args, ...source, ...flags], { home: sharedCluster().dir, input })

it.each(toolCases)('returns what $command prints', toolCase => expectSameAsCli(mcp, toolCase, cliWith()))

it('plans a deletion and a manifest without a dry run', async () => {
  const manifest = toManifest({ apiVersion: 'v1', kind: 'ServiceAccount', metadata: { name: 'planned' } })
  for (const change of [{ delete: ['secret/password'] }, { manifest }]) {
    const { texts } = await mcp.call('plan', { ...change, namespace: 'mcp' })
    expect(JSON.parse(texts[0] ?? '')).toMatchObject({
      summary: expect.stringContaining('1 change'),
      rejections: [],
    })
  }
})

it('returns what drift prints', () =>
  expectSameAsCli(mcp, { command: 'drift', args: {}, contains: '"items"' }, cliWith('--snapshot', snapshot)))

it('does not read Secrets for a manifest', async () => {
  const start = (await readEvents()).length
  const update = toManifest({
    apiVersion: 'v1',
    kind: 'Secret',
    metadata: { name: 'password', namespace: 'mcp' },
  })
  for (const result of [
    await mcp.call('audit', { manifest: secretDraft }),
    await mcp.call('trace', { manifest: update, operation: 'update' }),
  ]) {
    expect(result.texts.at(-1)).toMatch(/^Exit code 3/)
    expect(result.texts.join()).toContain('Secrets were not read')
  }
  const reads = (await readEvents()).slice(start).filter(({ verb }) => verb !== 'watch')
  expect(reads.filter(({ requestURI }) => requestURI.includes('/secrets'))).toEqual([])
})

it('sent only reads and reviews', async () => {
  const events = (await readEvents()).slice(eventsBefore)
  const isRead = ({ verb, requestURI }: AuditEvent) =>
    ['get', 'list', 'watch'].includes(verb) && !/\/(proxy|portforward|exec)\b/.test(requestURI)
  const isReview = ({ requestURI }: AuditEvent) =>
    /^\/apis\/auth\w+\.k8s\.io\/v1\/\w*subject\w*reviews$/.test(requestURI)
  expect(events.filter(event => !isRead(event) && !isReview(event))).toEqual([])
  expect(events.length).toBeGreaterThan(200)
  reportFigure('mcp-reads-and-reviews', events.length, 'events', 'be all events')
})

it('applies --as to the requests of trace', async () => {
  const start = (await readEvents()).length
  const limited = await connectMcp([...source, '--as', 'mcp-viewer'], sharedCluster().dir)
  onTestFinished(() => limited.client.close())
  await limited.call('trace', { manifest: toManifest(mcpObjects[1] ?? {}) })
  const events = (await readEvents()).slice(start).filter(({ verb }) => verb !== 'watch')
  expect(new Set(events.map(event => event.impersonatedUser?.username))).toEqual(new Set(['mcp-viewer']))
})
