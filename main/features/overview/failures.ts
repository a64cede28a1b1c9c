import { commonName, formatTimeUntil } from '#shared/admission/model/certificates.ts'
import type { ClusterCertificate, ControlPlane, FailureReport, HealthReport } from '#shared/ipc/index.ts'
import type { Failure } from '#shared/kinds/index.ts'

const dayMs = 86_400_000
const apiServerFields = {
  responsibleObject: { kind: 'APIServer', namespace: '', name: '', ref: null },
  namespaces: null,
  since: 0,
}

export function getControlPlaneFailures({ health, certificates }: ControlPlane, now: number): FailureReport {
  return {
    failures: [
      ...getHealthFailures(health),
      ...certificates.items.flatMap(certificate => getCertificateFailure(certificate, now) ?? []),
    ],
    complete: health.every(({ state }) => state !== 'loading'),
    unreadable: health.flatMap(({ path, state, error }) =>
      state === 'unreadable' && error ? [{ kind: path, error }] : [],
    ),
    staleSince: null,
  }
}

/** `/livez` and `/readyz` share most checks, so they are reported as one failure. */
function getHealthFailures(reports: readonly HealthReport[]): readonly Failure[] {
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
  const detail = lines.join('\n')
  return [
    { ...apiServerFields, id: 'health', code: 'health', state: 'degraded', title, detail, effect: 'blocked' },
  ]
}

/** Omits the CA bundles of APIServices and conversion webhooks, which the admission checks cover. */
const certificateNames: Partial<Record<ClusterCertificate['location'], string>> = {
  server: 'API server certificate',
  client: 'Your client certificate',
}

function getCertificateFailure(certificate: ClusterCertificate, now: number): Failure | null {
  const { location, subject, issuer, notBefore, notAfter } = certificate
  const name = certificateNames[location]
  // Certificates are normally renewed with a third of their lifetime left, so warn only below a quarter.
  const warningPeriodMs = Math.min(30 * dayMs, (notAfter - notBefore) / 4)
  if (name === undefined || (notBefore <= now && notAfter - now > warningPeriodMs)) return null
  const isValid = notBefore <= now && now < notAfter
  const relativeTime = formatTimeUntil(notAfter, now)
  const invalidStatus = notBefore > now ? 'is not valid yet' : `expired ${relativeTime}`
  const status = isValid ? `expires in ${relativeTime}` : invalidStatus
  return {
    ...apiServerFields,
    id: `certificate ${location}`,
    code: 'certificate',
    state: isValid ? 'progressing' : 'degraded',
    title: `${name} ${status}`,
    detail: `Certificate ${commonName(subject)}, issued by ${commonName(issuer)}, is valid from ${new Date(notBefore).toISOString()} to ${new Date(notAfter).toISOString()}.`,
    effect: isValid ? 'stuck' : 'blocked',
  }
}
