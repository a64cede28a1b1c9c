import type { ReactNode } from 'react'
import { Button, Icon, Tabs } from '#renderer/components/ui/index.ts'
import { useContextList } from '#renderer/platform/live/index.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import type { ContextList } from '#shared/ipc/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { showAddDialog } from './addDialogStore.ts'
import styles from './Contexts.module.css'
import { ContextsView } from './ContextsView.tsx'
import { FileDrop } from './FileDrop.tsx'
import { ClusterSummary, useChosenGroup } from './summary/ClusterSummary.tsx'
import { type ContextOpener, OpenContextDialog, useOpenContext } from './useOpenContext.tsx'

interface ClustersPageProps {
  /** The content of the Drift tab, or null to show the Summary tab. */
  readonly drift: ReactNode
}

const tabs = [
  { id: 'summary', title: 'Summary' },
  { id: 'drift', title: 'Drift' },
]

/** The home page. No cluster is contacted until its context is opened. */
export function ClustersPage({ drift }: ClustersPageProps): ReactNode {
  const list = useContextList()
  const opener = useOpenContext()
  const group = useChosenGroup()?.name ?? ''
  if (list === null) return null
  const selected = drift === null ? 'summary' : 'drift'
  const select = (id: string): void => {
    if (id !== selected) navigate(id === 'drift' ? urlFor.drift({ group }) : urlFor.contexts())
  }
  return (
    <FileDrop>
      <div className="pane surface">
        <Header list={list} opener={opener} />
        <Tabs label="Clusters sections" items={tabs} selected={selected} onSelect={select}>
          {drift ?? (
            <>
              <ClusterSummary />
              <ContextsView list={list} opener={opener} />
            </>
          )}
        </Tabs>
        <OpenContextDialog opener={opener} />
      </div>
    </FileDrop>
  )
}

function Header({ list, opener }: { readonly list: ContextList; readonly opener: ContextOpener }): ReactNode {
  const sample = list.contexts.find(({ origin }) => origin === 'sample')
  const contextCount = list.contexts.filter(({ origin }) => origin === 'kubeconfig').length
  const snapshotCount = list.contexts.filter(({ origin }) => origin === 'snapshot').length
  const counts = [
    ...(contextCount > 0 || snapshotCount === 0
      ? [`${pluralize(contextCount, 'context')} in ${pluralize(list.files.length, 'file')}`]
      : []),
    ...(snapshotCount > 0 ? [pluralize(snapshotCount, 'snapshot')] : []),
    ...(sample === undefined ? [] : ['the sample cluster']),
  ]
  return (
    <header className={styles.header}>
      <div className={styles.titles}>
        <h1 className="page-title">Clusters</h1>
        <p className="hint-text">
          {`${new Intl.ListFormat('en-GB').format(counts)}. Gatehouse connects and runs credential plugins only when you open a context.`}
        </p>
      </div>
      <div className="button-row">
        <Button onPress={() => showAddDialog('path')}>
          <Icon name="plus" /> Add kubeconfig
        </Button>
        <Button onPress={() => showAddDialog('paste')}>Paste kubeconfig</Button>
        <Button onPress={() => showAddDialog('snapshot')}>Open snapshot…</Button>
        {sample !== undefined && (
          <Button variant={contextCount === 0 ? 'primary' : 'plain'} onPress={() => opener.open(sample)}>
            Sample cluster
          </Button>
        )}
      </div>
    </header>
  )
}
