import { type ReactNode, useState, useSyncExternalStore } from 'react'
import { create } from 'zustand'
import { Button, DataTable, ScrollRegion, Select } from '#renderer/components/ui/index.ts'
import { ReportMenu } from '#renderer/components/view/ReportMenu.tsx'
import { findContextEntry, useOpenContexts, useSessions, useSettings } from '#renderer/platform/live/index.ts'
import { pluralize } from '#shared/text/index.ts'
import styles from '../Contexts.module.css'
import { type ClusterGroup, GroupDialog } from '../groups/GroupDialog.tsx'
import { cancelOpening, openContexts, useOpenQueue } from '../groups/openQueue.ts'
import { ClusterRow } from './ClusterRow.tsx'

/** Outlives the page, which is unmounted while another view is shown. */
const useSummaryStore = create<{ readonly groupName: string; readonly checkedAfter: number }>()(() => ({
  groupName: '',
  checkedAfter: 0,
}))

const maxGroupButtons = 4
const columns = [
  'Cluster',
  'Version',
  'Problems',
  'Findings',
  'Enforced policies',
  'Upgrade blockers',
  'Checked',
].map(title => ({ title, headerClassName: 'sticky-header hint-text no-wrap' }))

export function useChosenGroup(): ClusterGroup | undefined {
  const groupName = useSummaryStore(state => state.groupName)
  return useSettings()?.clusterGroups.find(({ name }) => name === groupName)
}

export function chooseGroup(groupName: string): void {
  useSummaryStore.setState({ groupName })
}

export function openGroup({ name, contexts }: ClusterGroup): void {
  chooseGroup(name)
  openContexts(contexts)
}

/** One row for each open cluster, or for each context of the chosen group. */
export function ClusterSummary(): ReactNode {
  const group = useChosenGroup()
  const openIds = (useSessions() ?? []).map(({ context }) => context)
  const checkedAfter = useSummaryStore(state => state.checkedAfter)
  const isHidden = useSyncExternalStore(subscribeToVisibility, () => document.hidden)
  const contexts = [...new Set(group?.contexts ?? openIds)]
  return (
    <>
      <Toolbar group={group} />
      {contexts.length > 0 && (
        <ScrollRegion className={styles.summary} aria-label="Cluster summary">
          <DataTable caption="Clusters" columns={columns}>
            <tbody>
              {contexts.map(context => (
                <ClusterRow key={context} context={context} checkedAfter={isHidden ? null : checkedAfter} />
              ))}
            </tbody>
          </DataTable>
        </ScrollRegion>
      )}
    </>
  )
}

function subscribeToVisibility(listener: () => void): () => void {
  document.addEventListener('visibilitychange', listener)
  return () => document.removeEventListener('visibilitychange', listener)
}

function Toolbar({ group }: { readonly group: ClusterGroup | undefined }): ReactNode {
  const groups = useSettings()?.clusterGroups ?? []
  const openIds = useOpenContexts().map(({ id }) => id)
  const waitingCount = useOpenQueue(queue => queue.waiting.length)
  const [edited, setEdited] = useState<ClusterGroup | null>(null)
  const shownIds = group?.contexts.filter(id => openIds.includes(id)) ?? openIds
  return (
    <div className="toolbar">
      {groups.length === 0 ? (
        <h2 className="card-title">{openIds.length === 0 ? 'No open clusters' : 'Open clusters'}</h2>
      ) : (
        <Select
          label="Group"
          options={[
            { id: '', label: 'all open clusters' },
            ...groups.map(({ name }) => ({ id: name, label: name })),
          ]}
          value={group?.name ?? ''}
          onChange={chooseGroup}
        />
      )}
      {(group === undefined ? groups.slice(0, maxGroupButtons) : [group])
        .filter(({ contexts }) => contexts.some(id => !openIds.includes(id) && findContextEntry(id) !== null))
        .map(closed => (
          <Button key={closed.name} onPress={() => openGroup(closed)}>{`Open ${closed.name}`}</Button>
        ))}
      {group !== undefined && <Button onPress={() => setEdited(group)}>Edit group…</Button>}
      <Button onPress={() => setEdited({ name: '', contexts: openIds })}>New group…</Button>
      {waitingCount > 0 && (
        <Button onPress={cancelOpening}>{`Skip ${pluralize(waitingCount, 'queued context')}`}</Button>
      )}
      <span className="spacer" />
      {shownIds.length > 0 && (
        <Button onPress={() => useSummaryStore.setState({ checkedAfter: Date.now() })}>Check again</Button>
      )}
      {shownIds.length > 0 && <ReportMenu contexts={group?.contexts ?? openIds} />}
      {edited !== null && (
        <GroupDialog group={edited} onSaved={chooseGroup} onClose={() => setEdited(null)} />
      )}
    </div>
  )
}
