import type { ReactNode } from 'react'
import { CapacityTotals } from '#renderer/components/charts/CapacityTotals.tsx'
import { useIsRecentlyVisible, useVisibleStream } from '#renderer/components/charts/useVisibleStream.ts'
import { useForegroundProblems } from '#renderer/components/problems/ProblemWatchers.tsx'
import { ClockSkewNotice } from '#renderer/components/table/index.ts'
import { Age, Banner } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { useContextEntry, useSelectedNamespaces, useSettings } from '#renderer/platform/live/index.ts'
import type { Overview, OverviewSource } from '#shared/ipc/index.ts'
import { ownValue } from '#shared/kube/index.ts'
import { CertificatesCard } from './CertificatesCard.tsx'
import { Health } from './Health.tsx'
import { NamespaceQuestion } from './NamespaceQuestion.tsx'
import { NodesCard } from './NodesCard.tsx'
import styles from './Overview.module.css'
import { ScopeLine } from './ScopeLine.tsx'
import { ServerCard } from './ServerCard.tsx'
import { useScopedProblems } from './useScopedProblems.ts'
import { WorkloadsCard } from './WorkloadsCard.tsx'

/** Capacity requires watching full Pod objects. In larger clusters it is shown only on the Usage tab. */
const maxPodsForCapacity = 5000

/** The landing page of a context: problems and risks first, then capacity and inventory. */
export function OverviewView({ context }: ContextProps): ReactNode {
  useForegroundProblems(context, useIsRecentlyVisible())
  const selected = useSelectedNamespaces(context)
  const { report, hiddenCount } = useScopedProblems(context, selected)
  const { value: overview, error } = useVisibleStream('overview.view', { context, namespaces: [...selected] })
  const namespaceList = useVisibleStream('resources.namespaces', { context }).value
  const controlPlane = useVisibleStream('overview.controlPlane', { context }).value
  const usage = useVisibleStream(
    'usage.cluster',
    overview !== null && canShowCapacity(overview) ? { context } : null,
  ).value
  const contextLabel = useContextEntry(context)?.label ?? context
  const isAnswered = useSettings(settings => ownValue(settings?.defaultNamespaces, context) !== undefined)
  const pods = overview?.workloads.find(({ source }) => source.kind === 'Pod')?.source
  const hasNothing =
    selected.length === 0 && overview?.workloads.every(({ source }) => isForbidden(source)) === true
  const isAsking = namespaceList?.error?.kind === 'denied' && (!isAnswered || hasNothing)
  const showsResults = !(isAsking && hasNothing && !report?.total)
  const workloads = overview === null ? [] : [...overview.workloads, overview.claims]
  const readable = workloads.filter(({ source }) => !isForbidden(source))
  const sources = overview === null ? [] : [overview.nodes, ...workloads].map(({ source }) => source)
  const forbidden = sources.flatMap(({ kind, error }) => (error?.kind === 'denied' ? { kind, error } : []))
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
        {isAsking ? (
          <NamespaceQuestion context={context} canSkip={!hasNothing} />
        ) : (
          <ScopeLine
            context={context}
            selected={selected}
            list={namespaceList}
            pods={pods}
            hiddenCount={hiddenCount}
          />
        )}
        {showsResults && (
          <Health
            {...{ context, report, forbidden }}
            namespaces={selected}
            takenAt={controlPlane?.takenAt ?? null}
          />
        )}
        {usage !== null && <CapacityTotals usage={usage} />}
        {overview !== null && (
          <div className={styles.columns}>
            {readable.length > 0 && <WorkloadsCard context={context} workloads={readable} />}
            <div className="stack gap-3">
              {!isForbidden(overview.nodes.source) && <NodesCard context={context} overview={overview} />}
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

/** The caveat chip names these kinds, so they get no row or card. */
function isForbidden({ state, error }: OverviewSource): boolean {
  return state === 'unreadable' && error?.kind === 'denied'
}

/** Totals are correct only if all nodes and Pods are readable. */
function canShowCapacity({ nodes, workloads }: Overview): boolean {
  const pods = workloads.find(({ source }) => source.kind === 'Pod')
  if (pods === undefined || pods.total > maxPodsForCapacity || nodes.total === 0) return false
  return ['live', 'stale'].includes(pods.source.state) && pods.source.namespaces.length === 0
}
