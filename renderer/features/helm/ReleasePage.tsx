import { type ReactNode, useState } from 'react'
import { CauseNotice } from '#renderer/components/problems/CauseNotice.tsx'
import { LinkedMessage } from '#renderer/components/problems/LinkedMessage.tsx'
import { useProblems } from '#renderer/components/problems/ProblemWatchers.tsx'
import { Age, Banner, Button, Chip, EmptyState, Tabs } from '#renderer/components/ui/index.ts'
import { CaveatScope, ScopeCaveatChip } from '#renderer/components/view/CaveatScope.tsx'
import { LoadingOrError } from '#renderer/components/view/LoadingOrError.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { useContextEntry, useIsViewActive, useStream } from '#renderer/platform/live/index.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import { findProblemsForObject, type HelmResource, type HelmRevision } from '#shared/ipc/index.ts'
import { applicationGroupId } from '#shared/kinds/index.ts'
import { ChangesTab } from './ChangesTab.tsx'
import { ContentTab, isContentTab } from './ContentTab.tsx'
import styles from './Helm.module.css'
import { HistoryTab } from './HistoryTab.tsx'
import { DriftTab, ResourcesTab } from './ResourceTabs.tsx'
import { RevisionSelect } from './RevisionSelect.tsx'
import { describeListError, StaleBanner, StatusChip } from './status.tsx'

export interface ReleasePageProps extends ContextProps {
  readonly namespace: string
  readonly name: string
  readonly tab: string
}

const tabTitles = ['Changes', 'Resources', 'Drift', 'History', 'Values', 'Manifest', 'Hooks', 'Notes']

export function ReleasePage(props: ReleasePageProps): ReactNode {
  const { context, namespace, name } = props
  const { value, error } = useStream('helm.history', { context, namespace, name })
  const latest = value?.revisions[0]
  if (value === null || value.isLoading) return <LoadingOrError noun="the release" error={error} />
  if (latest === undefined)
    return (
      <EmptyState
        tone={value.gap === null ? undefined : 'unknown'}
        title={value.gap === null ? 'Release not found' : 'Could not read the release'}
        detail={
          value.gap === null
            ? `Namespace ${namespace} has no Helm release named ${name}.`
            : describeListError(value.gap)
        }
        actions={<a href={urlFor.helm(context)}>All releases</a>}
      />
    )
  return (
    <div className="pane surface">
      <StaleBanner value={value} error={error} />
      <CaveatScope>
        <Release {...props} latest={latest} revisions={value.revisions} />
      </CaveatScope>
    </div>
  )
}

interface ReleaseProps extends ReleasePageProps {
  readonly latest: HelmRevision
  readonly revisions: readonly HelmRevision[]
}

function Release({ context, namespace, name, tab, latest, revisions }: ReleaseProps): ReactNode {
  const [isRevealed, setIsRevealed] = useState(false)
  // Leaving the page hides the values again.
  if (!useIsViewActive() && isRevealed) setIsRevealed(false)
  /** Null follows the latest revision. */
  const [pinnedRevision, setPinnedRevision] = useState<number | null>(null)
  const revision = revisions.find(candidate => candidate.revision === pinnedRevision) ?? latest
  const selectRevision = (revisionNumber: number): void =>
    setPinnedRevision(revisionNumber === latest.revision ? null : revisionNumber)
  const resources = useStream('helm.resources', { context, storage: revision.storage, reveal: isRevealed })
  const tabs = tabTitles.map(title => ({
    id: title.toLowerCase(),
    title,
    badge: renderTabBadge(title, resources.value?.resources ?? []),
  }))
  const selectedTab = tabs.some(({ id }) => id === tab) ? tab : revisions.length > 1 ? 'changes' : 'resources'
  const selectTab = (id: string): void =>
    navigate(urlFor.helm(context, namespace, name, id), { replace: true })
  // Skip problems caused by the release itself, because the header already shows them.
  const cause = findProblemsForObject(useProblems(context), { kind: 'HelmRelease', namespace, name }).find(
    ({ responsibleObject }) => responsibleObject.kind !== 'HelmRelease',
  )
  const tabProps = { context, revision, reveal: isRevealed }
  const showChanges = (revisionNumber: number): void => {
    selectRevision(revisionNumber)
    selectTab('changes')
  }
  return (
    <>
      <Header context={context} latest={latest}>
        <RevisionSelect label="Revision" revisions={revisions} value={revision} onChange={selectRevision} />
        <Button onPress={() => setIsRevealed(!isRevealed)}>
          {isRevealed ? 'Hide values' : 'Reveal values'}
        </Button>
      </Header>
      {cause && (
        <div className={styles.cause}>
          <CauseNotice context={context} cause={cause} />
        </div>
      )}
      {latest.upgradeBlocker !== '' && (
        <Banner tone={latest.failure ? 'bad' : 'warning'}>{latest.upgradeBlocker}</Banner>
      )}
      {revision !== latest && (
        <Banner tone="unknown" actions={<Button onPress={() => setPinnedRevision(null)}>Show latest</Button>}>
          {`Showing revision ${revision.revision}. The latest revision is ${latest.revision}.`}
        </Banner>
      )}
      <Tabs
        label="Release"
        items={tabs}
        selected={selectedTab}
        onSelect={selectTab}
        end={<ScopeCaveatChip />}
      >
        {selectedTab === 'changes' && (
          <ChangesTab key={revision.revision} {...tabProps} revisions={revisions} />
        )}
        {selectedTab === 'resources' && (
          <ResourcesTab {...tabProps} {...resources} onShowDrift={() => selectTab('drift')} />
        )}
        {selectedTab === 'drift' && <DriftTab {...tabProps} {...resources} />}
        {selectedTab === 'history' && (
          <HistoryTab context={context} revisions={revisions} onShowDiff={showChanges} />
        )}
        {isContentTab(selectedTab) && (
          <ContentTab {...tabProps} tab={selectedTab} onReveal={() => setIsRevealed(true)} />
        )}
      </Tabs>
    </>
  )
}

function renderTabBadge(title: string, resources: readonly HelmResource[]): ReactNode {
  const degradedCount = resources.filter(({ health }) => health?.state === 'degraded').length
  const driftedCount = resources.filter(({ drift }) => ['drifted', 'missing'].includes(drift.state)).length
  if (title === 'Resources' && degradedCount > 0) return <Chip tone="bad">{`${degradedCount} degraded`}</Chip>
  return title === 'Drift' && driftedCount > 0 && <Chip tone="warning">{driftedCount}</Chip>
}

interface HeaderProps extends ContextProps {
  readonly latest: HelmRevision
  readonly children: ReactNode
}

function Header({ context, latest, children }: HeaderProps): ReactNode {
  const { namespace, name, status, chart, appVersion, updatedAt, description } = latest
  const groupId = applicationGroupId({ source: 'Helm release', name, namespace })
  const namespaceResource = { group: '', version: 'v1', resource: 'namespaces' }
  const message = <LinkedMessage context={context} namespace={namespace} text={description} />
  return (
    <header className={styles.header} data-context-color={useContextEntry(context)?.color ?? 0}>
      <p className={styles.facts}>
        <a href={urlFor.helm(context)}>Helm release</a>
        <a href={urlFor.object(context, { resource: namespaceResource, namespace: '', name: namespace })}>
          {namespace}
        </a>
        {chart !== '' && <span>{`Chart ${chart}`}</span>}
        {appVersion !== '' && <span>{`App version ${appVersion}`}</span>}
        {updatedAt > 0 && (
          <span>
            Updated <Age since={updatedAt} /> ago
          </span>
        )}
      </p>
      <div className="wrapping-row">
        <h1 className="mono-text view-title">{name}</h1>
        <StatusChip status={status} isFailing={latest.failure !== null} />
        <span className={styles.description}>{status !== 'failed' && message}</span>
        <a href={urlFor.map(context, namespace, groupId)}>Show in map</a>
        {children}
      </div>
      {status === 'failed' && (
        // biome-ignore lint/a11y/noNoninteractiveTabindex: a long error scrolls
        <p className={styles.error} tabIndex={0}>
          {message}
        </p>
      )}
    </header>
  )
}
