/** Runs suggested commands in a real shell, and reads the errors of real failed Helm upgrades. */

import { execFile } from 'node:child_process'
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { promisify } from 'node:util'
import { afterAll, beforeAll, expect, it, onTestFinished } from 'vitest'
import { formatClusterCommand } from '#shared/commands/index.ts'
import { isolatedEnv, runCli } from '../support/cli.ts'
import { runHelm } from '../support/realistic/index.ts'
import { findLeaks, mark, quoteInError } from '../support/secretLeaks/planted.ts'
import { boundPolicy, createRule, toManifest } from '../support/upgradeObjects.ts'
import { startGatehouse } from './runningApp.ts'
import { sharedCluster } from './sharedCluster.ts'

const cases = join(import.meta.dirname, '../cases/robustness')
const home = mkdtempSync(join(tmpdir(), "it's $HOME-"))
const namespace = 'suggestions'
const name = '-staging; exit 1'
const whole = join(home, 'whole')
const contextOnly = join(home, 'context-only')

/** The shell's own kubeconfig has a current context of the same name, which leads nowhere. */
async function runInShell(command: string): Promise<string> {
  const env = { ...isolatedEnv(home), KUBECONFIG: join(home, 'other') }
  return (await promisify(execFile)('bash', ['-c', command], { env })).stdout
}

async function readProblems(...flags: readonly string[]): Promise<string> {
  return (await runCli(['problems', '-n', namespace, '-o', 'json', ...flags], { home })).stdout
}

beforeAll(async () => {
  const cluster = sharedCluster()
  await cluster.kubectl(['create', 'namespace', namespace])
  const config = JSON.parse((await cluster.kubectl(['config', 'view', '--flatten', '-o', 'json'])).stdout)
  const contexts = [{ ...config.contexts[0], name }]
  const clusters = [
    { ...config.clusters[0], cluster: { server: `${config.clusters[0].cluster.server}/other` } },
  ]
  writeFileSync(whole, JSON.stringify({ ...config, contexts }))
  writeFileSync(contextOnly, JSON.stringify({ contexts }))
  writeFileSync(
    join(home, 'other'),
    JSON.stringify({ ...config, clusters, contexts, 'current-context': name }),
  )
})
afterAll(async () => {
  await sharedCluster().kubectl(['delete', 'secrets', '--all', '-n', namespace])
  await sharedCluster().kubectl([
    'delete',
    'validatingadmissionpolicies,validatingadmissionpolicybindings',
    namespace,
  ])
  rmSync(home, { recursive: true, force: true })
})

it.each([
  ['one file', ['--kubeconfig', whole, '--context', name]],
  ['two files', ['--kubeconfig', `${whole}:${contextOnly}`, '--context', `${contextOnly}#${name}`]],
])('suggests an uninstall that reaches a context from %s', async (_title, flags) => {
  const release = readFileSync(join(cases, 'pending-release.yaml'), 'utf8')
  await sharedCluster().apply(release.replace('namespace: shop', `namespace: ${namespace}`))
  const { problems } = JSON.parse(await readProblems(...flags))
  // Earlier suites can leave problems that affect every namespace.
  const { remedy } = problems.find(({ code }: { code: string }) => code === 'releasePending')
  expect(await runInShell(remedy.split('run: ')[1])).toContain('release "web" uninstalled')
})

it.each(['view pods; echo INJECTED', '--all-namespaces', "it's $(id)\n`id`"])(
  'writes a kubectl command that gets the role %j',
  async role => {
    const cluster = sharedCluster()
    await cluster.apply(
      toManifest({
        apiVersion: 'rbac.authorization.k8s.io/v1',
        kind: 'Role',
        metadata: { name: role, namespace },
      }),
    )
    const args = ['get', { positional: 'roles' }, { positional: role }, '-n', namespace, '-o', 'json']
    const command = formatClusterCommand('kubectl', args, {
      shell: 'posix',
      origin: 'kubeconfig',
      name,
      kubeconfigs: [whole],
    })
    const words = await runInShell(`kubectl() { printf '%s\\0' "$@"; }; ${command}`)
    const { stdout, stderr } = await cluster.kubectl(words.split('\0').slice(0, -1))
    expect(stderr).toBe('')
    expect(JSON.parse(stdout).metadata.name).toBe(role)
  },
)

it('hides the live password that a failed upgrade quotes', async () => {
  const cluster = sharedCluster()
  const deploy = (release: string, values: string): Promise<string> =>
    runHelm(cluster, [
      'upgrade',
      '--install',
      release,
      join(cases, 'chart'),
      '-n',
      namespace,
      '--server-side=false',
      '--set',
      values,
    ])
  const spec = {
    matchConstraints: {
      resourceRules: [
        { ...createRule(['v1'], '', 'secrets'), operations: ['UPDATE'], resourceNames: ['denied-db'] },
      ],
    },
    validations: [
      { expression: 'false', messageExpression: "'it must stay ' + string(oldObject.data.password)" },
    ],
  }
  await cluster.apply(toManifest(...boundPolicy(namespace, {}, { spec })))
  for (const release of ['invalid', 'denied']) await deploy(release, `password=${mark('live')},port=p5432`)
  await expect
    .poll(
      async () =>
        (await cluster.kubectl(['label', 'secret/denied-db', 'a=b', '-n', namespace, '--dry-run=server']))
          .stderr,
    )
    .toContain('it must stay')
  await expect(deploy('invalid', 'password=next-password,port=5432')).rejects.toThrow(btoa(mark('live')))
  await expect(deploy('denied', 'password=next-password,port=p5432')).rejects.toThrow(btoa(mark('live')))
  const output = await readProblems('--kubeconfig', cluster.kubeconfig)
  expect(output).toContain('cannot unmarshal number')
  expect(output).toContain('it must stay')
  expect(findLeaks(output)).toEqual([])
})

it('masks an Event that quotes a Secret in a YAML response of the API explorer', async () => {
  const cluster = sharedCluster()
  const metadata = { name: 'quoting', namespace }
  const event = {
    apiVersion: 'v1',
    kind: 'Event',
    metadata,
    involvedObject: metadata,
    message: quoteInError('event'),
  }
  await cluster.apply(toManifest(event))
  const app = await startGatehouse({ kubeconfig: cluster.kubeconfig })
  onTestFinished(() => app.stop())
  const { body } = await app.client.call('explorer.call', {
    context: (await app.openContext()).id,
    operation: 'GET /api/v1/namespaces/{namespace}/events',
    values: [['namespace', namespace]],
    accept: 'application/yaml',
    contentType: '',
    body: '',
    reveal: false,
  })
  expect(body).toMatch(/^ +message: .*bad port/ms)
  expect(findLeaks(body)).toEqual([])
})
