import { describe, expect, it } from 'vitest'
import type { Finding, FindingsView } from '../../shared/admission/findings/index.ts'
import type { ClusterProblem, ClusterProblems, ControlPlane } from '../../shared/ipc/index.ts'
import { coverageOf } from './coverage.ts'
import { listProblems, type ProblemInputs } from './problemList.ts'

const day = 86_400_000
const now = 400 * day
const ref = (name: string) => ({
  resource: { group: '', version: 'v1', resource: 'things' },
  namespace: '',
  name,
})
const cause = (
  title: string,
  state: ClusterProblem['state'],
  kind = 'Pod',
  name = title,
): ClusterProblem => ({
  ...{ id: title, code: 'image', state, title, detail: 'reported', since: 0 },
  ...{ affected: [], affectedCount: 1, podCount: 1, responsible: { kind, namespace: '', name, ref: null } },
})
const finding = (id: Finding['id'], severity: Finding['severity'], ...objects: string[]): Finding => ({
  ...{
    id,
    key: `${id} ${objects}`,
    severity,
    title: id,
    evidence: [`${id} of ${objects}`],
    why: '',
    docs: '',
  },
  fix: { words: 'Fix it.' },
  objects: objects.map(text => ({ kind: text.split('/')[0] ?? '', ref: ref(text.split('/')[1] ?? '') })),
})
const graph = (problems: ClusterProblem[] = [], more: Partial<ClusterProblems> = {}): ClusterProblems => ({
  ...{ problems, total: problems.length, complete: true, unreadable: [], staleSince: null, isPaused: false },
  ...more,
})
const findings = (all: Finding[] = [], more: Partial<FindingsView> = {}) =>
  ({ findings: all, sources: [], loading: 0, ...more }) as FindingsView
const controlPlane: ControlPlane = {
  takenAt: null,
  server: { version: '', platform: '', error: null },
  health: [],
  certificates: { sources: [], items: [], undecodable: [], connection: '' },
}
const healthy: ProblemInputs = { graph: graph(), findings: findings(), controlPlane }
const list = (inputs: Partial<ProblemInputs>) => listProblems({ ...healthy, ...inputs }, now)
const titles = (inputs: Partial<ProblemInputs>) => list(inputs).problems.map(({ title }) => title)

describe('the problem list', () => {
  it('ranks failing findings with degraded objects, and does not count risks', () => {
    const inputs = {
      graph: graph([cause('crash', 'degraded'), cause('pending', 'progressing')], { total: 102 }),
      findings: findings([
        finding('parameter-missing', 'high', 'Binding/a'),
        finding('ca-bundle-expires', 'medium', 'Webhook/b'),
        finding('policy-not-bound', 'medium', 'Policy/c'),
        finding('cost-grows', 'info', 'Policy/c'),
      ]),
    }
    expect(titles(inputs)).toEqual(['crash', 'parameter-missing', 'pending', 'ca-bundle-expires'])
    expect(list(inputs)).toMatchObject({ count: 104, risks: 1 })
  })

  it('lists a broken webhook once, with everything that is known about it', () => {
    const { problems } = list({
      graph: graph([cause('blocked', 'progressing', 'Webhook', 'a')]),
      findings: findings([
        finding('service-not-ready', 'high', 'Webhook/a', 'Service/hooks'),
        finding('webhook-deadlock', 'high', 'Webhook/a'),
        finding('service-not-ready', 'high', 'Webhook/b', 'Service/hooks'),
      ]),
    })
    expect(problems).toMatchObject([
      { title: 'blocked', state: 'degraded', finding: expect.stringMatching(/./) },
    ])
    expect(problems[0]?.detail).toMatch(/^reported.*service-not-ready.*webhook-deadlock.*Webhook\/b/s)
    expect(problems[0]?.affected).toMatchObject([{ kind: 'Webhook', name: 'b' }])
  })

  it('puts failing health checks first, in one row', () => {
    const checks = [{ name: 'etcd', isHealthy: false, reason: 'reason withheld' }]
    const health = (['/livez', '/readyz'] as const).map(path => ({
      path,
      state: 'bad' as const,
      checks,
      error: null,
      checkedAt: 1,
    }))
    expect(
      titles({ graph: graph([cause('crash', 'degraded')]), controlPlane: { ...controlPlane, health } }),
    ).toEqual(['API server health check failed: etcd', 'crash'])
  })

  it.each([
    [-365, -3, ['degraded: API server certificate expired 3 d ago']],
    [-365, 20, ['progressing: API server certificate expires in 20 d']],
    [1, 365, ['degraded: API server certificate is not valid yet']],
    [-365, 60, []],
    [-0.1, 0.4, []],
  ])('rates a certificate that is valid from day %d to day %d', (from, to, expected) => {
    const dates = { notBefore: now + from * day, notAfter: now + to * day }
    const items = [
      { place: 'server', ref: null, name: '', subject: 'CN=a', issuer: 'CN=b', ...dates } as const,
    ]
    const { problems } = list({
      controlPlane: { ...controlPlane, certificates: { ...controlPlane.certificates, items } },
    })
    expect(problems.map(({ state, title }) => `${state}: ${title}`)).toEqual(expected)
  })
})

describe('coverage', () => {
  const noErrors = { graph: null, findings: null, controlPlane: null }
  const error = { kind: 'denied', message: 'forbidden' } as const
  const gap = (name: string) => ({ gaps: [{ name, error }] })

  it.each<[string, Partial<ProblemInputs>, object]>([
    ['everything was read', {}, {}],
    ['objects are loading', { graph: graph([], { complete: false }) }, { isLoading: true }],
    ['findings are loading', { findings: findings([], { loading: 1 }) }, { isLoading: true }],
    ['health is loading', { controlPlane: null }, { isLoading: true }],
    ['a kind is forbidden', { graph: graph([], { unreadable: [{ kind: 'Node', error }] }) }, gap('Node')],
    [
      'webhooks are forbidden',
      { findings: findings([], { sources: [{ kind: 'W', state: 'unreadable', error }] }) },
      gap('W'),
    ],
    ['the connection is lost', { graph: graph([], { staleSince: 5 }) }, { staleSince: 5 }],
  ])('when %s', (_name, inputs, expected) => {
    const complete = { isLoading: false, gaps: [], staleSince: null }
    expect(coverageOf({ ...healthy, ...inputs }, noErrors)).toEqual({ ...complete, ...expected })
  })

  it('reports a failed stream as a gap', () => {
    const coverage = coverageOf({ ...healthy, graph: null }, { ...noErrors, graph: error })
    expect(coverage).toMatchObject({ isLoading: false, ...gap('Workloads') })
  })
})
