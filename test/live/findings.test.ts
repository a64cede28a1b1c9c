/** Checks findings against the behavior and metrics of a real API server. */
import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { type Cluster, startCluster } from '../cluster/harness/index.ts'
import { warmCli } from '../support/warmCli.ts'

const runCli = warmCli()

let cluster: Cluster
beforeAll(async () => {
  cluster = await startCluster()
})
afterAll(() => cluster?.stop())

const runFindings = (...args: readonly string[]) =>
  runCli(['findings', '--kubeconfig', cluster.kubeconfig, ...args], { home: cluster.dir })

interface ReportedFinding {
  readonly id: string
  readonly severity: string
  readonly objects: readonly { readonly kind: string; readonly ref: { readonly name: string } }[]
  readonly evidence: readonly string[]
}

async function getFindings(...args: readonly string[]): Promise<readonly ReportedFinding[]> {
  const { stdout } = await runFindings('-o', 'json', ...args)
  return (JSON.parse(stdout) as { findings: readonly ReportedFinding[] }).findings
}

it('reports no findings for a new cluster', async () => {
  const { code, stdout, stderr } = await runFindings('--fail-on', 'info')
  expect(stdout).toContain('No findings.')
  expect([code, stderr]).toEqual([0, ''])
})

/** Invalid manifests and similar valid ones. The boolean is whether the server accepts each. */
const manifestCases: readonly (readonly [string, string, boolean])[] = [
  ['a path without a slash', webhook({ path: 'check' }), false],
  ['a path with an empty segment', webhook({ path: '/a//b' }), false],
  ['a path segment that is not a DNS name', webhook({ path: '/A' }), false],
  ['a path with a trailing slash', webhook({ path: '/a/b/' }), true],
  ['a name with two segments', webhook({ name: 'a.b' }), false],
  ['a name with three segments', webhook({ name: 'a.b.c' }), true],
  ['* combined with another operation', webhook({ operations: '["*", CREATE]' }), false],
  ['a timeout of 31 seconds', webhook({ timeoutSeconds: 31 }), false],
  ['a timeout of 30 seconds', webhook({ timeoutSeconds: 30 }), true],
  ['a URL without TLS', webhook({ url: 'http://a.example.com/x' }), false],
  ['a URL with a query', webhook({ url: 'https://a.example.com/x?y' }), false],
  ['a URL with a user', webhook({ url: 'https://u@a.example.com/x' }), false],
  ['a URL with a path', webhook({ url: 'https://a.example.com/x' }), true],
  [
    'duplicate condition names',
    webhook({ conditions: '[{name: c, expression: "true"}, {name: c, expression: "true"}]' }),
    false,
  ],
  ['a multiline message', policy('{expression: "1 == 2", message: "a\\nb"}'), false],
  ['an unknown reason', policy('{expression: "1 == 2", reason: Bogus}'), false],
  ['reason Unauthorized', policy('{expression: "1 == 2", reason: Unauthorized}'), false],
  ['reason Forbidden', policy('{expression: "1 == 2", reason: Forbidden}'), true],
  ['a policy that checks nothing', policy(''), false],
  ['Deny with Warn', binding('[Deny, Warn]'), false],
  ['Warn with Audit', binding('[Warn, Audit]'), true],
]

interface WebhookOptions {
  readonly name?: string
  readonly path?: string
  readonly url?: string
  readonly operations?: string
  readonly timeoutSeconds?: number
  readonly conditions?: string
}

function webhook(options: WebhookOptions): string {
  const {
    name = 'a.b.c',
    path = '/x',
    url,
    operations = '[CREATE]',
    timeoutSeconds = 5,
    conditions = '[]',
  } = options
  const clientConfig =
    url === undefined ? `{service: {namespace: a, name: b, path: "${path}"}}` : `{url: "${url}"}`
  return `{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingWebhookConfiguration, metadata: {name: example}, webhooks: [{name: ${name}, clientConfig: ${clientConfig}, sideEffects: None, admissionReviewVersions: [v1], timeoutSeconds: ${timeoutSeconds}, matchConditions: ${conditions}, rules: [{operations: ${operations}, apiGroups: [""], apiVersions: [v1], resources: [configmaps]}]}]}`
}

function policy(validation: string): string {
  return `{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicy, metadata: {name: example}, spec: {matchConstraints: {resourceRules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [configmaps]}]}, validations: [${validation}]}}`
}

function binding(actions: string): string {
  return `{apiVersion: admissionregistration.k8s.io/v1, kind: ValidatingAdmissionPolicyBinding, metadata: {name: example}, spec: {policyName: p, validationActions: ${actions}}}`
}

it('flags exactly the manifests that the server rejects', async () => {
  const cases = manifestCases.map(([title, yaml, isValid], index) => {
    const name = `example-${index}`
    return { title, yaml: yaml.replace('name: example', `name: ${name}`), isValid, name }
  })
  const file = join(cluster.dir, 'example.yaml')
  await writeFile(file, cases.map(({ yaml }) => yaml).join('\n---\n'))
  const findings = await getFindings('--snapshot', file)
  // The IDs of the findings for an invalid field, webhook URL and Service path.
  const rejectionIds = ['declaration-refused', 'address-refused', 'service-path-odd']
  for (const { title, yaml, isValid, name } of cases) {
    const { code } = await cluster.kubectl(['create', '--dry-run=server', '-f', '-'], { input: yaml })
    expect([title, code === 0]).toEqual([title, isValid])
    const matching = findings.filter(
      ({ id, objects }) => rejectionIds.includes(id) && objects[0]?.ref.name === name,
    )
    expect([title, matching.length > 0]).toEqual([title, !isValid])
  }
})

it.each([
  ['spec.imagePullSecrets', 'imagePullSecrets: [Object.spec.imagePullSecrets{name: "x"}]', true],
  [
    'a fieldRef',
    'containers: [Object.spec.containers{name: "p", env: [Object.spec.containers.env{name: "E", valueFrom: Object.spec.containers.env.valueFrom{fieldRef: Object.spec.containers.env.valueFrom.fieldRef{fieldPath: "metadata.name"}}}]}]',
    true,
  ],
  [
    'an environment variable',
    'containers: [Object.spec.containers{name: "p", env: [Object.spec.containers.env{name: "E", value: "x"}]}]',
    false,
  ],
])('agrees with the server on whether %s is atomic', async (_title, fields, isAtomic) => {
  const expression = `Object{spec: Object.spec{${fields}}}`
  const name = `atomic-${Math.random().toString(36).slice(2, 8)}`
  await cluster.apply(mutatingPolicyYaml(name, expression))
  await expect
    .poll(
      async () =>
        (await cluster.kubectl(['run', 'p', '--image=a', `--labels=policy=${name}`, '--dry-run=server']))
          .stderr,
    )
    .toEqual(isAtomic ? expect.stringContaining('may not mutate atomic') : '')
  const findings = (await getFindings()).filter(
    ({ id, objects }) => id === 'mutation-atomic' && objects[0]?.ref.name === name,
  )
  expect(findings.length).toBe(isAtomic ? 1 : 0)
  await cluster.kubectl(['delete', 'mutatingadmissionpolicybinding,mutatingadmissionpolicy', name])
})

function mutatingPolicyYaml(name: string, expression: string): string {
  return `
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata: {name: ${name}}
spec:
  failurePolicy: Fail
  reinvocationPolicy: Never
  matchConstraints: {objectSelector: {matchLabels: {policy: ${name}}}, resourceRules: ${rulesYaml('pods')}}
  mutations: [{patchType: ApplyConfiguration, applyConfiguration: {expression: '${expression}'}}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata: {name: ${name}}
spec: {policyName: ${name}}
`
}

it('reports failing webhook calls, failing expressions and mutations of atomic lists', async () => {
  const caBundle = Buffer.from(cluster.webhook.caPem).toString('base64')
  await cluster.apply(brokenAdmissionYaml(caBundle))
  // Wait until the server has counted several failed webhook calls and rejects the mutation.
  await expect
    .poll(async () => {
      // The request also succeeds before the API server has loaded the webhook.
      const { code } = await cluster.kubectl(['create', 'configmap', `c${Date.now()}`])
      const { stdout } = await cluster.kubectl(['get', '--raw', '/metrics'])
      return code === 0 && Number(/fail_open_count\{name="dead.example.com".* (\d+)/.exec(stdout)?.[1]) > 1
    })
    .toBe(true)
  await expect
    .poll(
      async () => {
        const runPodArgs = ['run', `p${Date.now()}`, '--image=a', '--dry-run=server']
        return (await cluster.kubectl(runPodArgs)).stderr
      },
      { timeout: 20_000 },
    )
    .toContain('may not mutate atomic')
  const findings = await getFindings()
  const evidenceFor = (id: string): string =>
    findings
      .filter(finding => finding.id === id)
      .flatMap(({ objects, evidence }) => [objects[0]?.ref.name, ...evidence])
      .join('\n')
  expect(evidenceFor('webhook-failing-open')).toContain('dead.example.com')
  expect(evidenceFor('expression-fails')).toContain('no such key: data')
  expect(evidenceFor('mutation-atomic')).toContain('spec.tolerations of pods')
  // No finding about an objectSelector that can be bypassed.
  expect(evidenceFor('object-selector-dodgeable')).toBe('')
})

it('is incomplete if the only call to a webhook failed', async () => {
  const [dead = ''] = brokenAdmissionYaml(btoa(cluster.webhook.caPem)).split('\n---')
  await cluster.apply(
    dead.replaceAll('dead', 'once').replace('configmaps', 'services').replace('Ignore', 'Fail'),
  )
  const createService = ['create', 'service', 'clusterip', 'a', '--tcp=80', '--dry-run=server']
  await expect.poll(async () => (await cluster.kubectl(createService)).stderr).toContain('once.example.com')
  const { code, stderr } = await runFindings()
  expect(stderr).toMatch(/^incomplete: .*once\.example\.com.* may be failing/m)
  expect(code).toBe(3)
})

function rulesYaml(resource: string): string {
  return `[{operations: [CREATE, UPDATE], apiGroups: [""], apiVersions: [v1], resources: [${resource}]}]`
}

function brokenAdmissionYaml(caBundle: string): string {
  return `
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingWebhookConfiguration
metadata: {name: dead}
webhooks:
- name: dead.example.com
  clientConfig: {url: "https://127.0.0.1:1/x", caBundle: ${caBundle}}
  rules: ${rulesYaml('configmaps')}
  failurePolicy: Ignore
  sideEffects: None
  admissionReviewVersions: [v1]
  timeoutSeconds: 1
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: mode}
spec:
  failurePolicy: Fail
  matchConstraints: {resourceRules: ${rulesYaml('serviceaccounts')}}
  validations: [{expression: 'object.data.mode == "on"'}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: mode}
spec: {policyName: mode, validationActions: [Audit]}
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicy
metadata: {name: tolerate}
spec:
  failurePolicy: Fail
  reinvocationPolicy: Never
  matchConstraints: {resourceRules: ${rulesYaml('pods')}}
  mutations:
  - patchType: ApplyConfiguration
    applyConfiguration:
      expression: 'Object{spec: Object.spec{tolerations: [Object.spec.tolerations{key: "a"}]}}'
---
apiVersion: admissionregistration.k8s.io/v1
kind: MutatingAdmissionPolicyBinding
metadata: {name: tolerate}
spec: {policyName: tolerate}
`
}
