/** Plants marked Secret values in the sample cluster, and searches every output for them. */

import { mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { beforeAll, expect, it, onTestFinished } from 'vitest'
import { createProgram } from '#main/cli/program.ts'
import { waitUntilReady } from '#main/cli/ready.ts'
import { startSample } from '#main/offline/snapshot/start.ts'
import { maskSecrets } from '#main/platform/secrets/index.ts'
import { contract } from '#shared/ipc/contract.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { connectMcp } from '#test/support/mcp.ts'
import { startProxy } from '#test/support/partialData/faults.ts'
import { streamProbes } from '#test/support/partialData/streams.ts'
import { exemptCommands, exemptOutputs } from '#test/support/secretLeaks/exemptions.ts'
import {
  changedManifest,
  createKyvernoPolicy,
  createSecret,
  findLeaks,
  mark,
  plantedObjects,
  quoteInError,
} from '#test/support/secretLeaks/planted.ts'
import { Recorder } from '#test/support/secretLeaks/recorder.ts'
import { type Setup, scenarios } from '#test/support/secretLeaks/scenarios.ts'
import { toManifest } from '#test/support/upgradeObjects.ts'
import { warmCli } from '#test/support/warmCli.ts'
import { createEngine } from './engine.ts'

const runCli = warmCli()
const root = mkdtempSync(join(tmpdir(), 'secret-search-'))
const home = join(root, 'home')
const kubeconfig = join(root, 'kubeconfig')
const manifest = join(root, 'changed.yaml')
const error = `ValidatingAdmissionPolicy 'planted' with binding 'planted' denied request: ${quoteInError('pasted')}`
const suiteFiles = {
  'policy.yaml': toManifest(...plantedObjects.slice(-2)),
  'gatehouse-test.yaml': toManifest({
    apiVersion: 'gatehouse/v1',
    kind: 'PolicyTest',
    objects: ['policy.yaml'],
    tests: [{ name: 'planted', object: createSecret('suite'), expect: { verdict: 'allowed' } }],
  }),
}
const timeout = 240_000
let setup: Setup

const commandArgs: Readonly<Record<string, string>> = {
  contexts: '',
  problems: '',
  'check-upgrade': '--to 1.37',
  drift: '--snapshot changed.yaml --assume-complete',
  timeline: '',
  report: '--context live --snapshot changed.yaml --assume-complete',
  health: '-A',
  tree: 'kustomization/planted -n shop',
  search: 'planted',
  why: '',
  'who-can': 'get secrets planted -n shop',
  network: '-n shop',
  plan: '-f changed.yaml --force-conflicts --delete secret/planted -n shop',
  diff: '-f changed.yaml --force-conflicts',
  apply: '-f changed.yaml --force-conflicts --dry-run=server',
  trace: '-f changed.yaml --operation update --all --dry-run=server',
  audit: '-n shop',
  findings: '--read-secrets',
  test: 'gatehouse-test.yaml',
  explain: 'secret.data',
}

const toolArgs: Readonly<Record<string, object>> = {
  why: { text: error },
  trace: { manifest: changedManifest },
  plan: { manifest: changedManifest },
  test: { files: suiteFiles },
  'who-can': { verb: 'get', resource: 'secrets' },
  'check-upgrade': { to: '1.37' },
}

async function plant(server: string, object: KubeObject): Promise<void> {
  const { apiVersion, kind, metadata, status } = object
  const plural = `${kind.toLowerCase().replace(/y$/, 'ie')}s`
  const scope = metadata.namespace ? `/namespaces/${metadata.namespace}` : ''
  const url = `${server}/${apiVersion === 'v1' ? 'api' : 'apis'}/${apiVersion}${scope}/${plural}`
  const send = async (path: string, method: string, type: string): Promise<void> => {
    const response = await fetch(path, {
      method,
      headers: { 'content-type': type },
      body: JSON.stringify(object),
    })
    expect(response.ok, await response.text()).toBe(true)
  }
  await send(url, 'POST', 'application/json')
  if (status) await send(`${url}/${metadata.name}/status`, 'PATCH', 'application/merge-patch+json')
}

beforeAll(async () => {
  const sample = await startSample({ isStatic: true })
  const proxy = await startProxy(sample.socketPath)
  for (const object of plantedObjects) await plant(proxy.url, object as KubeObject)
  const config = {
    'current-context': 'live',
    clusters: [{ name: 'live', cluster: { server: proxy.url } }],
    contexts: [{ name: 'live', context: { cluster: 'live' } }],
  }
  const files = { ...suiteFiles, kubeconfig: JSON.stringify(config), 'changed.yaml': changedManifest }
  for (const [name, text] of Object.entries(files)) writeFileSync(join(root, name), text)
  mkdirSync(home)
  const engine = await createEngine({ host: 'serve', version: '0', env: { HOME: home }, kubeconfig })
  const context = `${kubeconfig}#live`
  const reference = await engine.snapshots.add([manifest], { persist: false })
  engine.snapshots.setComplete(reference, true, { persist: false })
  for (const id of [context, reference]) await waitUntilReady(await engine.contexts.open(id))
  setup = { app: new Recorder(engine), context, reference, manifest, folder: home }
  return async () => {
    await engine.close()
    proxy.close()
    await sample.stop()
    rmSync(root, { recursive: true, force: true })
  }
}, timeout)

const run = (command: string) =>
  runCli(command.split(' ').filter(Boolean), {
    home,
    cwd: root,
    env: { KUBECONFIG: kubeconfig },
    input: error,
  })

it(
  'finds a value at every base64 offset, and in the output of get',
  async () => {
    for (const prefix of ['', 'a', 'ab']) expect(findLeaks(btoa(prefix + mark('')))).toHaveLength(1)
    for (const kind of ['secret', 'event', 'kustomization', 'clusterpolicy', 'policyreport'])
      expect(findLeaks((await run(`get ${kind} planted -n shop -o json`)).stdout), kind).not.toEqual([])
  },
  timeout,
)

it.each(
  createProgram()
    .commands.filter(command => !(command.name() in exemptCommands))
    .map(command => [command.name(), command] as const),
)(
  'the command %s prints no value in any format',
  async (name, { options }) => {
    expect(commandArgs, 'Add arguments for the command, or exempt it').toHaveProperty(name)
    const formats = options.find(({ long }) => long === '--output')?.argChoices ?? ['']
    for (const format of formats) {
      const { stdout, stderr } = await run(`${name} ${commandArgs[name]} ${format && `-o ${format}`}`)
      expect(stdout, stderr).not.toBe('')
      expect.soft(findLeaks(stdout + stderr), format).toEqual([])
    }
  },
  timeout,
)

it(
  'no MCP tool returns a value',
  async () => {
    const { client, call } = await connectMcp(
      ['--kubeconfig', kubeconfig, '--context', 'live', '--snapshot', manifest, '--assume-complete'],
      home,
    )
    onTestFinished(() => client.close())
    for (const { name } of (await client.listTools()).tools) {
      const { isError, texts } = await call(name, toolArgs[name])
      expect.soft(isError, `${name}: ${texts.at(-1)}`).toBe(false)
      expect.soft(findLeaks(texts.join()), name).toEqual([])
    }
  },
  timeout,
)

it(
  'no call or stream returns a value, unless it is exempt',
  async () => {
    const { engine, outputs } = setup.app
    for (const probe of streamProbes)
      await probe.run({ ...setup, engine, eventSubject: { namespace: 'shop', uid: 'planted' } })
    for (const scenario of scenarios)
      await expect.soft(scenario(setup), scenario.name).resolves.toBeUndefined()
    expect
      .soft([...outputs].flatMap(([name, text]) => findLeaks(text).map(leak => `${name}: ${leak}`)))
      .toEqual([])
    for (const name of ['graph.problems', 'events.groups', 'events.object'])
      expect(outputs.get(name), name).toContain('bad port')
    expect([...outputs.keys(), ...Object.values(exemptOutputs).flat()].sort()).toEqual(
      Object.keys(contract).sort(),
    )
  },
  timeout,
)

it('no export, log or stored file contains a value', () => {
  const files = readdirSync(home, { recursive: true, withFileTypes: true }).filter(entry => entry.isFile())
  expect(files.map(({ name }) => name)).toContain('gatehouse.log')
  for (const { parentPath, name } of files) {
    const bytes = readFileSync(join(parentPath, name))
    expect.soft(findLeaks(String(name.endsWith('.gz') ? gunzipSync(bytes) : bytes)), name).toEqual([])
  }
})

it('does not apply a policy whose values are masked', async () => {
  const input = JSON.stringify(maskSecrets(createKyvernoPolicy('copied')))
  const { stdout, stderr, code } = await runCli(['apply', '-f', '-', '--yes', '--kubeconfig', kubeconfig], {
    home,
    input,
  })
  expect(stdout + stderr).toContain('contains masked Secret values')
  expect(code).not.toBe(0)
})
