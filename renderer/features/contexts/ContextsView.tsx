import { useCallback, useEffect, useRef, useState } from 'react'
import { focusRows } from '#renderer/components/table/index.ts'
import { Banner, Button, FilterField, Icon, useMinWidth } from '#renderer/components/ui/index.ts'
import { useContextList } from '#renderer/platform/live/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { showAddDialog } from './addDialogStore.ts'
import styles from './Contexts.module.css'
import { ContextTable } from './ContextTable.tsx'
import { FileDrop } from './FileDrop.tsx'
import { FileProblems } from './FileProblems.tsx'
import type { ContextListProps } from './props.ts'
import { OpenContextDialog, useOpenContext } from './useOpenContext.tsx'

/** The minimum window width, in pixels, for showing the details beside the table. */
const minWidthForDetails = 1180

/** The start page, which lists all contexts. No cluster is contacted until its context is opened. */
export function ContextsView() {
  const list = useContextList()
  const [filter, setFilter] = useState('')
  const [detailsOverride, setDetailsOverride] = useState<boolean | null>(null)
  const { hasSelection, onSelectionChange } = useDelayedSelection()
  const isWide = useMinWidth(minWidthForDetails)
  // Unless the user has toggled the details pane, show it only for a selected row in a wide window.
  const showDetails = detailsOverride ?? (hasSelection && isWide)
  const opener = useOpenContext()
  if (list === null) return null
  const sharedProps = {
    list,
    filter,
    onFilter: setFilter,
    showDetails,
    onToggleDetails: () => setDetailsOverride(!showDetails),
    opener,
  }
  return (
    <FileDrop>
      <div className="pane surface">
        <Header {...sharedProps} />
        {list.hasShellFailed && (
          <Banner tone="warning">
            <strong>Contexts may be missing.</strong> Your login shell failed or timed out, so Gatehouse could
            not read variables such as <code>KUBECONFIG</code> and <code>HTTPS_PROXY</code>. Start Gatehouse
            from a terminal, or add your kubeconfig files here.
          </Banner>
        )}
        <FileProblems files={list.files} />
        <ContextTable {...sharedProps} onSelectionChange={onSelectionChange} />
        <OpenContextDialog opener={opener} />
      </div>
    </FileDrop>
  )
}

const doubleClickMs = 500

/**
 * Reports a selection only after the double-click interval, so that the details pane does not intercept the
 * second click.
 */
function useDelayedSelection() {
  const [hasSelection, setHasSelection] = useState(false)
  const timer = useRef<ReturnType<typeof setTimeout>>(undefined)
  useEffect(() => () => clearTimeout(timer.current), [])
  const onSelectionChange = useCallback((isSelected: boolean) => {
    clearTimeout(timer.current)
    if (isSelected) timer.current = setTimeout(() => setHasSelection(true), doubleClickMs)
    else setHasSelection(false)
  }, [])
  return { hasSelection, onSelectionChange }
}

function Header({ list, filter, onFilter, showDetails, onToggleDetails, opener }: ContextListProps) {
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
        <h1 className="page-title">Contexts</h1>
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
      <div className={styles.tools}>
        <div className={styles.filter}>
          <FilterField label="Filter contexts" value={filter} onChange={onFilter} onSubmit={focusRows} />
        </div>
        <span className="spacer" />
        <Button isPressed={showDetails} onPress={onToggleDetails} keys="i">
          Details
        </Button>
      </div>
    </header>
  )
}
