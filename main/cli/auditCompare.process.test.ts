/** `gatehouse audit --compare` on a small snapshot. */
import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { admissionApiVersion, object, rule } from '#test/support/platform/objects.ts'
import { warmCli } from '#test/support/warmCli.ts'

const runCli = warmCli()
const home = mkdtempSync(join(tmpdir(), 'cli-compare-'))
afterAll(() => rmSync(home, { recursive: true, force: true }))

const hasOwner = "has(object.metadata.labels) && 'owner' in object.metadata.labels"
const toYaml = (objects: readonly object[]): string =>
  objects.map(item => JSON.stringify(item)).join('\n---\n')
const celSpec = (expression: string, resource = 'configmaps', operations = ['CREATE', 'UPDATE']): object => ({
  matchConstraints: { resourceRules: [rule('', resource, operations)] },
  validations: [{ expression, messageExpression: "'rejected ' + object.metadata.name" }],
})
const native = (name: string, spec: object): object =>
  object(admissionApiVersion, 'ValidatingAdmissionPolicy', name, { spec })
const bound = (name: string, spec: object): readonly object[] => [
  native(name, spec),
  object(admissionApiVersion, 'ValidatingAdmissionPolicyBinding', name, {
    spec: { policyName: name, validationActions: ['Warn'] },
  }),
]
const classic = (name: string, fields: object): object =>
  object('kyverno.io/v1', 'ClusterPolicy', name, {
    spec: {
      rules: [{ name: 'check', match: { any: [{ resources: { kinds: ['ConfigMap'] } }] }, ...fields }],
    },
  })
const validate = {
  failureAction: 'Audit',
  message: 'needs an owner',
  pattern: { metadata: { labels: { owner: '?*' } } },
}

const snapshot = join(home, 'cluster.yaml')
writeFileSync(
  snapshot,
  toYaml([
    object('v1', 'Namespace', 'a'),
    object('v1', 'ConfigMap', 'a/owned', {}, { labels: { owner: 'ada' } }),
    object('v1', 'ConfigMap', 'a/unowned'),
    object('v1', 'Secret', 'a/token', { data: { key: btoa('hunter2-hunter2'), word: btoa('warned') } }),
    classic('owner', { validate }),
    classic('remote', {
      validate,
      context: [{ name: 'x', imageRegistry: { reference: 'a' } }],
      preconditions: { all: [{ key: '{{ x.image }}', operator: 'Equals', value: 'a' }] },
    }),
    ...bound('owner', celSpec(hasOwner)),
    ...bound('anything', celSpec('true')),
    ...bound('services', celSpec('false', 'services')),
    ...bound('secrets', celSpec('true', 'secrets')),
    ...bound('no-secrets', celSpec('false', 'secrets')),
  ]),
)

function run(
  names: string,
  draft: readonly object[] = [],
  flags = ['--assume-complete', '-o', 'json'],
): ReturnType<typeof runCli> {
  const draftFlags = draft.length === 0 ? [] : ['-f', '-']
  return runCli(['audit', '--snapshot', snapshot, '--compare', '--policy', names, ...draftFlags, ...flags], {
    home,
    input: toYaml(draft),
  })
}

async function compare(...args: Parameters<typeof run>): Promise<object> {
  const { code, stdout } = await run(...args)
  return { code, ...JSON.parse(stdout) }
}

test('shows that a CEL draft decides as a classic policy, and states the actions separately', async () => {
  const draft = object('policies.kyverno.io/v1', 'ValidatingPolicy', 'owner', {
    spec: { ...celSpec(hasOwner), validationActions: ['Deny'] },
  })
  expect(await compare('ClusterPolicy/owner', [draft])).toMatchObject({
    code: 0,
    verdict: 'same',
    totals: { pass: 1, fail: 1, different: 0 },
    actionDifferences: expect.arrayContaining([{ actions: ['Audit', 'Deny'], objects: 1 }]),
  })
})

test('lists each difference with both results', async () => {
  const { code, stdout } = await run('ValidatingAdmissionPolicy/owner,anything', [], ['--assume-complete'])
  expect(stdout).toContain('The policies differ on 1 object')
  expect(stdout).toContain('ConfigMap a/unowned\n  first: fail: rejected unowned\n  second: pass')
  expect(code).toBe(1)
})

test.each([
  ['has the same kind and name', celSpec('true'), 'pass'],
  ['matches another kind', celSpec('true', 'secrets'), 'notMatched'],
  ['matches only updates', celSpec(hasOwner, 'configmaps', ['UPDATE']), 'failOnUpdate'],
])('finds the difference from a draft that %s', async (_, spec, result) => {
  expect(await compare('ValidatingAdmissionPolicy/owner', [native('owner', spec)])).toMatchObject({
    code: 1,
    objects: [{ object: { name: 'unowned' }, decisions: [{ result: 'fail' }, { result }] }],
  })
})

test.each([
  ['ClusterPolicy/owner,remote', 'unknown for 2 objects'],
  ['anything,services', 'services matches no existing object'],
  ['anything,secrets', 'No existing object matches both'],
  ['owner,anything', 'Use KIND/NAME'],
])('does not call %s the same', async (names, gap) => {
  expect(await compare(names)).toMatchObject({
    code: 3,
    verdict: 'unknown',
    gaps: expect.arrayContaining([expect.stringContaining(gap)]),
  })
})

test('is unknown if data is missing', async () => {
  const spec = {
    ...celSpec('true'),
    matchConstraints: { resourceRules: [rule('', 'configmaps')] },
    paramKind: { apiVersion: 'v1', kind: 'LimitRange' },
  }
  const binding = object(admissionApiVersion, 'ValidatingAdmissionPolicyBinding', 'limits', {
    spec: {
      policyName: 'limits',
      validationActions: ['Deny'],
      paramRef: { name: 'x', parameterNotFoundAction: 'Allow' },
    },
  })
  expect(await compare('anything', [native('limits', spec), binding], ['-o', 'json'])).toMatchObject({
    code: 3,
    verdict: 'unknown',
  })
})

test('masks Secret values in messages, without changing a result', async () => {
  const spec = {
    ...celSpec('false', 'secrets'),
    validations: [{ expression: 'false', messageExpression: 'object.data.key' }],
  }
  const result = await compare('secrets', [native('leak', spec)])
  expect(result).toMatchObject({ verdict: 'different' })
  expect(JSON.stringify(result)).not.toContain(btoa('hunter2-hunter2'))
  expect(await compare('no-secrets', [native('leak', spec)])).toMatchObject({ verdict: 'same' })
})

test.each([
  ['anything', [], 'needs two policies'],
  ['anything,missing', ['--assume-complete'], 'Policy not found'],
  ['a,b,c', [], 'needs two policies'],
  ['a,b', ['-o', 'csv'], 'only -o text and -o json'],
  ['a,b', ['--fail-on', 'error'], 'cannot be used with'],
])('rejects --compare %s %j', async (names, flags, message) => {
  expect(await run(names, [], flags)).toMatchObject({ code: 2, stderr: expect.stringContaining(message) })
})
