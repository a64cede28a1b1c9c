import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, describe, expect, it } from 'vitest'
import { warmCli } from '#test/support/warmCli.ts'

const runCli = warmCli()
const home = mkdtempSync(join(tmpdir(), 'health-'))
afterAll(() => rmSync(home, { recursive: true, force: true }))

const runHealth = (args: string, input = '') =>
  runCli(['health', ...args.split(' ').filter(Boolean)], { home, input, cwd: home })
const widget = (name: string, namespace: string, status: string) =>
  `{apiVersion: example.com/v1, kind: Widget, metadata: {name: ${name}, namespace: ${namespace}}, status: ${status}}`
const healthyWidget = widget('good', 'a', '{phase: Ready}')
const degradedWidget = widget(
  'bad',
  'b',
  '{conditions: [{type: Ready, status: "False", reason: SyncFailed, message: "disk\\n\\e[31mfull", lastTransitionTime: "2026-01-01T00:00:00Z"}]}',
)
const configMap = '{apiVersion: v1, kind: ConfigMap, metadata: {name: settings, namespace: a}}'
const deployment = '{apiVersion: apps/v1, kind: Deployment, metadata: {name: web}, spec: {replicas: 2}}'
const joinDocuments = (...objects: readonly string[]) => objects.map(object => `---\n${object}\n`).join('')
writeFileSync(join(home, 'snapshot.yaml'), joinDocuments(healthyWidget, degradedWidget, configMap))

describe('health -f', { timeout: 30_000 }, () => {
  it('evaluates each document in file order', async () => {
    const { code, stdout } = await runHealth(
      '-f - -o json',
      joinDocuments(healthyWidget, configMap, degradedWidget, deployment),
    )
    expect(code).toBe(1)
    expect(JSON.parse(stdout)).toMatchObject({
      version: 1,
      items: [
        {
          object: { apiVersion: 'example.com/v1', kind: 'Widget', namespace: 'a', name: 'good' },
          health: 'healthy',
        },
        { health: 'none', reason: '' },
        { health: 'degraded', reason: 'SyncFailed', since: '2026-01-01T00:00:00.000Z' },
        { health: 'unknown', reason: 'No status' },
      ],
    })
  })

  it('prints a count, then one line per object, unhealthy first and without escape sequences', async () => {
    const { stdout } = await runHealth('-f -', joinDocuments(healthyWidget, degradedWidget))
    expect(stdout.trimEnd().split('\n')).toEqual([
      '2 objects: 1 degraded, 1 healthy',
      '',
      expect.stringMatching(/^HEALTH +NAMESPACE +OBJECT +REASON +MESSAGE$/),
      expect.stringMatching(/^degraded +b +Widget\/bad +SyncFailed +disk .*full$/),
      expect.stringMatching(/^healthy +a +Widget\/good +Ready$/),
    ])
    expect(stdout).not.toContain('\u001b')
  })

  it.each([
    ['healthy objects', '-f -', joinDocuments(healthyWidget, configMap), 0, /^$/],
    ['a workload without a status', '-f -', deployment, 3, /^$/],
    ['empty input', '-f -', '', 2, /no objects/],
    ['invalid YAML', '-f -', 'a: [', 2, /^error: /],
    ['a document without a kind', '-f -', 'apiVersion: v1', 2, /has no kind/],
    ['a missing file', '-f nope.yaml', '', 2, /nope.yaml/],
    ['a kind together with a file', 'pods -f -', healthyWidget, 2, /cannot be combined/],
  ])('sets the exit code for %s', async (_name, args, input, code, error) => {
    expect(await runHealth(args, input)).toMatchObject({ code, stderr: expect.stringMatching(error) })
  })
})

describe('health on a snapshot', { timeout: 30_000 }, () => {
  it.each([
    ['-A --assume-complete', 1, /^4 objects: 1 degraded, 1 healthy, 2 without health\n\n.*\ndegraded .*\n$/],
    [
      '-n a --assume-complete',
      0,
      /^1 object: 1 healthy\nnote: Checked only the status of objects in namespace a\..*\n$/,
    ],
    [
      '-n a',
      3,
      /^1 object \(incomplete\): 1 healthy\nincomplete: The snapshot contains no .*pods.*\nnote: .*\n$/,
    ],
    ['widget/good -n a', 0, /healthy +a +Widget\/good/],
    ['configmaps -n a', 0, /none +a +ConfigMap\/settings/],
    ['widgets nope -n a', 1, /error: .*not found/],
    ['gadgets', 2, /no resource type "gadgets"/],
    ['widgets good -A', 2, /Use -n instead of -A/],
  ])('"health %s" exits with code %i', async (args, code, output) => {
    const result = await runHealth(`${args} --snapshot snapshot.yaml`)
    // A slow machine prints a progress line.
    expect(result.stdout + result.stderr.replace(/^Loading .*\n/, '')).toMatch(output)
    expect(result.code).toBe(code)
  })
})

it('finds the denied rollout in the sample cluster', async () => {
  const { code, stdout } = await runHealth('-A')
  expect(stdout).toMatch(/^degraded +\S+ +Deployment\/catalog .*FailedCreate/m)
  expect(code).toBe(1)
}, 30_000)
