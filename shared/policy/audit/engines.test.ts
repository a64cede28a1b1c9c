import { expect, it } from 'vitest'
import type { KubeObject } from '#shared/kube/index.ts'
import { createEngineTestCluster, createObject, pod } from '#test/support/admission/engines.ts'
import { resourceInfo } from '#test/support/admission/traceCluster.ts'
import type { ObjectAuditResult } from './auditor.ts'
import { type EngineAuditOptions, EngineAuditor } from './engines.ts'
import { formatAuditJson, formatAuditSarif } from './export.ts'
import { compareResults } from './impact.ts'
import { AuditCounter } from './tally.ts'
import type { AuditFinding } from './types.ts'

const user = { username: 'admin', groups: ['system:masters'] } as EngineAuditOptions['user']
const podRule = {
  apiGroups: [''],
  apiVersions: ['v1'],
  operations: ['CREATE', 'UPDATE'],
  resources: ['pods'],
}
const celPolicy = (spec: object = {}): KubeObject =>
  createObject('policies.kyverno.io/v1', 'ValidatingPolicy', 'deny-all', {
    spec: {
      matchConstraints: { resourceRules: [podRule] },
      validations: [{ expression: 'false', message: 'not allowed' }],
      ...spec,
    },
  })
const signaturePolicy = (kinds: readonly string[], failureAction = 'Enforce'): KubeObject =>
  createObject('kyverno.io/v1', 'ClusterPolicy', 'labels', {
    spec: {
      rules: [
        {
          name: 'team',
          match: { any: [{ resources: { kinds } }] },
          validate: { failureAction, manifests: {} },
        },
      ],
    },
  })

const createAuditor = (objects: readonly KubeObject[], isComparison = false): EngineAuditor =>
  new EngineAuditor(createEngineTestCluster(objects), { user, isComparison, isSelected: () => true })
const audit = (objects: readonly KubeObject[], isComparison = false): ObjectAuditResult =>
  createAuditor(objects, isComparison).audit(pod(), resourceInfo('v1', 'pods', 'Pod'))

it.each([
  ['the default Deny action', {}, 'denied'],
  ['the Warn action', { validationActions: ['Warn'] }, 'warned'],
  ['the Audit action', { validationActions: ['Audit'] }, 'audited'],
  ['no background scan', { evaluation: { background: { enabled: false } } }, 'denied'],
  [
    'a rule that matches only UPDATE',
    { matchConstraints: { resourceRules: [{ ...podRule, operations: ['UPDATE'] }] } },
    'denied',
  ],
])('finds one violation for a policy with %s', (_, spec, effect) => {
  expect(audit([celPolicy(spec)]).findings).toMatchObject([
    { engine: 'Kyverno', policy: 'deny-all', effect, message: 'not allowed' },
  ])
})

it('reports a rule that cannot be evaluated as unknown', () => {
  expect(audit([signaturePolicy(['Pod'])])).toMatchObject({
    evaluations: 0,
    findings: [{ rule: 'team', effect: 'unknown', message: expect.stringContaining('dry run') }],
  })
})

it('defers to a generated native policy only if that policy is bound', () => {
  const source = { ...celPolicy(), status: { generated: true } }
  const native = createObject('admissionregistration.k8s.io/v1', 'ValidatingAdmissionPolicy', 'vpol-deny-all')
  const binding = createObject(native.apiVersion, `${native.kind}Binding`, 'vpol-deny-all-binding')
  expect(audit([source, native]).findings).toHaveLength(1)
  expect(audit([source, native, binding]).findings).toEqual([])
  const finding = {
    kind: native.kind,
    policy: 'vpol-deny-all',
    binding: 'vpol-deny-all-binding',
  } as AuditFinding
  expect(createAuditor([source, native, binding]).withGeneratedFrom(finding).generatedFrom).toMatchObject({
    policy: 'deny-all',
  })
})

it.each([
  ['stops matching', [signaturePolicy(['Pod'])], [signaturePolicy(['Service'])], ['uncovered']],
  ['starts matching', [], [signaturePolicy(['Pod'])], ['unknown']],
  [
    'stops enforcing',
    [signaturePolicy(['Pod'])],
    [signaturePolicy(['Pod'], 'Audit')],
    ['unknown', 'unenforced'],
  ],
])('reports the impact of an unevaluated rule that %s', (_, before, after, types) => {
  expect(compareResults(audit(before, true), audit(after, true)).map(({ type }) => type)).toEqual(types)
})

it('exports engine results in a separate JSON field and as SARIF notes by default', () => {
  const { totals } = new AuditCounter()
  const engines = {
    policies: 1,
    totals,
    notEvaluated: [],
    gaps: ['Forbidden.'],
    findings: audit([celPolicy()]).findings,
  }
  const report = { findings: [], totals, gaps: [], assumptions: [], engines }
  expect(JSON.parse(formatAuditJson(report))).toMatchObject({
    findings: [],
    gaps: [],
    engines: { gaps: ['Forbidden.'], findings: [{}] },
  })
  const getSarifRun = (countEngines: boolean): unknown =>
    JSON.parse(formatAuditSarif({ ...report, countEngines }, '1')).runs[0]
  expect(getSarifRun(false)).toMatchObject({
    results: [{ level: 'note' }],
    invocations: [{ toolExecutionNotifications: [{ level: 'note' }] }],
  })
  expect(getSarifRun(true)).toMatchObject({
    results: [{ level: 'error' }],
    invocations: [{ toolExecutionNotifications: [{ level: 'warning' }] }],
  })
})
