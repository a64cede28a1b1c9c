import { useMemo, useState } from 'react'
import {
  EmptyState,
  ErrorState,
  FilterField,
  SearchSelect,
  Select,
  SplitPane,
} from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { useCall, useDiscovery } from '#renderer/platform/live/index.ts'
import type { ExplorerParams } from '#renderer/routing/index.ts'
import type { SchemaField } from '#shared/ipc/index.ts'
import { apiVersionOf, type ContextId, parseApiVersion, type ResourceInfo } from '#shared/kube/index.ts'
import styles from './Explorer.module.css'
import { FieldDetail } from './FieldDetail.tsx'
import { FieldSummary } from './FieldSummary.tsx'
import { toFieldKey } from './fieldKey.ts'
import type { ContextKindRef } from './kindRef.ts'
import { Tree, type TreeRow } from './Tree.tsx'
import { rootKey, useFieldTree } from './useFieldTree.ts'
import { VersionDifferences, type VersionDifferencesProps } from './VersionDifferences.tsx'

interface SchemaTabProps extends ContextProps {
  /** For example `apps/v1/Deployment`. Empty if no kind is selected. */
  readonly kind: string
  readonly path: string
  readonly onNavigate: (params: Partial<ExplorerParams>) => void
}

/** Browses the OpenAPI schema of any kind. */
export function SchemaTab(props: SchemaTabProps) {
  const { context, kind: kindId, onNavigate } = props
  const discovery = useDiscovery(context)
  const resources = discovery?.resources ?? noResources
  const kindRef = useMemo(() => parseKindId(context, kindId), [context, kindId])
  const options = useMemo(() => getKindOptions(resources), [resources])
  const versions = useMemo(
    () =>
      resources
        .filter(info => info.group === kindRef?.group && info.kind === kindRef.kind)
        .map(({ version }) => version),
    [resources, kindRef],
  )
  const selectKind = (id: string) => onNavigate({ kind: id, path: '' })
  return (
    <div className="pane">
      <div className={styles.bar}>
        <SearchSelect
          label="Kind"
          options={options}
          value={kindRef === null ? '' : kindId}
          onChange={selectKind}
          placeholder="select a kind"
        />
        {kindRef !== null && versions.length > 1 && (
          <Select
            label="Version"
            options={versions.map(id => ({ id, label: id }))}
            value={kindRef.version}
            onChange={version => selectKind(formatKindId({ ...kindRef, version }))}
          />
        )}
      </div>
      {kindRef === null ? (
        <EmptyState
          title="Select a kind"
          detail="Browse the fields of a kind, with descriptions, types, defaults and validation rules."
        />
      ) : (
        <KindSchemaView key={kindId} {...props} kindRef={kindRef} versions={versions} />
      )}
    </div>
  )
}

const formatKindId = (ref: Omit<ContextKindRef, 'context'>): string => `${apiVersionOf(ref)}/${ref.kind}`

const noResources: readonly ResourceInfo[] = []

type KindSchemaViewProps = SchemaTabProps & VersionDifferencesProps

function KindSchemaView({ kindRef, versions, path, onNavigate }: KindSchemaViewProps) {
  const [search, setSearch] = useState('')
  const tree = useFieldTree(kindRef, path)
  const results = useCall(
    'explorer.searchFields',
    search.trim() === '' ? null : { ...kindRef, text: search.trim().slice(0, 200) },
  )
  if (tree.error !== null) return <ErrorState tone="warning" title="No schema available" error={tree.error} />
  const isSearch = search.trim() !== ''
  const rows = isSearch ? buildSearchRows(results.value ?? [], path) : tree.rows
  return (
    <SplitPane
      direction="columns"
      label="Resize field details pane"
      initialPercent={50}
      first={
        <section className="fill-column" aria-label="Fields">
          <div className={styles.filter}>
            <FilterField label="Search fields and descriptions" value={search} onChange={setSearch} />
          </div>
          {isSearch && (
            <div className={styles.notes} role="status">
              {results.isLoading ? 'Searching…' : formatResultCount(results.value?.length ?? 0)}
            </div>
          )}
          {rows.length > 0 && (
            <Tree
              label={`Fields of ${kindRef.kind}`}
              rows={rows}
              onToggle={tree.toggle}
              onSelect={id => onNavigate({ path: id === rootKey ? '' : id })}
            />
          )}
        </section>
      }
      second={
        <div className={styles.detail}>
          <FieldDetail kindRef={kindRef} fieldKey={path} />
          {versions.length > 1 && <VersionDifferences kindRef={kindRef} versions={versions} />}
        </div>
      }
    />
  )
}

function formatResultCount(count: number): string {
  if (count === 0) return 'No matching fields.'
  return count >= 300 ? 'Showing the first 300 fields. Refine your search.' : `${count} fields`
}

function buildSearchRows(fields: readonly SchemaField[], path: string): readonly TreeRow[] {
  return fields.map(field => {
    const id = toFieldKey(field.path)
    return { id, level: 1, isSelected: id === path, content: <FieldSummary field={field} showPath /> }
  })
}

function getKindOptions(resources: readonly ResourceInfo[]) {
  const seen = new Set<string>()
  return resources
    .filter(({ preferred }) => preferred)
    .flatMap(info => {
      const id = formatKindId(info)
      if (seen.has(id)) return []
      seen.add(id)
      return [
        { id, label: info.kind, detail: apiVersionOf(info), aliases: [info.resource, ...info.shortNames] },
      ]
    })
    .sort((a, b) => (a.label < b.label ? -1 : 1))
}

function parseKindId(context: ContextId, id: string): ContextKindRef | null {
  const slash = id.lastIndexOf('/')
  return slash <= 0 ? null : { context, ...parseApiVersion(id.slice(0, slash)), kind: id.slice(slash + 1) }
}
