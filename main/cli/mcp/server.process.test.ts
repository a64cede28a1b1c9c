import { spawn } from 'node:child_process'
import { once } from 'node:events'
import { mkdirSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { createServer } from 'node:http'
import type { AddressInfo } from 'node:net'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { text } from 'node:stream/consumers'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { builtCli, isolatedEnv } from '#test/support/cli.ts'
import {
  connectMcp,
  expectSameAsCli,
  type McpClient,
  mcpObjects,
  secretDraft,
  suiteFiles,
  toolCases,
} from '#test/support/mcp.ts'
import { toManifest } from '#test/support/upgradeObjects.ts'
import { warmCli } from '#test/support/warmCli.ts'
import { toolCallVariable } from '../toolCall.ts'

const runCli = warmCli()
const home = mkdtempSync(join(tmpdir(), 'mcp-'))
let mcp: McpClient

function write(path: string, content: string): string {
  mkdirSync(dirname(join(home, path)), { recursive: true })
  writeFileSync(join(home, path), content)
  return join(home, path)
}

beforeAll(async () => {
  write('a.yaml', toManifest(...mcpObjects))
  write('b.yaml', toManifest(...mcpObjects.slice(0, 3)))
  mcp = await connectMcp(['--snapshot', 'a.yaml', '--snapshot', 'b.yaml', '--assume-complete'], home)
})
afterAll(async () => {
  await mcp.client.close()
  rmSync(home, { recursive: true, force: true })
})

async function connect(...args: string[]): Promise<McpClient> {
  const connection = await connectMcp(args, home)
  onTestFinished(() => connection.client.close())
  return connection
}

const cliWith = (flags: string) => (args: readonly string[], input: string) =>
  runCli([...args, ...flags.split(' '), '--assume-complete'], { home, cwd: home, input })

it('offers ten tools, all marked as read-only', async () => {
  const { tools } = await mcp.client.listTools()
  expect(tools.map(({ name }) => name).join(' ')).toBe(
    'problems why trace plan audit test findings who-can network check-upgrade drift',
  )
  for (const { annotations } of tools) expect(annotations).toMatchObject({ readOnlyHint: true })
})

/** Only on a snapshot are the two the same, because the command would send a dry run to a cluster. */
const planCase = {
  command: 'plan --delete secret/password -n mcp',
  args: { delete: ['secret/password'], namespace: 'mcp' },
  contains: '1 change',
}

it.each([...toolCases, planCase])('returns what $command prints', toolCase =>
  expectSameAsCli(mcp, toolCase, cliWith('--snapshot a.yaml')),
)

it('returns what drift prints, with the first context as the reference', () => {
  const toolCase = { command: 'drift', args: { contexts: ['b.yaml', 'a.yaml'] }, contains: '"extra"' }
  return expectSameAsCli(mcp, toolCase, cliWith('--snapshot b.yaml --snapshot a.yaml'))
})

it('returns what test prints', () => {
  for (const [path, content] of Object.entries(suiteFiles)) write(join('suite', path), content)
  const toolCase = { command: 'test .', args: { files: suiteFiles }, contains: '"passed": 1' }
  return expectSameAsCli(mcp, toolCase, args => runCli(args, { home, cwd: join(home, 'suite') }))
})

it.each([
  ['problems', { context: 'sample' }],
  ['problems', { kubeconfig: 'other' }],
  ['problems', { testWebhooks: true }],
  ['problems', { namespace: '--test-webhooks' }],
  ['findings', { readSecrets: true }],
  ['trace', { manifest: '{}', as: 'admin' }],
  ['trace', { manifest: '{}', kustomize: '.' }],
  ['who-can', { verb: '--kubeconfig=other', resource: 'pods' }],
  ['drift', { contexts: ['a.yaml', '/etc'] }],
  ['test', { files: { '../suite.yaml': '{}' } }],
  ['test', { files: { '/suite.yaml': '{}' } }],
])('rejects the arguments of %s %j', async (name, args) => {
  expect(await mcp.call(name, args)).toEqual({
    isError: true,
    texts: [expect.stringMatching(/Input validation error/)],
  })
})

it('does not add the current context to a drift of one source', async () => {
  const result = await mcp.call('drift', { contexts: ['a.yaml', 'a.yaml'] })
  expect(result).toEqual({ isError: true, texts: [expect.stringContaining('needs two clusters')] })
})

it('reads a manifest as text, never as a path', async () => {
  const result = await mcp.call('trace', { manifest: join(home, 'a.yaml') })
  expect(result).toEqual({
    isError: true,
    texts: [expect.stringMatching(/^Exit code 2.\nerror: standard input/)],
  })
})

it('does not let a suite read other files', async () => {
  const suite = (suiteFiles['gatehouse-test.yaml'] ?? '').replace(
    '"policies"',
    JSON.stringify(join(home, 'a.yaml')),
  )
  const { isError, texts } = await mcp.call('test', {
    files: {
      'suite.yaml': suite,
      'gatehouse-test.yaml': suite.replace(/"objects":\[.*?\]/, '"objects":[".."]'),
    },
  })
  expect(isError).toBe(true)
  expect(texts[1]?.match(/not one of the given files/g)).toHaveLength(2)
})

it('does not run a draft on Secrets, and reports the result as incomplete', async () => {
  const { texts } = await mcp.call('audit', { manifest: secretDraft })
  expect(JSON.parse(texts[0] ?? '')).toMatchObject({
    findings: [],
    gaps: [expect.stringContaining('Secrets were not read')],
  })
  expect(texts[1]).toMatch(/^Exit code 3 \(unknown or incomplete\)/)
})

it('blocks a dry run below the tools', async () => {
  const env = { [toolCallVariable]: '{"requestLimit": "reads"}' }
  const input = toManifest({
    apiVersion: 'v1',
    kind: 'ConfigMap',
    metadata: { name: 'new', namespace: 'shop' },
  })
  const { stderr } = await runCli(['diff', '-f', '-'], { home, env, input })
  expect(stderr).toContain('gatehouse mcp sends no writes or dry runs')
})

it('shortens an oversized result to valid JSON', async () => {
  const {
    isError,
    texts: [json = ''],
  } = await (await connect('--max-result-bytes', '10000')).call('findings')
  const { counts, omittedItems, findings } = JSON.parse(json)
  expect(isError).toBe(false)
  expect(Buffer.byteLength(json)).toBeLessThanOrEqual(10_000)
  expect(findings[0].severity).toBe('high')
  expect(findings.length + omittedItems['.findings']).toBe(counts.findings.total)
})

it('returns the verdict of every object in a large manifest', async () => {
  const labels = { app: 'web' }
  const template = { metadata: { labels }, spec: { containers: [{ name: 'web', image: 'web:latest' }] } }
  const deployments = Array.from({ length: 35 }, (_, index) => ({
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: { name: `web-${index}`, namespace: 'mcp' },
    spec: { selector: { matchLabels: labels }, template },
  }))
  const {
    isError,
    texts: [json = ''],
  } = await mcp.call('trace', { manifest: toManifest(...deployments) })
  expect(isError).toBe(false)
  expect(json).toMatch(/^{"version":1,"counts":{"traces":{"total":35,"allowed":35/)
  expect(JSON.parse(json).traces).toHaveLength(35)
})

it('rejects an oversized request, and serves the next one', async () => {
  await expect(mcp.call('trace', { manifest: '"id":0}\\'.repeat(1_400_000) })).rejects.toThrow(
    'limit of 10 MB',
  )
  expect((await mcp.call('test', { files: suiteFiles })).isError).toBe(false)
})

/** A kubeconfig whose contexts differ in the path of their server. */
function writeKubeconfig(server: string, current: string, user: object = {}): string {
  const names = ['staging', 'production']
  const config = {
    ...{ apiVersion: 'v1', kind: 'Config', 'current-context': current, users: [{ name: 'me', user }] },
    clusters: names.map(name => ({ name, cluster: { server: `${server}/${name}` } })),
    contexts: names.map(name => ({ name, context: { cluster: name, user: 'me' } })),
  }
  return write('kubeconfig', JSON.stringify(config))
}

/** An API server that never responds. */
async function startSilentServer() {
  const server = createServer()
  await once(server.listen(0, '127.0.0.1'), 'listening')
  onTestFinished(() => void server.close().closeAllConnections())
  return { server, address: `127.0.0.1:${(server.address() as AddressInfo).port}` }
}

it('stays on the context that was current at the start, and stops a canceled command', async () => {
  const { server, address } = await startSilentServer()
  const { client } = await connect('--kubeconfig', writeKubeconfig(`http://${address}`, 'staging'))
  writeKubeconfig(`http://${address}`, 'production')
  const controller = new AbortController()
  const call = client.callTool({ name: 'problems', arguments: {} }, { signal: controller.signal })
  const [request] = await once(server, 'request')
  expect(request.url).toMatch(/^\/staging\//)
  controller.abort()
  await Promise.all([expect(call).rejects.toThrow(), once(request.socket, 'close')])
  expect((await client.callTool({ name: 'test', arguments: { files: suiteFiles } })).isError).toBe(false)
})

it('does not return the output of an exec plugin', async () => {
  const { address } = await startSilentServer()
  const args = [write('plugin.cjs', "console.error('my-password'); process.exit(1)")]
  const exec = {
    apiVersion: 'client.authentication.k8s.io/v1',
    interactiveMode: 'Never',
    command: process.execPath,
    args,
  }
  const { call } = await connect('--kubeconfig', writeKubeconfig(`https://${address}`, 'staging', { exec }))
  const { isError, texts } = await call('problems')
  expect([isError, texts]).toEqual([true, [expect.stringMatching(/plugin/)]])
  expect(texts[0]).not.toContain('my-password')
})

it('prints only protocol messages, and exits during a call when standard input closes', async () => {
  const { server, address } = await startSilentServer()
  const args = [builtCli, 'mcp', '--kubeconfig', writeKubeconfig(`http://${address}`, 'staging')]
  const child = spawn(process.execPath, args, { env: isolatedEnv(home) })
  const send = (message: object) => child.stdin.write(`${JSON.stringify({ jsonrpc: '2.0', ...message })}\n`)
  const clientInfo = { name: 'test', version: '0' }
  send({
    id: 1,
    method: 'initialize',
    params: { protocolVersion: '2025-06-18', capabilities: {}, clientInfo },
  })
  send({ id: 2, method: 'tools/call', params: { name: 'problems', arguments: {} } })
  await once(server, 'request')
  child.stdin.end()
  const [stdout, [code]] = await Promise.all([text(child.stdout), once(child, 'close')])
  expect([code, JSON.parse(stdout).id]).toEqual([0, 1])
})

it('does not load the SDK for other commands', () => {
  const loaded = new Set([builtCli])
  for (const file of loaded) {
    const code = readFileSync(file, 'utf8')
    expect(code.includes('notifications/tools/list_changed'), file).toBe(false)
    for (const [, name = ''] of code.matchAll(/(?:from|import)\s*"\.\/(chunk-\w+\.js)"/g))
      loaded.add(join(dirname(builtCli), name))
  }
  expect(loaded.size).toBeGreaterThan(5)
})
