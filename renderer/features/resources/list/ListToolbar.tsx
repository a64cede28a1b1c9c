import { useState } from 'react'
import { createObject } from '#renderer/components/panels/create.ts'
import { focusRows, getHideableColumns } from '#renderer/components/table/index.ts'
import {
  Age,
  Button,
  Chip,
  DropdownButton,
  FilterField,
  Menu,
  MultiSelect,
} from '#renderer/components/ui/index.ts'
import { useContextEntry, useNamespaces } from '#renderer/platform/live/index.ts'
import { kindKey } from '../kinds.ts'
import { toMenuEntries } from '../OperationButtons.tsx'
import { useIsCreateDenied, usePermissions } from '../permissions.ts'
import { ContextsSelect } from './ContextsSelect.tsx'
import { CopyMenu } from './CopyMenu.tsx'
import { getFilterHint } from './filterHint.ts'
import type { ListModel } from './listModel.ts'
import styles from './ResourceList.module.css'
import { SelectorFields } from './SelectorFields.tsx'
import { saveColumnPreferences } from './useColumnPreferences.ts'
import { type ListUsage, usageColumns } from './useListUsage.ts'

/** The list's context, filter, selector, column and copy controls. */
export function ListToolbar(props: ListModel) {
  const { context, plural, query, snapshot, selected, onChange } = props
  const [showSelectors, setShowSelectors] = useState(false)
  const hasSelectors = showSelectors || query.labelSelector !== '' || query.fieldSelector !== ''
  const hint = getFilterHint(query.filter, snapshot.columns)
  return (
    <div className={styles.toolbar} role="toolbar" aria-label={`${plural} toolbar`}>
      <ContextsSelect primary={context} merged={query.merged} onChange={merged => onChange({ merged })} />
      <div className={styles.filter}>
        <FilterField
          label={`Filter ${plural}`}
          value={query.filter}
          onChange={filter => onChange({ filter })}
          onSubmit={focusRows}
        />
      </div>
      <Button isPressed={hasSelectors} onPress={() => setShowSelectors(!showSelectors)}>
        Selectors
      </Button>
      <span className="push-right" />
      <MetricsStatusChip usage={props.usage} />
      {selected.size > 0 && <Chip>{`${selected.size} selected`}</Chip>}
      <ActionsMenu {...props} />
      <CreateButton {...props} />
      <CopyMenu {...props} />
      <ColumnChooser {...props} />
      <span className={styles.details}>
        <Button isPressed={props.isInspectorOpen} keys="i" onPress={props.onToggleInspector}>
          Details
        </Button>
      </span>
      {hint !== null && (
        <p className={styles.filterHint} role="status">
          {hint}
        </p>
      )}
      {hasSelectors && <SelectorFields {...props} autoFocus={showSelectors} />}
    </div>
  )
}

/** Runs access reviews only when the menu is hovered or focused, rather than for every active row. */
function ActionsMenu({ context, operations, targetRows, snapshot, refOf }: ListModel) {
  const row = targetRows[0] ?? snapshot.rows[0]
  const [checkedKey, setCheckedKey] = useState<string | undefined>()
  const ref = row !== undefined && row.key === checkedKey ? refOf(row) : null
  const { allows } = usePermissions(row?.context ?? context, ref, operations)
  if (operations.length === 0) return null
  const allowedEntries = toMenuEntries(operations.filter(allows))
  const noPermissionEntry = {
    id: 'none',
    label: 'No permission to change these objects',
    isDisabled: true,
    run: () => undefined,
  }
  const checkAccess = () => setCheckedKey(row?.key)
  return (
    <span onPointerEnter={checkAccess} onFocusCapture={checkAccess}>
      <Menu
        label="Actions"
        trigger={<DropdownButton>Actions</DropdownButton>}
        entries={allowedEntries.length > 0 ? allowedEntries : [noPermissionEntry]}
      />
    </span>
  )
}

/** Hidden if the user cannot create the kind in the default namespace or any listed namespace. */
function CreateButton({ context, resource, kind, query }: ListModel) {
  const entry = useContextEntry(context)
  const { names, incompleteContexts } = useNamespaces([context])
  const supportsCreate =
    kind?.verbs.includes('create') && entry?.origin !== 'snapshot' && query.merged.length === 0
  const defaultNamespace = kind?.namespaced ? query.namespaces[0] || entry?.namespace || 'default' : ''
  const allNamespaces = incompleteContexts.length === 0 ? names : []
  const listedNamespaces =
    defaultNamespace === '' ? [''] : query.namespaces.length > 0 ? query.namespaces : allNamespaces
  const isDefaultDenied = useIsCreateDenied(context, resource, supportsCreate ? [defaultNamespace] : [])
  const isDenied = useIsCreateDenied(context, resource, isDefaultDenied ? listedNamespaces : [])
  if (kind === null || !supportsCreate || isDenied) return null
  return <Button onPress={() => createObject(context, kind, query.namespaces[0])}>Create</Button>
}

function ColumnChooser({ snapshot, resource, query, columns: preferences, usage, onChange }: ListModel) {
  const columns = [...getHideableColumns(snapshot.columns), ...(usage.hasUsage ? usageColumns : [])]
  const isShown = (name: string, priority: number) =>
    !preferences.hidden.includes(name) && (preferences.isWide || priority === 0)
  const visibleNames = columns.filter(({ name, priority }) => isShown(name, priority)).map(({ name }) => name)
  const selectColumns = (ids: readonly string[]) => {
    const isWide = columns.some(({ name, priority }) => priority > 0 && ids.includes(name))
    const hidden = columns
      .filter(({ name, priority }) => !ids.includes(name) && (isWide || priority === 0))
      .map(({ name }) => name)
    saveColumnPreferences(kindKey(resource), { isWide, hidden })
    // The user's selection overrides the columns in the URL.
    if (query.isWide || query.hidden.length > 0) onChange({ isWide: false, hidden: [] })
  }
  const hasWidths = Object.keys(preferences.widths).length > 0
  return (
    <MultiSelect
      label="Columns"
      placeholder="name only"
      isSelectionHidden
      options={columns.map(({ name, priority }) => ({
        id: name,
        label: priority > 0 ? `${name} · wide` : name,
      }))}
      selected={visibleNames}
      onChange={selectColumns}
      note={
        <>
          To resize a column, drag the edge of its header, or focus the edge and press the arrow keys.{' '}
          {hasWidths && (
            <Button variant="quiet" onPress={() => saveColumnPreferences(kindKey(resource), { widths: {} })}>
              Reset widths
            </Button>
          )}
        </>
      }
    />
  )
}

/** A chip shown when the list's metrics are forbidden or stale. */
export function MetricsStatusChip({ usage }: { readonly usage: ListUsage }) {
  const problem = usage.metrics.find(
    ({ state, sampledAt }) => state === 'denied' || (state === 'failing' && sampledAt > 0),
  )
  if (problem === undefined) return null
  return (
    <Chip tone={problem.state === 'denied' ? 'unknown' : 'warning'} title={problem.error?.message}>
      {problem.state === 'denied' ? (
        'No permission to list metrics'
      ) : (
        <>
          Metrics are <Age since={problem.sampledAt} /> old
        </>
      )}
    </Chip>
  )
}
