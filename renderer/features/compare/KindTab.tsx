import { useMemo, useState } from 'react'
import { column, type LocalRow } from '#renderer/components/table/index.ts'
import { Button, EmptyState, FilterField, Loading, MultiSelect } from '#renderer/components/ui/index.ts'
import { CaveatChip } from '#renderer/components/view/CaveatChip.tsx'
import { toGap } from '#renderer/components/view/CaveatScope.tsx'
import { useContextEntry, useDiscovery, useNamespaces, useStream } from '#renderer/platform/live/index.ts'
import { kindKey } from '#shared/diff/index.ts'
import type { KindComparison, ObjectDifference } from '#shared/ipc/index.ts'
import { type ContextId, parseResource, type Resource, resourceKey } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import styles from './Compare.module.css'
import { IgnoreOptionsBar } from './IgnoreOptionsBar.tsx'
import { useIgnoreOptions } from './ignoreOptions.ts'
import { RowComparison } from './RowComparison.tsx'
import { RowsAndDetail } from './RowsAndDetail.tsx'
import { ContextPicker, KindPicker } from './SidePicker.tsx'
import type { CompareTabProps } from './tab.ts'

/** Compares all objects of a kind between two contexts. The result updates only on Refresh. */
export function KindTab({ context, params, onChange }: CompareTabProps) {
  const resource = parseResource(params.kind)
  const [refreshCount, setRefreshCount] = useState(0)
  const [namespaces, setNamespaces] = useState<readonly string[]>([])
  const { names: namespaceNames } = useNamespaces([context, params.other])
  const isNamespaced = useDiscovery(context)?.resources.some(
    info => info.namespaced && resourceKey(info) === params.kind,
  )
  const isReady = resource !== null && params.other !== ''
  return (
    <div className={styles.view}>
      <div className={styles.toolbar}>
        <KindPicker
          context={context}
          value={resource}
          onChange={selected => onChange({ kind: resourceKey(selected) })}
        />
        <ContextPicker label="Compare with" value={params.other} onChange={other => onChange({ other })} />
        {isNamespaced && (
          <MultiSelect
            label="Namespaces"
            options={namespaceNames.map(name => ({ id: name, label: name }))}
            selected={namespaces}
            onChange={setNamespaces}
            placeholder="all"
            allowsCustomValue
          />
        )}
        {isReady && <Button onPress={() => setRefreshCount(refreshCount + 1)}>Refresh</Button>}
        <span className="spacer" />
        <IgnoreOptionsBar kind={resource === null ? '' : kindKey(resource)} />
      </div>
      {isReady ? (
        <ComparisonResult
          key={`${params.kind} ${params.other} ${refreshCount}`}
          before={context}
          after={params.other}
          resource={resource}
          namespaces={isNamespaced ? namespaces : []}
        />
      ) : (
        <EmptyState
          title="Select a kind and a second context"
          detail="The comparison lists objects that differ between the two contexts or exist in only one of them."
        />
      )}
    </div>
  )
}

interface ComparisonResultProps {
  readonly before: ContextId
  readonly after: ContextId
  readonly resource: Resource
}

function ComparisonResult({
  before,
  after,
  resource,
  namespaces,
}: ComparisonResultProps & { readonly namespaces: readonly string[] }) {
  const ignoreOptions = useIgnoreOptions(kindKey(resource))
  const request = {
    before,
    after,
    resource,
    namespaces: [...namespaces],
    ignore: { ...ignoreOptions, paths: [...ignoreOptions.paths] },
  }
  const { value, error } = useStream('compare.kind', request)
  if (error !== null) return <EmptyState tone="bad" title="Comparison failed" detail={error.message} />
  if (value === null || value.phase === 'loading')
    return <Loading title="Loading…" detail={formatProgress(value)} />
  if (value.phase === 'failed')
    return <EmptyState tone="bad" title="Comparison failed" detail={value.error?.message ?? ''} />
  return <Differences comparison={value} before={before} after={after} resource={resource} />
}

function formatProgress(value: KindComparison | null): string {
  return value === null
    ? ''
    : `Loaded ${value.loadedCounts.before.toLocaleString('en')} objects from the first context and ${value.loadedCounts.after.toLocaleString('en')} from the second`
}

const columns = [
  column('Namespace'),
  column('Name'),
  column('State'),
  column('Differences', 'integer'),
  column('Fields'),
]

interface DifferencesProps extends ComparisonResultProps {
  readonly comparison: KindComparison
}

function Differences({ comparison, before, after, resource }: DifferencesProps) {
  const [filter, setFilter] = useState('')
  const labels = [useContextEntry(before)?.label ?? before, useContextEntry(after)?.label ?? after] as const
  const rows = useMemo(
    () => comparison.rows.map(row => toRow(row, labels[0], labels[1])),
    [comparison, labels[0], labels[1]],
  )
  const { counts } = comparison
  const total = counts.different + counts.onlyBefore + counts.onlyAfter
  if (total === 0)
    return (
      <EmptyState
        title="No differences"
        detail={`Compared ${pluralize(counts.same, 'object')}. Hidden or ignored fields may differ.`}
      />
    )
  return (
    <>
      <div className={styles.toolbar}>
        <div className={styles.filter}>
          <FilterField label="Filter differences" value={filter} onChange={setFilter} />
        </div>
        <span className="hint-text">
          {`${counts.different} different · ${counts.onlyBefore} only in ${labels[0]} · ${counts.onlyAfter} only in ${labels[1]} · ${counts.same} equal`}
        </span>
        {total > rows.length && (
          <CaveatChip
            caveats={[
              toGap(`Showing ${rows.length.toLocaleString('en')} of ${pluralize(total, 'difference')}.`),
            ]}
          />
        )}
      </div>
      <RowsAndDetail
        label="Differences"
        context={before}
        columns={columns}
        rows={rows}
        filter={filter}
        renderDetail={selectedKey => {
          const difference = comparison.rows.find(row => keyOf(row) === selectedKey)
          if (difference === undefined)
            return <EmptyState title="Select a row" detail="The two objects are shown side by side." />
          const { namespace, name, state } = difference
          return (
            <RowComparison
              key={selectedKey}
              before={before}
              after={after}
              objectRef={{ resource, namespace, name }}
              state={state}
            />
          )
        }}
      />
    </>
  )
}

const keyOf = ({ namespace, name }: ObjectDifference): string => `${namespace}|${name}`

function toRow(row: ObjectDifference, beforeLabel: string, afterLabel: string): LocalRow {
  const { namespace, name, state, changes, fields } = row
  const stateLabel =
    state === 'different' ? 'different' : `only in ${state === 'onlyBefore' ? beforeLabel : afterLabel}`
  const cells = [namespace, name, stateLabel, state === 'different' ? changes : null, fields.join(', ')]
  return { key: keyOf(row), namespace, name, cells }
}
