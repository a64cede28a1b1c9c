import { type ReactNode, useCallback, useEffect, useRef, useState } from 'react'
import { focusRows } from '#renderer/components/table/index.ts'
import { Banner, Button, FilterField, useMinWidth } from '#renderer/components/ui/index.ts'
import styles from './Contexts.module.css'
import { ContextTable } from './ContextTable.tsx'
import { FileProblems } from './FileProblems.tsx'
import type { ContextListProps } from './props.ts'

/** The minimum window width, in pixels, for showing the details beside the table. */
const minWidthForDetails = 1180

/** Lists all contexts, whether open or not. */
export function ContextsView({ list, opener }: Pick<ContextListProps, 'list' | 'opener'>): ReactNode {
  const [filter, setFilter] = useState('')
  const [detailsOverride, setDetailsOverride] = useState<boolean | null>(null)
  const { hasSelection, onSelectionChange } = useDelayedSelection()
  const isWide = useMinWidth(minWidthForDetails)
  // Unless the user has toggled the details pane, show it only for a selected row in a wide window.
  const showDetails = detailsOverride ?? (hasSelection && isWide)
  const onToggleDetails = (): void => setDetailsOverride(!showDetails)
  return (
    <div className={styles.contexts}>
      <div className="toolbar">
        <h2 className="card-title">Contexts</h2>
        <div className={styles.filter}>
          <FilterField label="Filter contexts" value={filter} onChange={setFilter} onSubmit={focusRows} />
        </div>
        <span className="spacer" />
        <Button isPressed={showDetails} onPress={onToggleDetails} keys="i">
          Details
        </Button>
      </div>
      {list.hasShellFailed && (
        <Banner tone="warning">
          <strong>Contexts may be missing.</strong> Your login shell failed or timed out, so Gatehouse could
          not read variables such as <code>KUBECONFIG</code> and <code>HTTPS_PROXY</code>. Start Gatehouse
          from a terminal, or add your kubeconfig files here.
        </Banner>
      )}
      <FileProblems files={list.files} />
      <ContextTable
        {...{ list, filter, showDetails, onToggleDetails, onSelectionChange, opener }}
        onFilter={setFilter}
      />
    </div>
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
