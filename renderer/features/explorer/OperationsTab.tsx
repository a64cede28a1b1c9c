import { useMemo, useState } from 'react'
import { EmptyState, ErrorState, FilterField, SplitPane } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { useStream } from '#renderer/platform/live/index.ts'
import type { ApiCatalog, ApiOperationSummary } from '#shared/ipc/index.ts'
import styles from './Explorer.module.css'
import { MethodBadge } from './MethodBadge.tsx'
import { OperationPanel } from './OperationPanel.tsx'
import {
  buildOperationRows,
  filterOperations,
  getActionLabel,
  getAncestorIds,
  maxSearchResults,
} from './operationTree.ts'
import { Tree, type TreeRow } from './Tree.tsx'

export interface OperationsTabProps extends ContextProps {
  /** The ID of the selected operation, or empty if there is none. */
  readonly operation: string
  readonly onNavigate: (params: { readonly operation: string }) => void
}

/** A tree of all operations, with the selected operation beside it. */
export function OperationsTab({ context, operation, onNavigate }: OperationsTabProps) {
  const { value: catalog, error } = useStream('explorer.catalog', { context })
  if (error !== null) return <ErrorState title="Could not load API operations" error={error} />
  return (
    <SplitPane
      direction="columns"
      label="Resize API operation pane"
      initialPercent={68}
      first={
        <OperationTree
          catalog={catalog}
          selectedId={operation}
          onSelect={id => onNavigate({ operation: id })}
        />
      }
      second={
        operation === '' ? (
          <EmptyState
            title="Select an operation"
            detail="Build an API request, copy it as a curl or kubectl command, and see the response. Requests that change the cluster open for review first."
          />
        ) : (
          <OperationPanel key={operation} context={context} operationId={operation} />
        )
      }
    />
  )
}

interface OperationTreeProps {
  readonly catalog: ApiCatalog | null
  readonly selectedId: string
  readonly onSelect: (id: string) => void
}

const noOperations: readonly ApiOperationSummary[] = []

function OperationTree({ catalog, selectedId, onSelect }: OperationTreeProps) {
  const operations = catalog?.operations ?? noOperations
  const [filter, setFilter] = useState('')
  const [expandOverrides, setExpandOverrides] = useState<ReadonlyMap<string, boolean>>(new Map())
  const matches = useMemo(() => filterOperations(operations, filter), [operations, filter])
  const expanded = useMemo(() => {
    const selected = operations.find(({ id }) => id === selectedId)
    const ids = new Set(selected === undefined ? [] : getAncestorIds(selected))
    for (const [id, isOpen] of expandOverrides) {
      if (isOpen) ids.add(id)
      else ids.delete(id)
    }
    return ids
  }, [operations, selectedId, expandOverrides])
  const isFiltering = filter.trim() !== ''
  const rows = useMemo(
    () =>
      isFiltering ? buildSearchRows(matches, selectedId) : buildTreeRows(operations, expanded, selectedId),
    [isFiltering, matches, operations, expanded, selectedId],
  )
  const toggle = (id: string) => setExpandOverrides(new Map([...expandOverrides, [id, !expanded.has(id)]]))
  return (
    <section className="fill-column" aria-label="Operations">
      <div className={styles.filter}>
        <FilterField
          label="Filter operations"
          value={filter}
          onChange={setFilter}
          onSubmit={() => matches[0] && onSelect(matches[0].id)}
        />
      </div>
      <CatalogStatus catalog={catalog} matchCount={isFiltering ? matches.length : null} />
      {rows.length > 0 && (
        <Tree
          label="Operations"
          rows={rows}
          onToggle={toggle}
          onSelect={id => {
            if (operations.some(operation => operation.id === id)) onSelect(id)
          }}
        />
      )}
    </section>
  )
}

interface CatalogStatusProps {
  readonly catalog: ApiCatalog | null
  readonly matchCount: number | null
}

function CatalogStatus({ catalog, matchCount }: CatalogStatusProps) {
  const { operations = noOperations, pendingCount = 1, failures = [] } = catalog ?? {}
  const total = `${operations.length} operations`
  const limitNote = (matchCount ?? 0) > maxSearchResults ? `, showing the first ${maxSearchResults}` : ''
  const summary = matchCount === null ? total : `${matchCount} of ${total}${limitNote}`
  return (
    <div className={styles.notes}>
      <span role="status">{pendingCount > 0 ? `${summary}, loading OpenAPI documents…` : summary}</span>
      {failures.map(({ document, error }) => (
        <span key={document} className="error-text">
          {document}: {error.message}
        </span>
      ))}
    </div>
  )
}

function buildTreeRows(
  operations: readonly ApiOperationSummary[],
  expanded: ReadonlySet<string>,
  selectedId: string,
): readonly TreeRow[] {
  return buildOperationRows(operations, expanded).map(node =>
    node.type === 'group'
      ? {
          id: node.id,
          level: node.level,
          isExpanded: node.isExpanded,
          isSelected: false,
          content: (
            <>
              <span className="break-anywhere">{node.title}</span>
              <span className="caption-text">{node.detail}</span>
              <span className={styles.count}>{node.count}</span>
            </>
          ),
        }
      : toRow(node.operation, node.level, selectedId),
  )
}

function buildSearchRows(matches: readonly ApiOperationSummary[], selectedId: string): readonly TreeRow[] {
  return matches.slice(0, maxSearchResults).map(operation => ({
    ...toRow(operation, 1, selectedId),
    content: (
      <>
        <MethodBadge method={operation.method} />
        <code className={styles.pathText}>{operation.path}</code>
      </>
    ),
  }))
}

function toRow(operation: ApiOperationSummary, level: number, selectedId: string): TreeRow {
  return {
    id: operation.id,
    level,
    isSelected: operation.id === selectedId,
    content: (
      <>
        <MethodBadge method={operation.method} />
        <span className={operation.resource === '' ? styles.pathText : 'no-shrink'}>
          {getActionLabel(operation)}
        </span>
        <span className="truncated caption-text">{getScopeLabel(operation)}</span>
      </>
    ),
  }
}

/** Distinguishes namespaced collection operations from cluster-wide ones. */
function getScopeLabel({ path, action, resource }: ApiOperationSummary): string {
  if (resource === '' || action === 'connect' || path.includes('{name}')) return ''
  if (path.includes('{namespace}')) return 'namespaced'
  return action === 'list' || action === 'watch' ? 'everywhere' : ''
}
