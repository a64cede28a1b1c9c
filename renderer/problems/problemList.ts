/** Merges the root causes from the graph with admission findings, health checks and certificates. */
import type { Finding, FindingsView } from '../../shared/admission/findings/index.ts'
import { commonName, spanInWords } from '../../shared/admission/index.ts'
import type {
  CertificatePlace,
  ClusterProblem,
  ClusterProblems,
  ControlPlane,
  HealthReport,
} from '../../shared/ipc/index.ts'
import type { LinkedObject } from '../../shared/kinds/index.ts'

/** A row of the problem list. */
export interface Problem extends Omit<ClusterProblem, 'responsible'> {
  /** Null if no object is responsible, as for the API server's health checks. */
  readonly responsible: LinkedObject | null
  /** The key of the finding that has the fix. Empty if there is none. */
  readonly finding: string
}

/** Each input is null until it has loaded. */
export interface ProblemInputs {
  readonly graph: ClusterProblems | null
  readonly findings: FindingsView | null
  readonly controlPlane: ControlPlane | null
}

export interface ProblemList {
  /** The worst first. */
  readonly problems: readonly Problem[]
  /** Includes problems beyond the limit of the list. */
  readonly count: number
  /** The number of findings that are risks but not failures. They are not counted as problems. */
  readonly risks: number
}

const day = 86_400_000
const stateOrder: readonly Problem['state'][] = ['degraded', 'progressing', 'unknown']
const expiryFindings: readonly Finding['id'][] = [
  'ca-bundle-expired',
  'ca-bundle-expires',
  'serving-certificate-expires',
]
const noImpact = { affected: [], affectedCount: 0, podCount: 0, since: 0, finding: '' } as const

export function listProblems({ graph, findings, controlPlane }: ProblemInputs, now: number): ProblemList {
  const problems: Problem[] = [
    ...healthProblems(controlPlane?.health ?? []),
    ...(graph?.problems ?? []).map(problem => ({ ...problem, finding: '' })),
  ]
  const rowOf = new Map<string, number>()
  for (const [row, { responsible }] of problems.entries())
    if (responsible !== null && !rowOf.has(objectKey(responsible))) rowOf.set(objectKey(responsible), row)
  // A problem joins the row that has any of its keys, so that a broken webhook is listed once.
  const add = (problem: Problem, keys: readonly string[]): void => {
    const row = keys.map(key => rowOf.get(key)).find(found => found !== undefined) ?? problems.length
    const existing = problems[row]
    problems[row] = existing === undefined ? problem : merge(existing, problem)
    for (const key of keys) if (!rowOf.has(key)) rowOf.set(key, row)
  }
  const failing = findings?.findings.filter(isProblem) ?? []
  for (const finding of failing) {
    const objects = finding.objects.map(({ kind, ref }) => ({
      kind,
      namespace: ref.namespace,
      name: ref.name,
      ref,
    }))
    // Several webhook configurations often share one CA, which the evidence names.
    const caKeys = expiryFindings.includes(finding.id) ? finding.evidence : []
    add(findingProblem(finding, objects[0] ?? null), [...objects.map(objectKey), ...caKeys])
  }
  for (const certificate of controlPlane?.certificates.items ?? []) {
    const problem = certificateProblem(certificate, controlPlane?.takenAt || now)
    if (problem !== null) add(problem, problem.responsible === null ? [] : [objectKey(problem.responsible)])
  }
  return {
    problems: problems.sort((a, b) => stateOrder.indexOf(a.state) - stateOrder.indexOf(b.state)),
    count: problems.length + (graph === null ? 0 : graph.total - graph.problems.length),
    risks:
      findings?.findings.filter(finding => finding.severity !== 'info' && !isProblem(finding)).length ?? 0,
  }
}

export function objectKey({ kind, namespace, name }: LinkedObject): string {
  return `${kind}/${namespace}/${name}`
}

function merge(row: Problem, other: Problem): Problem {
  const known = [row.responsible, ...row.affected].map(object => object && objectKey(object))
  const added =
    other.responsible === null || known.includes(objectKey(other.responsible)) ? [] : [other.responsible]
  return {
    ...row,
    state: other.state === 'degraded' ? other.state : row.state,
    detail: row.detail.includes(other.detail)
      ? row.detail
      : `${row.detail}\n\n${other.title}: ${other.detail}`.trim(),
    affected: [...row.affected, ...added],
    affectedCount: row.affectedCount + added.length,
    finding: row.finding || other.finding,
  }
}

function isProblem({ id, severity }: Finding): boolean {
  return severity === 'high' || expiryFindings.includes(id)
}

function findingProblem(finding: Finding, responsible: LinkedObject | null): Problem {
  const { id, key, severity, title, evidence } = finding
  return {
    ...noImpact,
    id: `finding ${key}`,
    code: id,
    state: severity === 'high' ? 'degraded' : 'progressing',
    title,
    detail: evidence.join('\n'),
    responsible,
    finding: key,
  }
}

/** `/livez` and `/readyz` share most checks, so they make one row. */
function healthProblems(reports: readonly HealthReport[]): readonly Problem[] {
  const failed = reports.filter(({ state }) => state === 'bad')
  if (failed.length === 0) return []
  const failingChecks = ({ checks }: HealthReport): HealthReport['checks'] =>
    checks.filter(check => !check.isHealthy)
  const names = [...new Set(failed.flatMap(failingChecks).map(({ name }) => name))].join(', ')
  const lines = failed.flatMap(report =>
    failingChecks(report).length === 0
      ? [`${report.path}: ${report.error?.message ?? 'failed'}`]
      : failingChecks(report).map(({ name, reason }) => `${report.path}: ${name}: ${reason}`),
  )
  const title = names === '' ? 'API server health check failed' : `API server health check failed: ${names}`
  return [
    {
      ...noImpact,
      id: 'health',
      code: 'health',
      state: 'degraded',
      title,
      detail: lines.join('\n'),
      responsible: null,
    },
  ]
}

const certificateOwners: Partial<Record<CertificatePlace['place'], { name: string; kind: string }>> = {
  server: { name: 'API server certificate', kind: '' },
  client: { name: 'Your client certificate', kind: '' },
  apiService: { name: 'CA bundle', kind: 'APIService' },
  conversion: { name: 'Conversion webhook CA bundle', kind: 'CustomResourceDefinition' },
}

function certificateProblem(certificate: CertificatePlace, now: number): Problem | null {
  const { place, ref, name, subject, issuer, notBefore, notAfter } = certificate
  const owner = certificateOwners[place]
  // Short-lived certificates are normally renewed when a third of their lifetime is left.
  const warningPeriod = Math.min(30 * day, (notAfter - notBefore) / 4)
  if (owner === undefined || (notBefore <= now && notAfter - now > warningPeriod)) return null
  const isValid = notBefore <= now && now < notAfter
  const span = spanInWords(notAfter, now)
  const status = isValid ? `expires in ${span}` : notBefore > now ? 'is not valid yet' : `expired ${span}`
  return {
    ...noImpact,
    id: `certificate ${place} ${name}`,
    code: 'certificate',
    state: isValid ? 'progressing' : 'degraded',
    title: `${owner.name} ${status}`,
    detail: `Certificate ${commonName(subject)}, issued by ${commonName(issuer)}, is valid from ${new Date(notBefore).toISOString()} to ${new Date(notAfter).toISOString()}.`,
    responsible: ref && { kind: owner.kind, namespace: '', name, ref },
  }
}
