import type { ReactNode } from 'react'
import { CapacityTotals } from '#renderer/components/charts/CapacityTotals.tsx'
import { useIsRecentlyVisible, useVisibleStream } from '#renderer/components/charts/useVisibleStream.ts'
import { useForegroundProblems, useProblems } from '#renderer/components/problems/ProblemWatchers.tsx'
import { ClockSkewNotice } from '#renderer/components/table/index.ts'
import { Age, Banner } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { useContextEntry } from '#renderer/platform/live/index.ts'
import type { Overview } from '#shared/ipc/index.ts'
import { CertificatesCard } from './CertificatesCard.tsx'
import { NodesCard } from './NodesCard.tsx'
import styles from './Overview.module.css'
import { ProblemsCard } from './ProblemsCard.tsx'
import { RisksCard } from './RisksCard.tsx'
import { ServerCard } from './ServerCard.tsx'
import { WorkloadsCard } from './WorkloadsCard.tsx'

/** Capacity requires watching full Pod objects. In larger clusters it is shown only on the Usage tab. */
const maxPodsForCapacity = 5000

/** The landing page of a context: problems and risks first, then capacity and inventory. */
export function OverviewView({ context }: ContextProps): ReactNode {
  useForegroundProblems(context, useIsRecentlyVisible())
  const report = useProblems(context)
  const { value: overview, error } = useVisibleStream('overview.view', { context })
  const controlPlane = useVisibleStream('overview.controlPlane', { context }).value
  const usage = useVisibleStream(
    'usage.cluster',
    overview !== null && canShowCapacity(overview) ? { context } : null,
  ).value
  const contextLabel = useContextEntry(context)?.label ?? context
  const namespaces = [...new Set(overview?.workloads.flatMap(({ source }) => source.namespaces))]
  return (
    <div className={styles.view}>
      {error !== null && <Banner tone="bad">{`Could not load the Overview: ${error.message}`}</Banner>}
      {report !== null && report.staleSince !== null && (
        <Banner tone="warning">
          Connection lost. This data is <Age since={report.staleSince} /> old. Reconnecting…
        </Banner>
      )}
      <ClockSkewNotice context={context} />
      <h1 className="visually-hidden">{`Overview of ${contextLabel}`}</h1>
      <div className={styles.page}>
        <ProblemsCard context={context} report={report} namespaces={namespaces} />
        <RisksCard context={context} areProblemsLoaded={report?.complete === true} />
        {usage !== null && <CapacityTotals usage={usage} />}
        {overview !== null && (
          <div className={styles.columns}>
            <div className="stack gap-3">
              <WorkloadsCard context={context} workloads={[...overview.workloads, overview.claims]} />
            </div>
            <div className="stack gap-3">
              <NodesCard context={context} overview={overview} />
              {controlPlane && (
                <>
                  <ServerCard controlPlane={controlPlane} />
                  <CertificatesCard context={context} certificates={controlPlane.certificates} />
                </>
              )}
            </div>
          </div>
        )}
      </div>
    </div>
  )
}

/** Totals are correct only if all nodes and Pods are readable. */
function canShowCapacity({ nodes, workloads }: Overview): boolean {
  const pods = workloads.find(({ source }) => source.kind === 'Pod')
  if (pods === undefined || pods.total > maxPodsForCapacity || nodes.total === 0) return false
  return ['live', 'stale'].includes(pods.source.state) && pods.source.namespaces.length === 0
}
