import { useMemo, useState } from 'react'
import { pickPaths } from '#renderer/components/panels/pickPaths.ts'
import { column, type LocalRow } from '#renderer/components/table/index.ts'
import {
  Button,
  EmptyState,
  FilterField,
  Loading,
  PathField,
  useDelay,
} from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { isDesktop } from '#renderer/platform/bridge/index.ts'
import { useCall, useContextEntry, usePathCompletions, useStream } from '#renderer/platform/live/index.ts'
import { kindKey } from '#shared/diff/index.ts'
import { chooseClusterReason } from '#shared/errors/index.ts'
import type { DriftReport, DriftRow } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import styles from './Compare.module.css'
import { Comparison } from './Comparison.tsx'
import { DriftSaveMenu } from './DriftSaveMenu.tsx'
import { IgnoreOptionsBar } from './IgnoreOptionsBar.tsx'
import { useIgnoreRules } from './ignoreOptions.ts'
import { RowsAndDetail } from './RowsAndDetail.tsx'
import type { CompareTabProps } from './tab.ts'

/** Uses a server-side dry run to show what applying a folder of manifests would change. */
export function ManifestsTab({ context, params, onChange }: CompareTabProps) {
  const [pathInput, setPathInput] = useState(params.path)
  const [refreshCount, setRefreshCount] = useState(0)
  const completions = usePathCompletions(pathInput)
  const submit = () => {
    onChange({ path: pathInput.trim() })
    setRefreshCount(refreshCount + 1)
  }
  const browse = () => pickPaths('Manifests to compare', 'folder', ([path = pathInput]) => setPathInput(path))
  return (
    <div className={styles.view}>
      <div className={styles.toolbar}>
        <div className={styles.path}>
          <PathField
            label="File or folder"
            value={pathInput}
            completions={completions}
            placeholder="~/manifests"
            hint=""
            isCompact
            onChange={setPathInput}
            onSubmit={submit}
          />
        </div>
        {isDesktop() && <Button onPress={browse}>Browse…</Button>}
        <Button variant="primary" isDisabled={pathInput.trim() === ''} onPress={submit}>
          Compare
        </Button>
        <span className="spacer" />
        <IgnoreOptionsBar kind="" />
      </div>
      {params.path === '' ? (
        <EmptyState
          title="Select a file or folder"
          detail="Gatehouse compares YAML and JSON manifests, including those in subfolders, with the cluster. It builds kustomizations and charts, uses a server-side dry run and changes nothing."
        />
      ) : (
        <DriftResult key={`${params.path} ${refreshCount}`} context={context} path={params.path} />
      )}
    </div>
  )
}

function DriftResult({ context, path }: { readonly context: ContextId; readonly path: string }) {
  const [cluster, setCluster] = useState<string>()
  const { value, error } = useStream('compare.drift', {
    ...(cluster !== undefined && { cluster }),
    context,
    path,
    namespace: '',
    rules: useIgnoreRules(),
  })
  const failure = error ?? value?.error
  if (failure?.reason === chooseClusterReason)
    return (
      <EmptyState
        title="Choose a cluster"
        detail={failure.message}
        actions={failure.causes?.map(name => (
          <Button key={name} onPress={() => setCluster(name)}>
            {name}
          </Button>
        ))}
      />
    )
  if (failure !== undefined)
    return <EmptyState tone="bad" title="Comparison failed" detail={failure.message} />
  if (value === null || value.phase !== 'done')
    return (
      <Loading
        title={value?.phase === 'comparing' ? 'Running dry run…' : 'Loading manifests…'}
        detail={value === null || value.fileCount === 0 ? '' : pluralize(value.fileCount, 'file')}
      />
    )
  if (value.rows.length === 0)
    return <EmptyState title="No manifests found" detail="Only .yaml, .yml and .json files are compared." />
  return <DriftTable context={context} drift={value} />
}

const columns = [
  ...[column('Name'), column('Kind'), column('Namespace'), column('State')],
  ...[column('Differences', 'integer'), column('File'), column('Details')],
]
const stateLabels = {
  same: 'equal',
  different: 'different',
  missing: 'not in cluster',
  refused: 'rejected',
  unread: 'not checked',
} as const

function DriftTable({ context, drift }: { readonly context: ContextId; readonly drift: DriftReport }) {
  const [filter, setFilter] = useState('')
  const [onlyDrifted, setOnlyDrifted] = useState(true)
  const { counts } = drift
  const isAllUnchanged = counts.same === drift.rows.length
  const rows = useMemo(
    () => drift.rows.filter(({ state }) => isAllUnchanged || !onlyDrifted || state !== 'same').map(toRow),
    [drift, onlyDrifted, isAllUnchanged],
  )
  return (
    <>
      <div className={styles.toolbar}>
        <div className={styles.filter}>
          <FilterField label="Filter manifests" value={filter} onChange={setFilter} />
        </div>
        {!isAllUnchanged && counts.same > 0 && (
          <Button isPressed={onlyDrifted} onPress={() => setOnlyDrifted(!onlyDrifted)}>
            Hide unchanged
          </Button>
        )}
        <span className="hint-text">
          {(Object.keys(stateLabels) as DriftRow['state'][])
            .filter(state => counts[state] > 0)
            .map(state => `${counts[state]} ${stateLabels[state]}`)
            .join(' · ')}
        </span>
        <span className="spacer" />
        <DriftSaveMenu id={drift.id} />
      </div>
      <RowsAndDetail
        label="Manifests"
        context={context}
        columns={columns}
        rows={rows}
        filter={filter}
        renderDetail={selectedKey => {
          const row = drift.rows.find(({ index }) => String(index) === selectedKey)
          return row === undefined ? (
            <EmptyState
              title="Select a manifest"
              detail="The live object and the dry run result are shown side by side."
            />
          ) : (
            <ManifestDiff key={selectedKey} context={context} id={drift.id} row={row} />
          )
        }}
      />
    </>
  )
}

function toRow({ index, kind, ref, title, state, changes, fields, file, line, message }: DriftRow): LocalRow {
  const [name, namespace] = [ref?.name ?? title, ref?.namespace ?? '']
  const details = message === '' ? fields.join(', ') : message
  const cells = [
    name,
    kind,
    namespace,
    stateLabels[state],
    state === 'different' ? changes : null,
    `${file}:${line}`,
    details,
  ]
  return { key: String(index), namespace, name, cells }
}

interface ManifestDiffProps extends ContextProps {
  readonly id: string
  readonly row: DriftRow
}

function ManifestDiff({ context, id, row }: ManifestDiffProps) {
  const { value, error } = useCall('compare.driftRow', { id, index: row.index })
  const contextLabel = useContextEntry(context)?.label ?? context
  const showLoading = useDelay(300)
  if (error !== null)
    return <EmptyState tone="bad" title="Could not load the comparison" detail={error.message} />
  if (row.state === 'refused' || row.state === 'unread')
    return (
      <EmptyState
        tone="bad"
        title={row.state === 'unread' ? 'Not checked' : 'Dry run failed'}
        detail={`${row.file}, line ${row.line}, column ${row.column}: ${row.message}`}
      />
    )
  if (value === null) return showLoading ? <EmptyState title="Loading…" /> : null
  if (value.live === null || value.result === null)
    return <EmptyState title="Not found in the cluster" detail={`Applying ${row.file} would create it.`} />
  return (
    <Comparison
      context={context}
      kind={row.ref === null ? '' : kindKey(row.ref.resource)}
      before={value.live}
      after={value.result}
      beforeLabel={`live in ${contextLabel}`}
      afterLabel={`after applying ${row.file}`}
    />
  )
}
