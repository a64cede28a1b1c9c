import { Age, formatTimestamp, StatusIcon } from '#renderer/components/ui/index.ts'
import type { ControlPlane, HealthReport } from '#shared/ipc/index.ts'
import { Card } from './Card.tsx'
import styles from './Overview.module.css'

/** Shows the API server's version and health. Failed checks appear in the Problems card. */
export function ServerCard({ controlPlane }: { readonly controlPlane: ControlPlane }) {
  const { server, health, takenAt } = controlPlane
  if (takenAt !== null) return <SnapshotCard server={server} takenAt={takenAt} />
  return (
    <Card title="API server" subtitle={`${server.version || 'version unknown'} ${server.platform}`}>
      <dl className={styles.details}>
        {health.map(report => (
          <HealthLine key={report.path} report={report} />
        ))}
      </dl>
    </Card>
  )
}

interface SnapshotCardProps {
  readonly server: ControlPlane['server']
  readonly takenAt: number
}

/** A snapshot has no API server, so show its approximate capture time instead. */
function SnapshotCard({ server, takenAt }: SnapshotCardProps) {
  return (
    <Card title="Snapshot">
      <dl className={styles.details}>
        <dt>Newest object timestamp</dt>
        <dd>
          {takenAt === 0 ? (
            'unknown'
          ) : (
            <>
              {formatTimestamp(takenAt)}
              <span className="secondary-text">
                <Age since={takenAt} /> ago
              </span>
            </>
          )}
        </dd>
        {server.kubeletVersion !== undefined && (
          <>
            <dt>Kubelet version</dt>
            <dd>
              <code>{server.kubeletVersion}</code>
            </dd>
          </>
        )}
      </dl>
    </Card>
  )
}

function HealthLine({ report }: { readonly report: HealthReport }) {
  const name = report.path === '/livez' ? 'Liveness' : 'Readiness'
  return (
    <>
      <dt>
        {name} <code className="secondary-text">{report.path}</code>
      </dt>
      <dd>
        <HealthStatus report={report} />
      </dd>
    </>
  )
}

function HealthStatus({ report }: { readonly report: HealthReport }) {
  const { state, checks, checkedAt } = report
  if (state === 'loading') return <span className="secondary-text">Checking…</span>
  const labels = {
    good: checks.length === 0 ? 'ok' : `all ${checks.length.toLocaleString()} checks pass`,
    bad: `failed (${report.error?.status ?? 'error'})`,
    unreadable: report.error?.kind === 'denied' ? 'forbidden' : 'unknown',
  }
  return (
    <span className={styles.line}>
      <StatusIcon tone={state === 'unreadable' ? 'unknown' : state} />
      {labels[state]}
      {state === 'good' && (
        <span className="secondary-text">
          <Age since={checkedAt} /> ago
        </span>
      )}
    </span>
  )
}
