import { useMemo, useState } from 'react'
import { column, type LocalRow } from '#renderer/components/table/index.ts'
import {
  announceError,
  Button,
  EmptyState,
  FilterField,
  PathField,
  useLater,
} from '#renderer/components/ui/index.ts'
import { engine, isDesktop } from '#renderer/platform/bridge/index.ts'
import { useCall, useContextEntry, usePathCompletions, useStream } from '#renderer/platform/live/index.ts'
import { kindKey } from '#shared/diff/index.ts'
import type { Drift, DriftRow } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { counted } from '#shared/text/index.ts'
import styles from './Compare.module.css'
import { Comparison } from './Comparison.tsx'
import { DriftSave } from './DriftSave.tsx'
import { OverlookedBar } from './OverlookedBar.tsx'
import { useRules } from './overlooked.ts'
import { RowsAndDetail } from './RowsAndDetail.tsx'
import type { CompareTabProps } from './tab.ts'

/** Uses a server-side dry run to show what applying a folder of manifests would change. */
export function ManifestsTab({ context, place, onChange }: CompareTabProps) {
  const [typed, setTyped] = useState(place.path)
  const [round, setRound] = useState(0)
  const completions = usePathCompletions(typed)
  const go = () => {
    onChange({ path: typed.trim() })
    setRound(round + 1)
  }
  const choose = async () => {
    try {
      const paths = await engine.call('host.pickPaths', { title: 'Manifests to compare', what: 'folder' })
      if (paths?.[0] !== undefined) setTyped(paths[0])
    } catch (error) {
      announceError(error)
    }
  }
  return (
    <div className={styles.filled}>
      <div className={styles.toolbar}>
        <div className={styles.path}>
          <PathField
            label="File or folder"
            value={typed}
            completions={completions}
            placeholder="~/manifests"
            hint=""
            isCompact
            onChange={setTyped}
            onSubmit={go}
          />
        </div>
        {isDesktop() && <Button onPress={() => void choose()}>Browse…</Button>}
        <Button look="primary" isDisabled={typed.trim() === ''} onPress={go}>
          Compare
        </Button>
        <span className="spacer" />
        <OverlookedBar kind="" />
      </div>
      {place.path === '' ? (
        <EmptyState
          title="Select a file or folder"
          detail="Gatehouse compares YAML and JSON manifests, including those in subfolders, with the cluster. It uses a server-side dry run and changes nothing."
        />
      ) : (
        <Result key={`${place.path} ${round}`} context={context} path={place.path} />
      )}
    </div>
  )
}

function Result({ context, path }: { readonly context: ContextId; readonly path: string }) {
  const { value, error } = useStream('compare.drift', { context, path, namespace: '', rules: useRules() })
  const isPatient = useLater(200)
  const failure = error ?? value?.error
  if (failure !== undefined)
    return <EmptyState meaning="bad" title="Comparison failed" detail={failure.message} />
  if (value === null || value.phase !== 'done')
    return isPatient ? (
      <EmptyState
        title={value?.phase === 'asking' ? 'Running dry run…' : 'Loading manifests…'}
        detail={value === null || value.files === 0 ? '' : counted(value.files, 'file')}
      />
    ) : null
  if (value.rows.length === 0)
    return <EmptyState title="No manifests found" detail="Only .yaml, .yml and .json files are compared." />
  return <Rows context={context} drift={value} />
}

const columns = [
  ...[column('Name'), column('Kind'), column('Namespace'), column('State')],
  ...[column('Differences', 'integer'), column('File'), column('Details')],
]
const words = {
  same: 'equal',
  different: 'different',
  missing: 'not in cluster',
  refused: 'rejected',
  unread: 'unreadable',
} as const

function Rows({ context, drift }: { readonly context: ContextId; readonly drift: Drift }) {
  const [filter, setFilter] = useState('')
  const [onlyDrifted, setOnlyDrifted] = useState(true)
  const { counts } = drift
  const isEqual = counts.same === drift.rows.length
  const rows = useMemo(
    () => drift.rows.filter(({ state }) => isEqual || !onlyDrifted || state !== 'same').map(rowOf),
    [drift, onlyDrifted, isEqual],
  )
  return (
    <>
      <div className={styles.toolbar}>
        <div className={styles.filter}>
          <FilterField label="Filter manifests" value={filter} onChange={setFilter} />
        </div>
        {!isEqual && counts.same > 0 && (
          <Button isPressed={onlyDrifted} onPress={() => setOnlyDrifted(!onlyDrifted)}>
            Hide unchanged
          </Button>
        )}
        <span className="hint-text">
          {(Object.keys(words) as DriftRow['state'][])
            .filter(state => counts[state] > 0)
            .map(state => `${counts[state]} ${words[state]}`)
            .join(' · ')}
        </span>
        <span className="spacer" />
        <DriftSave id={drift.id} />
      </div>
      <RowsAndDetail
        label="Manifests"
        context={context}
        columns={columns}
        rows={rows}
        filter={filter}
        detail={chosen => {
          const shown = drift.rows.find(({ index }) => String(index) === chosen)
          return shown === undefined ? (
            <EmptyState
              title="Select a manifest"
              detail="The live object and the dry run result are shown side by side."
            />
          ) : (
            <Document key={chosen} context={context} id={drift.id} row={shown} />
          )
        }}
      />
    </>
  )
}

function rowOf({ index, kind, ref, title, state, changes, fields, file, line, message }: DriftRow): LocalRow {
  const [name, namespace] = [ref?.name ?? title, ref?.namespace ?? '']
  const where = message === '' ? fields.join(', ') : message
  const cells = [
    name,
    kind,
    namespace,
    words[state],
    state === 'different' ? changes : null,
    `${file}:${line}`,
    where,
  ]
  return { key: String(index), namespace, name, cells, figures: {} }
}

interface DocumentProps {
  readonly context: ContextId
  readonly id: string
  readonly row: DriftRow
}

function Document({ context, id, row }: DocumentProps) {
  const { value, error } = useCall('compare.driftRow', { id, index: row.index })
  const name = useContextEntry(context)?.label ?? context
  const isPatient = useLater(300)
  if (error !== null)
    return <EmptyState meaning="bad" title="Could not load the comparison" detail={error.message} />
  if (row.state === 'refused' || row.state === 'unread')
    return (
      <EmptyState
        meaning="bad"
        title={row.state === 'unread' ? 'Could not read this file' : 'Dry run failed'}
        detail={`${row.file}, line ${row.line}, column ${row.column}: ${row.message}`}
      />
    )
  if (value === null) return isPatient ? <EmptyState title="Loading…" /> : null
  if (value.live === null || value.result === null)
    return <EmptyState title="Not found in the cluster" detail={`Applying ${row.file} would create it.`} />
  return (
    <Comparison
      context={context}
      kind={row.ref === null ? '' : kindKey(row.ref.resource)}
      before={value.live}
      after={value.result}
      beforeLabel={`live in ${name}`}
      afterLabel={`after applying ${row.file}`}
    />
  )
}
