import { mkdirSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { Opa } from '#main/platform/opa/opa.ts'
import { printYaml } from '#shared/diff/index.ts'
import { formatPolicyTest } from '#shared/policy/tests/save.ts'
import { createObject, createRequest, pod } from '#test/support/admission/engines.ts'
import { binding, policy, rule, webhooks } from '#test/support/admission/traceCluster.ts'
import { warmCli } from '#test/support/warmCli.ts'
import { findSuites, runSuites, type TestReport } from './testSuites.ts'

const runCli = warmCli()
function folderWith(files: Readonly<Record<string, unknown>>): string {
  const folder = mkdtempSync(join(tmpdir(), 'policy-tests-'))
  onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
  for (const [name, content] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, name)), { recursive: true })
    writeFileSync(join(folder, name), typeof content === 'string' ? content : printYaml(content))
  }
  return folder
}

const runTestFiles = (files: Readonly<Record<string, unknown>>): Promise<TestReport> =>
  runSuites(findSuites([folderWith(files)]), new Opa({ configuredPath: () => '', env: {} }))

const outcomes = ({ results, errors }: TestReport): readonly string[] => [
  ...errors.map(({ message }) => message),
  ...results.map(({ outcome }) => outcome),
]

const teamValidation = {
  expression: "'team' in object.metadata.?labels.orValue({})",
  message: 'Add a team label.',
}
const matchConstraints = { resourceRules: [rule({ resources: ['pods'] })] }
const nativePolicies = [
  policy('team', { matchConstraints, validations: [teamValidation, { expression: 'true' }] }),
  binding('team'),
]
const kyvernoPolicy = createObject('policies.kyverno.io/v1', 'ValidatingPolicy', 'team', {
  spec: { matchConstraints, validations: [teamValidation] },
})
const validPod = pod({ labels: { team: 'a' } })
const configMap = createObject('v1', 'ConfigMap', 'web')

const nativeSuite = (objects: readonly unknown[], ...tests: readonly object[]) => ({
  apiVersion: 'gatehouse/v1',
  kind: 'PolicyTest',
  objects,
  tests: tests.map(overrides => ({ name: 'case', object: pod(), ...overrides })),
})

test.each([
  ['native', nativePolicies],
  ['Kyverno', [kyvernoPolicy]],
])('tests a %s policy through the full admission chain', async (_, objects) => {
  const cases = [
    [{ expect: { verdict: 'denied', policy: 'team', message: 'Add a team label.' } }, 'passed'],
    [
      {
        object: validPod,
        expect: { verdict: 'allowed', warnings: [], object: { spec: { serviceAccountName: 'default' } } },
      },
      'passed',
    ],
    [{ object: validPod, oldObject: validPod, expect: { verdict: 'allowed', policy: 'team' } }, 'passed'],
    [{ object: configMap, expect: { verdict: 'allowed', matched: false } }, 'passed'],
    [{ object: configMap, expect: { verdict: 'allowed' } }, 'failed'],
    [{ expect: { verdict: 'allowed' } }, 'failed'],
    [{ expect: { verdict: 'denied', message: 'other' } }, 'failed'],
    [{ expect: { verdict: 'denied', policy: 'other' } }, 'failed'],
    [{ object: pod({}, { containers: [] }), expect: { verdict: 'denied' } }, 'failed'],
    [
      { object: validPod, expect: { verdict: 'allowed', object: { spec: { restartPolicy: 'Never' } } } },
      'failed',
    ],
  ] as const
  const report = await runTestFiles({
    'tests.yaml': nativeSuite(objects, ...cases.map(([overrides]) => overrides)),
  })
  expect(outcomes(report)).toEqual(cases.map(([, outcome]) => outcome))
  expect(report.untested.map(({ expression }) => expression)).toEqual(
    objects === nativePolicies ? ['true'] : [],
  )
})

test('runs a Kyverno mutation before a native validation', async () => {
  const expression = "[JSONPatch{op: 'add', path: '/metadata/labels', value: {'team': 'a'}}]"
  const spec = { matchConstraints, mutations: [{ patchType: 'JSONPatch', jsonPatch: { expression } }] }
  const mutatingPolicy = createObject('policies.kyverno.io/v1', 'MutatingPolicy', 'add', { spec })
  const suite = nativeSuite([...nativePolicies, mutatingPolicy], {
    expect: { verdict: 'allowed', object: { metadata: { labels: { team: 'a' } } } },
  })
  expect(outcomes(await runTestFiles({ 'tests.yaml': suite }))).toEqual(['passed'])
})

test('leaves a test undetermined if it depends on a webhook', async () => {
  const hook = webhooks('Validating', 'other', { rules: matchConstraints.resourceRules })
  const suite = nativeSuite(
    [hook],
    { expect: { verdict: 'allowed' } },
    { assumeWebhooks: 'allow', expect: { verdict: 'allowed' } },
  )
  expect(outcomes(await runTestFiles({ 'tests.yaml': suite }))).toEqual(['undetermined', 'passed'])
})

test('generates passing tests and omits Secret values', async () => {
  const secret = createObject('v1', 'Secret', 's', { data: { key: 'c2VjcmV0' } }, { namespace: 'shop' })
  const deniedSuite = formatPolicyTest({
    request: createRequest(pod()),
    objects: [...nativePolicies, secret],
    verdict: 'denied',
    policy: 'team',
    message: teamValidation.message,
  })
  const allowedSuite = formatPolicyTest({
    request: createRequest(validPod),
    objects: nativePolicies,
    verdict: 'allowed',
  })
  expect(deniedSuite).not.toContain('c2VjcmV0')
  expect(outcomes(await runTestFiles({ 'a.yaml': deniedSuite, 'b.yaml': allowedSuite }))).toEqual([
    'passed',
    'passed',
  ])
  expect(
    formatPolicyTest({
      request: createRequest(pod(), { subresource: 'status' }),
      objects: [],
      verdict: 'allowed',
    }),
  ).toBeNull()
})

const kyvernoFiles = (...results: readonly object[]) => ({
  'policy.yaml': kyvernoPolicy,
  'objects.yaml': [pod(), configMap].map(printYaml).join('---\n'),
  '.kyverno-test/kyverno-test.yaml': {
    kind: 'Test',
    policies: ['../policy.yaml'],
    resources: ['../objects.yaml'],
    results: results.map(overrides => ({
      policy: 'team',
      kind: 'Pod',
      resources: ['shop/web'],
      result: 'fail',
      ...overrides,
    })),
  },
})

test('passes a Kyverno test only if the actual result matches the expected one', async () => {
  const unmatched = { kind: 'ConfigMap', resources: ['web'] }
  const files = kyvernoFiles(
    {},
    { ...unmatched, result: 'skip' },
    { result: 'pass' },
    { ...unmatched, result: 'pass' },
    { resources: ['db'] },
    { policy: 'other' },
  )
  expect(outcomes(await runTestFiles(files))).toEqual([
    'passed',
    'passed',
    'failed',
    'failed',
    'failed',
    'failed',
  ])
})

test.each([
  [
    { engine: 'K8sNativeValidation', source: { validations: [teamValidation] } },
    'Pod',
    ['passed', 'failed', 'passed'],
  ],
  [
    { engine: 'K8sNativeValidation', source: { validations: [teamValidation] } },
    'Pods',
    ['failed', 'failed', 'failed'],
  ],
  [{ engine: 'Rego', source: { rego: 'package a' } }, 'Pod', ['undetermined', 'undetermined', 'passed']],
])(
  'runs a gator suite with template code %j and a constraint that matches kind %s',
  async (code, kind, expected) => {
    const cases = [
      {
        object: 'pod.yaml',
        assertions: [
          { violations: 1, message: '^Add' },
          { violations: 'no', message: 'other' },
        ],
      },
      { object: 'pod.yaml', assertions: [{ violations: 'no' }] },
      { object: 'other.yaml', assertions: [{ violations: 'no' }] },
    ]
    const report = await runTestFiles({
      'template.yaml': createObject('templates.gatekeeper.sh/v1', 'ConstraintTemplate', 'team', {
        spec: { crd: { spec: { names: { kind: 'Team' } } }, targets: [{ code: [code] }] },
      }),
      'constraint.yaml': createObject('constraints.gatekeeper.sh/v1beta1', 'Team', 'team', {
        spec: { match: { kinds: [{ kinds: [kind] }] } },
      }),
      'pod.yaml': pod(),
      'other.yaml': configMap,
      'suite.yaml': {
        kind: 'Suite',
        tests: [{ name: 'team', template: 'template.yaml', constraint: 'constraint.yaml', cases }],
      },
    })
    expect(outcomes(report)).toEqual(expected)
  },
)

test.each([
  ['kind: Test\npolicies:\n- missing.yaml\n', 3, 'Cannot read missing.yaml: it does not exist.'],
  [
    'kind: Test\npolicies: [policy.yaml]\nresult: [{}]\n',
    3,
    'result is not a known field. Change it to results.',
  ],
  ['kind: Test\npolicies: [policy.yaml]\nnewField: 1\n', 1, 'results must have at least one entry.'],
  [
    'kind: Test\npolicies: [policy.yaml]\nresults:\n- patchResources: a\n',
    4,
    'Change it to patchedResources.',
  ],
  ['kind: Suite\ntests: []\n', 2, 'tests must have at least one entry.'],
  ['kind: Suite\ntests:\n- name: a\n  case: []\n', 4, 'Change it to cases.'],
  ['apiVersion: gatehouse/v1\nkind: PolicyTest\ntests: []\n', 3, 'tests must have at least one entry.'],
  ['kind: Suite\n\ntests: none\n', 3, 'tests must be a list.'],
  [
    'apiVersion: gatehouse/v1\nkind: PolicyTest\ntests:\n- name: a\n  expects: {}\n',
    5,
    'tests[0].expects is not a known field.',
  ],
  ['kind: Suite\ntests: "\n', 2, ''],
  ['', 1, 'The file is empty.'],
])(
  'reports the error line in a malformed suite and runs the other suites: %j',
  async (text, line, message) => {
    const report = await runTestFiles({ ...kyvernoFiles({}), 'suite.yaml': text })
    expect(report.errors).toEqual([
      { file: expect.stringMatching(/suite\.yaml$/), line, message: expect.stringContaining(message) },
    ])
    expect(report.results).toMatchObject([{ outcome: 'passed' }])
  },
)

test('prints text, JSON and JUnit with the exit code of the worst result', async () => {
  const cli = (files: Readonly<Record<string, unknown>>, output: string) => {
    const home = folderWith(files)
    return runCli(['test', '.', '-o', output], { home, cwd: home })
  }
  expect(await cli(kyvernoFiles({}), 'text')).toMatchObject({
    code: 0,
    stdout: '1 passed, 0 failed, 0 undetermined\n',
  })
  const junit = await cli(kyvernoFiles({ resources: ['<a>'] }), 'junit')
  expect(junit).toMatchObject({
    code: 1,
    stdout: expect.stringContaining('<failure message="The resource files contain no Pod &#60;a&#62;."/>'),
  })
  const json = await cli({ ...kyvernoFiles({}), 'suite.yaml': '' }, 'json')
  expect(json).toMatchObject({ code: 2, stderr: 'error: suite.yaml:1: The file is empty.\n' })
  expect(JSON.parse(json.stdout)).toMatchObject({
    version: 1,
    results: [{ name: 'team Pod/shop/web', outcome: 'passed' }],
  })
})
