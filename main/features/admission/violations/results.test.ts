import { expect, it } from 'vitest'
import type { KubeObject } from '#shared/kube/index.ts'
import { groupByOwner, type OwnerResolver } from '#shared/policy/audit/owners.ts'
import { type ReportedFindings, readConstraint, readReport } from '#shared/policy/audit/reported.ts'
import type { AuditFinding } from '#shared/policy/audit/types.ts'
import { countResults, filterByScope, filterRows, groupRows, mergeResults, sortRows } from './results.ts'

const pod = (name: string, namespace = 'shop') => ({ apiVersion: 'v1', kind: 'Pod', namespace, name })
const createObject = (kind: string, rest: object): KubeObject => ({
  apiVersion: 'x/v1',
  kind,
  metadata: { name: 'require-owner' },
  ...rest,
})
const reportFindings = (
  results: unknown,
  scope: object | undefined = pod('web'),
): readonly ReportedFindings[] => [readReport(createObject('PolicyReport', { scope, results })) ?? []].flat()
const failure = (rest: object = {}) => ({
  source: 'kyverno',
  policy: 'labels',
  rule: 'team',
  result: 'fail',
  message: 'missing label',
  ...rest,
})
const constraintFindings = (
  names: readonly string[],
  totalViolations: number,
): readonly ReportedFindings[] => {
  const violations = names.map(name => ({
    ...pod(name),
    group: '',
    version: 'v1',
    enforcementAction: 'deny',
    message: 'truncated…',
  }))
  return [readConstraint(createObject('Owner', { status: { violations, totalViolations } })) ?? []].flat()
}
const auditFinding = (name: string, rest: Partial<AuditFinding> = {}): AuditFinding => ({
  engine: 'Gatekeeper',
  kind: 'ConstraintTemplate',
  policy: 'owner',
  binding: 'require-owner',
  effect: 'denied',
  message: 'full message',
  object: pod(name),
  ...rest,
})
const firstPage = { start: 0, count: 10 }

it('drops passed, skipped and malformed results', () => {
  expect(
    reportFindings([
      failure({ result: 'pass' }),
      failure({ result: 'skip' }),
      null,
      'x',
      { result: 'constructor' },
    ]),
  ).toEqual([])
  expect(reportFindings({ results: 1 })).toEqual([])
})

it.each([
  [{}, 'ClusterPolicy', 'labels'],
  [{ policy: 'shop/labels' }, 'Policy', 'labels'],
  [{ source: 'KyvernoValidatingPolicy' }, 'ValidatingPolicy', 'labels'],
  [{ source: 'KyvernoValidatingPolicy', policy: 'shop/labels' }, 'NamespacedValidatingPolicy', 'labels'],
  [{ source: 'Trivy', policy: 'a/b' }, 'Trivy', 'a/b'],
])('attributes a result with the fields %j to %s %s', (result, kind, policy) => {
  expect(reportFindings([failure(result)])[0]?.findings).toMatchObject([{ kind, policy, effect: 'reported' }])
})

it('deduplicates a result across reports and keeps the latest time', () => {
  const reports = [5, 9, 7].flatMap(seconds => reportFindings([failure({ timestamp: { seconds } })]))
  expect(mergeResults([], [], reports).rows).toMatchObject([{ time: 9000 }])
})

it('reports that a constraint status is capped until an audit finds the remaining violations', () => {
  const reported = constraintFindings(['a'], 3)
  const reportedOnly = mergeResults([], [], reported)
  expect(reportedOnly.truncations).toEqual([
    { policy: 'owner', binding: 'require-owner', listed: 1, total: 3 },
  ])
  const withAudit = mergeResults(
    ['a', 'b', 'c'].map(name => auditFinding(name)),
    [],
    reported,
  )
  expect([withAudit.rows.map(({ message }) => message), withAudit.truncations]).toEqual([
    ['full message', 'full message', 'full message'],
    [],
  ])
  expect(countResults(withAudit, reportedOnly, item => item)).toMatchObject([
    { policy: 'owner', count: 3, reported: 1, isCapped: true, isPartial: false },
  ])
})

it('counts the violation of a generated native policy once, under its source', () => {
  const { effect, message, object, ...source } = auditFinding('a')
  const generatedFrom = { ...source, engine: 'Gatekeeper' }
  const nativeFinding = {
    kind: 'ValidatingAdmissionPolicy',
    policy: 'gatekeeper-owner',
    effect,
    message,
    object,
    generatedFrom,
  }
  const reported = [
    ...constraintFindings(['a'], 1),
    ...reportFindings([failure({ source: nativeFinding.kind, policy: nativeFinding.policy })], pod('a')),
  ]
  const { rows } = mergeResults([nativeFinding], [], reported)
  expect(groupRows(rows, 'policy')).toMatchObject([
    { name: 'owner', engine: 'Gatekeeper', violationCount: 1 },
  ])
})

it('sorts and groups rows, and filters them by namespace, object or text', () => {
  const notEvaluated = {
    engine: 'Kyverno',
    kind: 'ClusterPolicy',
    policy: 'labels',
    reason: 'Run a dry run.',
    objects: 4,
  }
  const results = mergeResults(
    [auditFinding('b'), auditFinding('a', { object: pod('a', 'lab') })],
    [notEvaluated],
    reportFindings([failure()]),
  )
  const names = (rows: readonly AuditFinding[]) => rows.map(({ object }) => object.name)
  expect(names(sortRows(results.rows))).toEqual(['a', 'b', 'web', ''])
  expect(names(filterByScope(results, { namespaces: ['lab'] }).rows)).toEqual(['a', ''])
  expect(names(filterByScope(results, { object: { ...pod('web'), group: '' } }).rows)).toEqual(['web'])
  expect(names(filterRows(results.rows, { ...firstPage, text: 'REPORT shop/' }))).toEqual(['web'])
  expect(names(filterRows(results.rows, { ...firstPage, groupBy: 'namespace', group: 'shop' }))).toEqual([
    'b',
    'web',
  ])
  expect(groupRows(results.rows, 'policy')).toMatchObject([
    { violationCount: 2 },
    { violationCount: 1, otherCount: 4 },
  ])
})

it("groups a workload's results into one row per rule and result", () => {
  const web = { ...pod('web'), apiVersion: 'apps/v1', kind: 'Deployment' }
  const ownerOf: OwnerResolver = item => (item.name.startsWith('web-') ? web : item)
  const results = mergeResults(
    [],
    [],
    [
      ...reportFindings([failure(), failure({ rule: 'cost' })], pod('web-1')),
      ...reportFindings([failure(), failure({ rule: 'cost', result: 'error' })], pod('web-2')),
      ...reportFindings([failure({ rule: 'autogen-team', message: 'template' })], web),
      ...reportFindings([failure()], pod('web')),
    ],
  )
  const rows = groupByOwner(results.rows, ownerOf)
  expect(
    rows.map(({ object, effect, message, members }) => [object.kind, effect, message, members?.length]),
  ).toEqual([
    ['Deployment', 'reported', 'template', 3],
    ['Deployment', 'reported', 'missing label', 1],
    ['Deployment', 'error', 'missing label', 1],
    ['Pod', 'reported', 'missing label', undefined],
  ])
  expect(countResults(results, results, ownerOf)).toMatchObject([{ count: 3, reported: 3 }])
  expect(groupRows(rows, 'policy')).toMatchObject([{ violationCount: 3 }])
  expect(filterRows(rows, { ...firstPage, text: 'web-1' })).toHaveLength(2)
})

it('counts the violation of a Namespace in that namespace', () => {
  const object = { apiVersion: 'v1', kind: 'Namespace', namespace: '', name: 'shop' }
  const results = filterByScope(mergeResults([auditFinding('shop', { object })], [], []), {
    namespaces: ['shop'],
  })
  expect(countResults(results, results, item => item, true)).toMatchObject([
    { objectNamespace: 'shop', count: 1 },
  ])
})
