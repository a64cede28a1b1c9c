import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { warmCli } from '#test/support/warmCli.ts'

const runCli = warmCli()
const home = mkdtempSync(join(tmpdir(), 'engine-cases-'))
afterAll(() => rmSync(home, { recursive: true, force: true }))

const cases = join(import.meta.dirname, '../../test/cases')
const exec = '--operation connect --resource pods --subresource exec --name web -n shop'

/** Traces a request against the named case files, after replacing `edit[0]` with `edit[1]` in them. */
async function trace(engine: string, request: string, files: string, edit = ['', '']) {
  const path = (name: string) => join(cases, 'engines', engine, `${name}.yaml`)
  const text = files
    .split(' ')
    .map(name => readFileSync(path(name), 'utf8'))
    .join('\n---\n')
  const [before = '', after = ''] = edit
  expect(text).toContain(before)
  const snapshot = join(mkdtempSync(join(home, 'case-')), 'cluster.yaml')
  writeFileSync(snapshot, text.replace(before, after))
  const [manifest = '', ...flags] = request.split(' ')
  const input = manifest.startsWith('-') ? [manifest] : ['-f', path(manifest)]
  const args = ['trace', '--assume-complete', ...input, ...flags, '--snapshot', snapshot]
  const { code } = await runCli(args, { home })
  return ['allowed', 'denied', 'invalid', 'unknown'][code ?? 2]
}

test.each<[string, string, string, string, string[]?]>([
  ['denied', 'an exec by a Pod/exec rule', exec, 'install subresource'],
  ['denied', 'a policy in manifests without Kyverno’s webhooks', 'configmap', 'require-team'],
  ['allowed', 'another kind in the same manifests', 'deployment', 'require-team'],
  ['denied', 'an action override without criteria', 'configmap', 'install override'],
  ['allowed', 'a Deployment by a Pod/exec rule', 'deployment', 'install subresource'],
  ['denied', 'an exception without --exceptionNamespace', 'configmap', 'install require-team exception-flag'],
  [
    'allowed',
    'the same exception before 1.13',
    'configmap',
    'install require-team exception-flag',
    ['v1.19.0', 'v1.12.5'],
  ],
  [
    'unknown',
    'the same exception in an unknown version',
    'configmap',
    'install require-team exception-flag',
    ['v1.19.0', 'latest'],
  ],
  ['allowed', 'an exception for other operations', 'configmap', 'install require-team exception-operations'],
  [
    'unknown',
    'an exception with an unknown field',
    'configmap',
    'install require-team exception-operations',
    ['  exceptions:', '  approved: false\n  exceptions:'],
  ],
  ['denied', 'a ClusterRole bound in another namespace', 'configmap --as ada', 'install require-team roles'],
  [
    'allowed',
    'a ClusterRole bound in the same namespace',
    'configmap --as ada',
    'install require-team roles',
    ['ada, namespace: sandbox}', 'owner, namespace: shop}'],
  ],
  [
    'allowed',
    'a filter in the ConfigMap that INIT_CONFIG names',
    'configmap',
    'install require-team config-name',
  ],
  ['denied', 'autogen of metadata.namespace in 1.18', 'deployment', 'version-1.18'],
  ['allowed', 'autogen of metadata.namespace in 1.19', 'deployment', 'version-1.18', ['v1.18.2', 'v1.19.0']],
  [
    'unknown',
    'autogen of metadata.namespace in an unknown version',
    'deployment',
    'version-1.18',
    [':v1.18.2', '@sha256:1a2b'],
  ],
  ['denied', 'an audit annotation that fails', 'configmap', 'audit-annotation'],
  ['allowed', 'an audit annotation that succeeds', 'configmap', 'audit-annotation', ['labels.team', 'name']],
  [
    'unknown',
    'an auditing policy with an unknown field',
    'configmap',
    'audit-annotation',
    ['[Deny]', '[Audit]\n  enforceAfter: 1d'],
  ],
  [
    'unknown',
    'a rule with an unknown match field',
    'configmap',
    'install require-team',
    ['operations: [CREATE]}}]}\n    exclude', 'operations: [UPDATE], owners: [a]}}]}\n    exclude'],
  ],
])('Kyverno: %s for %s', async (verdict, _, request, files, edit) => {
  expect(await trace('kyverno', request, files, edit)).toBe(verdict)
})

test.each<[string, string, string, string, string[]?]>([
  ['denied', 'a chain of ExpansionTemplates', 'cronjob', 'install deny expansion-chain'],
  ['denied', 'the action of an ExpansionTemplate', 'cronjob', 'install expansion-action'],
  ['denied', 'a Config in another namespace', 'pod', 'install deny stray-config'],
  [
    'allowed',
    'a Config in its own namespace',
    'pod',
    'install deny stray-config',
    ['namespace: default', 'namespace: gatekeeper-system'],
  ],
  ['allowed', 'a template for other operations', 'pod', 'install operations'],
  [
    'unknown',
    'a template with an unknown field',
    'pod',
    'install operations',
    ['operations: [UPDATE]', 'operations: [UPDATE]\n    phases: [late]'],
  ],
])('Gatekeeper: %s for %s', async (verdict, _, request, files, edit) => {
  expect(await trace('gatekeeper', request, files, edit)).toBe(verdict)
})

test('fails gator cases whose AdmissionReview is malformed', async () => {
  const { code, stdout } = await runCli(['test', join(cases, 'incidents/gator')], { home })
  expect(code).toBe(1)
  expect(stdout).toContain('The AdmissionReview of a DELETE needs request.oldObject.')
  expect(stdout).toContain('The AdmissionReview has the unknown field request.operaton.')
})

test('tests a draft on the next Pod of workloads that have no Pods', async () => {
  const [snapshot, draft] = [join(home, 'workloads.yaml'), join(home, 'draft.yaml')]
  const read = (name: string) => readFileSync(join(cases, 'engines', name), 'utf8')
  const running = `${read('kyverno/deployment.yaml').replace('name: web', 'name: running')}status: {replicas: 1}`
  writeFileSync(
    snapshot,
    [read('gatekeeper/cronjob.yaml'), read('kyverno/deployment.yaml'), running].join('\n---\n'),
  )
  writeFileSync(
    draft,
    `apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: no-pods}
spec:
  matchConstraints:
    resourceRules: [{apiGroups: [""], apiVersions: [v1], operations: [CREATE], resources: [pods]}]
  validations: [{expression: "object.spec.dnsPolicy != 'ClusterFirst'", message: Denied.}]`,
  )
  const args = [
    'audit',
    '-f',
    draft,
    '--snapshot',
    snapshot,
    '--assume-complete',
    '--fail-on',
    'error',
    '-o',
    'json',
  ]
  const { code, stdout } = await runCli(args, { home })
  const findings = JSON.parse(stdout).findings.map(
    ({ object, message }: { object: { name: string }; message: string }) => `${object.name}: ${message}`,
  )
  expect({ code, findings: findings.sort() }).toEqual({
    code: 1,
    findings: ['scan: New Pods: Denied.', 'web: New Pods: Denied.'],
  })
})
