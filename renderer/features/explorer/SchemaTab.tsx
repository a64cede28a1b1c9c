import { useMemo, useState } from 'react'
import { EmptyState, FilterField, SearchSelect, Select, SplitPane } from '#renderer/components/ui/index.ts'
import { useCall, useDiscovery } from '#renderer/platform/live/index.ts'
import type { ExplorerPlace } from '#renderer/routing/index.ts'
import type { SchemaField } from '#shared/ipc/index.ts'
import { apiVersionOf, type ContextId, parseApiVersion, type ResourceInfo } from '#shared/kube/index.ts'
import styles from './Explorer.module.css'
import { FieldDetail } from './FieldDetail.tsx'
import { FieldSummary } from './FieldSummary.tsx'
import { fieldKey } from './fieldKey.ts'
import type { KindPlace } from './kindPlace.ts'
import { Tree, type TreeRow } from './Tree.tsx'
import { useFieldTree } from './useFieldTree.ts'
import { VersionDifferences } from './VersionDifferences.tsx'

interface SchemaTabProps {
  readonly context: ContextId
  /** For example `apps/v1/Deployment`. Empty if no kind is selected. */
  readonly kind: string
  readonly path: string
  readonly onGo: (place: Partial<ExplorerPlace>) => void
}

/** Browses the OpenAPI schema of any kind. */
export function SchemaTab({ context, kind, path, onGo }: SchemaTabProps) {
  const discovery = useDiscovery(context)
  const resources = discovery?.resources ?? noResources
  const place = useMemo(() => placeOf(context, kind), [context, kind])
  const options = useMemo(() => kindOptions(resources), [resources])
  const versions = useMemo(
    () =>
      resources
        .filter(info => info.group === place?.group && info.kind === place.kind)
        .map(({ version }) => version),
    [resources, place],
  )
  const choose = (id: string) => onGo({ kind: id, path: '' })
  return (
    <div className={styles.view}>
      <div className={styles.bar}>
        <SearchSelect
          label="Kind"
          options={options}
          value={place === null ? '' : kind}
          onChange={choose}
          noneText="select a kind"
        />
        {place !== null && versions.length > 1 && (
          <Select
            label="Version"
            options={versions.map(id => ({ id, label: id }))}
            value={place.version}
            onChange={version => choose(kindId({ ...place, version }))}
          />
        )}
      </div>
      {place === null ? (
        <EmptyState
          title="Select a kind"
          detail="Browse the fields of a kind, with descriptions, types, defaults and validation rules."
        />
      ) : (
        <Kind key={kind} place={place} versions={versions} path={path} onGo={onGo} />
      )}
    </div>
  )
}

const noResources: readonly ResourceInfo[] = []

interface KindProps {
  readonly place: KindPlace
  readonly versions: readonly string[]
  readonly path: string
  readonly onGo: SchemaTabProps['onGo']
}

function Kind({ place, versions, path, onGo }: KindProps) {
  const [search, setSearch] = useState('')
  const tree = useFieldTree(place, path)
  const { context, group, version, kind } = place
  const found = useCall(
    'explorer.searchFields',
    search.trim() === '' ? null : { context, group, version, kind, text: search.trim().slice(0, 200) },
  )
  if (tree.error !== null)
    return (
      <EmptyState
        meaning="warning"
        title="No schema available"
        detail={tree.error.message}
        causes={tree.error.causes}
      />
    )
  const isSearch = search.trim() !== ''
  const rows = isSearch ? foundRows(found.value ?? [], path) : tree.rows
  return (
    <SplitPane
      direction="columns"
      label="Resize field details pane"
      share={50}
      first={
        <section className={styles.side} aria-label="Fields">
          <div className={styles.filter}>
            <FilterField label="Search fields and descriptions" value={search} onChange={setSearch} />
          </div>
          {isSearch && (
            <div className={styles.notes} role="status">
              {found.isLoading ? 'Searching…' : foundText(found.value?.length ?? 0)}
            </div>
          )}
          {rows.length > 0 && (
            <Tree
              label={`Fields of ${kind}`}
              rows={rows}
              onToggle={tree.toggle}
              onSelect={id => onGo({ path: id === rootKey ? '' : id })}
            />
          )}
        </section>
      }
      second={
        <div className={styles.detail}>
          <FieldDetail place={place} path={path} />
          {versions.length > 1 && <VersionDifferences place={place} versions={versions} />}
        </div>
      }
    />
  )
}

/** The key that `useFieldTree` uses for the kind itself. */
const rootKey = fieldKey([])

function foundText(count: number): string {
  if (count === 0) return 'No matching fields.'
  return count >= 300 ? 'Showing the first 300 fields. Refine your search.' : `${count} fields`
}

function foundRows(fields: readonly SchemaField[], path: string): readonly TreeRow[] {
  return fields.map(field => {
    const id = fieldKey(field.path)
    return {
      ...{ id, level: 1, isSelected: id === path },
      content: <FieldSummary field={field} isWhole />,
    }
  })
}

function kindOptions(resources: readonly ResourceInfo[]) {
  const seen = new Set<string>()
  return resources
    .filter(({ preferred }) => preferred)
    .flatMap(info => {
      const id = kindId(info)
      if (seen.has(id)) return []
      seen.add(id)
      return [
        { id, label: info.kind, detail: apiVersionOf(info), words: [info.resource, ...info.shortNames] },
      ]
    })
    .sort((a, b) => (a.label < b.label ? -1 : 1))
}

function kindId(place: { readonly group: string; readonly version: string; readonly kind: string }): string {
  return `${apiVersionOf(place)}/${place.kind}`
}

function placeOf(context: ContextId, kind: string): KindPlace | null {
  const slash = kind.lastIndexOf('/')
  return slash <= 0
    ? null
    : { context, ...parseApiVersion(kind.slice(0, slash)), kind: kind.slice(slash + 1) }
}
