import { type ReactNode, useCallback, useMemo, useState } from 'react'
import { filteredRows, LocalTable, type LocalTableProps } from '#renderer/components/table/index.ts'
import { DefinitionList, Section, SplitPane } from '#renderer/components/ui/index.ts'
import { FilterText } from '#renderer/components/view/FilterText.tsx'
import { ObjectLink } from '#renderer/components/view/ObjectLink.tsx'
import { Pending } from '#renderer/components/view/Pending.tsx'
import { SourceBanners, WholeState } from '#renderer/components/view/SourceBanners.tsx'
import { default as styles } from '#renderer/components/view/View.module.css'
import { useFindings, useStream } from '#renderer/platform/live/index.ts'
import { addressOf, navigate } from '#renderer/routing/index.ts'
import { type Finding, meaningOfFinding } from '#shared/admission/findings/types.ts'
import type { BackendEntry } from '#shared/admission/inventory/backendHealth.ts'
import type { Column } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import detail from '../detail/Detail.module.css'
import { ProblemList } from '../detail/ProblemList.tsx'
import { Status, type StatusProps, statusCell } from '../detail/Status.tsx'
import { isStale } from '../isStale.ts'

const columns: readonly Column[] = Object.entries({
  Name: 'Name of the CRD or APIService',
  Backend: 'Conversion webhook or APIService',
  Endpoints: 'Ready endpoints of the Service',
  'CA bundle': 'Time until the CA bundle expires',
  Status: 'The worst problem',
}).map(([name, description]) => ({ name, description, type: 'string', priority: 0 }))

const firstSort = { column: 'Status', descending: false }

function statusOf({ type, problems, endpoint, unavailable }: BackendEntry, isOld: boolean): StatusProps {
  const worst = problems.find(({ severity }) => severity === 'high') ?? problems[0]
  if (unavailable !== null && worst?.severity !== 'high') return { meaning: 'bad', label: 'Unavailable' }
  if (worst !== undefined) return { meaning: meaningOfFinding(worst), label: worst.title }
  if (isOld || endpoint.meaning === 'unknown') return { meaning: 'unknown', label: 'Unknown' }
  if (type !== 'APIService' && endpoint.meaning === 'good')
    return { meaning: 'unknown', label: 'Not verified' }
  return {
    meaning: endpoint.meaning,
    label: endpoint.meaning === 'good' ? 'Endpoints ready' : 'Endpoints not ready',
  }
}

function rowOf(entry: BackendEntry, isOld: boolean, findings: readonly Finding[] = []) {
  const { type, ref, endpoint, certificate } = entry
  const isFailing = findings.some(
    ({ id, objects: [first] }) =>
      id === 'webhook-failing' && first?.kind === 'CustomResourceDefinition' && first.ref.name === ref.name,
  )
  const status: StatusProps = isFailing ? { meaning: 'bad', label: 'Failing' } : statusOf(entry, isOld)
  const cells = [ref.name, type, endpoint.label, certificate.label, statusCell(status)]
  return { key: `${type} ${ref.name}`, namespace: '', name: ref.name, cells, figures: {}, entry, status }
}

/** CRD conversion webhooks and aggregated APIs, with the health of the servers behind them. */
export function Backends({ context }: { readonly context: ContextId }): ReactNode {
  const { value, error } = useStream('admission.backends', { context })
  const findings = useFindings(context).value?.findings
  const [text, setText] = useState('')
  const [chosen, setChosen] = useState<string | null>(null)
  const all = useMemo(
    () => value?.backends.map(entry => rowOf(entry, isStale(value.sources, error), findings)) ?? [],
    [value, error, findings],
  )
  const rows = useMemo(() => filteredRows(all, text), [all, text])
  const find = useCallback((key: string | null) => all.find(row => row.key === key), [all])
  const renderCell = useCallback<NonNullable<LocalTableProps['renderCell']>>(
    (row, column) => {
      const status = column.name === 'Status' ? find(row.key)?.status : undefined
      return status && <Status {...status} />
    },
    [find],
  )
  const plural = 'conversion webhooks or APIServices'
  if (value === null) return <Pending what={plural} loadingTitle="Loading…" error={error} />
  if (all.length === 0)
    return (
      <WholeState
        sources={value.sources}
        plural={plural}
        meaning="No CRD uses a conversion webhook, and no APIService has a Service."
      />
    )
  const selected = find(chosen)?.entry
  return (
    <>
      <SourceBanners context={context} sources={value.sources} error={error} />
      <div className={styles.toolbar}>
        <FilterText label="Filter backends" value={text} onChange={setText} />
        <span className={styles.gap} />
        <span className={styles.hint}>{`${rows.length} of ${all.length}`}</span>
      </div>
      <SplitPane
        isExpandable
        direction="rows"
        label="Resize details pane"
        first={
          <LocalTable
            {...{ context, columns, rows, firstSort, renderCell }}
            label="Conversion webhooks and APIServices"
            onActive={row => setChosen(row?.key ?? null)}
            onOpen={({ key }) => {
              const ref = find(key)?.entry.ref
              if (ref) navigate(addressOf.object(context, ref))
            }}
          />
        }
        second={selected ? <BackendDetail context={context} entry={selected} /> : null}
      />
    </>
  )
}

function BackendDetail({
  context,
  entry,
}: {
  readonly context: ContextId
  readonly entry: BackendEntry
}): ReactNode {
  const { type, ref, address, endpoint, certificate, problems, unavailable } = entry
  return (
    <div className={detail.detail}>
      <Section title={type}>
        <DefinitionList
          items={[
            { term: 'Object', description: <ObjectLink context={context} target={ref} /> },
            { term: 'Address', description: address || 'Not set' },
            { term: 'Endpoints', description: endpoint.label },
            { term: 'CA bundle', description: certificate.label },
            ...(unavailable === null ? [] : [{ term: 'Unavailable', description: unavailable }]),
          ]}
        />
        <p className={detail.caption}>Gatehouse checks the configuration and does not call the backend.</p>
      </Section>
      <ProblemList problems={problems} />
    </div>
  )
}
