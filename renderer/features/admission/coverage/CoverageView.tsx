import { type ReactNode, useMemo, useState } from 'react'
import { Matrix } from '#renderer/components/matrix/Matrix.tsx'
import { MatrixFooter } from '#renderer/components/matrix/MatrixFooter.tsx'
import { Button, Chip, EmptyState, ForbiddenState, NoMatches } from '#renderer/components/ui/index.ts'
import { CaveatChip } from '#renderer/components/view/CaveatChip.tsx'
import { ChoiceFilter } from '#renderer/components/view/ChoiceFilter.tsx'
import { CsvMenu } from '#renderer/components/view/CsvMenu.tsx'
import { LoadingOrError } from '#renderer/components/view/LoadingOrError.tsx'
import { ObjectLink } from '#renderer/components/view/ObjectLink.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { ConnectionBanners } from '#renderer/components/view/SourceBanners.tsx'
import { getSourceCaveats } from '#renderer/components/view/sourceCaveats.ts'
import { TextFilter } from '#renderer/components/view/TextFilter.tsx'
import viewStyles from '#renderer/components/view/View.module.css'
import { useSelectedNamespaces } from '#renderer/platform/live/index.ts'
import { formatAddress, navigate } from '#renderer/routing/index.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import { getSourceGaps, type SourceLoadState } from '#shared/kube/index.ts'
import { coverageLabels } from '#shared/policy/catalog/coverage.ts'
import { type CatalogNamespace, coverageStates, type PolicyCatalog } from '#shared/policy/catalog/types.ts'
import { listSourcePermissions } from '#shared/rbac/forbidden.ts'
import { namespaceRef } from '../namespaceRef.ts'
import { resolveNamespaces } from '../policies/policyListings.ts'
import styles from './Coverage.module.css'
import { CoverageList } from './CoverageList.tsx'
import { BindingReasons, StateLabel, stateMarks } from './CoverageResult.tsx'
import type { CoverageRow } from './coverageRows.ts'
import { useCoverage } from './useCoverage.ts'

interface CoverageViewProps extends ContextProps {
  /** Empty shows the matrix of the namespaces selected in the top bar. */
  readonly namespace: string
}

const legend = coverageStates.map(state => ({ mark: stateMarks[state], label: coverageLabels[state] }))

/** Shows which policies and webhooks apply in each namespace. */
export function CoverageView({ context, namespace }: CoverageViewProps): ReactNode {
  const { rows: allRows, namespaces, sources, error } = useCoverage(context)
  const [text, setText] = useState('')
  const [engine, setEngine] = useState('')
  const rows = useMemo(() => filterRows(allRows ?? [], text, engine), [allRows, text, engine])
  const selected = useSelectedNamespaces(context)
  const shown = useMemo(
    () => resolveNamespaces(namespaces, namespace === '' ? selected : [namespace]) ?? [],
    [namespaces, namespace, selected],
  )
  if (allRows === null) return <LoadingOrError noun="coverage" error={error} />
  const openNamespace = (name: string): void =>
    navigate(formatAddress({ view: 'coverage', context, namespace: name }))
  const [first] = shown
  const missing = namespaces === null ? [] : shown.filter(({ labels }) => labels === null)
  // The row of Pod Security always exists. On its own, it would suggest that no other policy applies.
  const isUnreadable =
    allRows.length === 1 && sources.some(({ kind, state }) => kind !== 'Namespace' && state === 'unreadable')
  const gaps = [...getSourceGaps(sources), ...(error ? [error.message] : [])]
  const reset = (): void => {
    setText('')
    setEngine('')
  }
  return (
    <div className={viewStyles.view}>
      <ConnectionBanners context={context} sources={sources} error={error} />
      <div className={viewStyles.toolbar}>
        <TextFilter label="Filter coverage" value={text} onChange={setText} />
        <ChoiceFilter
          label="Engine:"
          choices={allRows.map(row => row.engine)}
          value={engine}
          onChange={setEngine}
        />
        {namespace !== '' && (
          <>
            <strong>{`Namespace ${namespace}`}</strong>
            <Button onPress={() => openNamespace('')}>Show matrix</Button>
          </>
        )}
        {missing.length > 0 && (
          <Chip tone="warning">{`Not found: ${formatNameList(missing.map(({ name }) => name))}`}</Chip>
        )}
        <span className={viewStyles.gap} />
        <CaveatChip caveats={getSourceCaveats(sources)} />
        <CsvMenu
          name="coverage"
          getTable={() => ({ rows: toCsvRows(allRows, shown.length === 0 ? null : shown), gaps })}
        />
      </div>
      {rows.length === 0 ? (
        <NoMatches title="No policies or webhooks match the filter" onReset={reset} />
      ) : isUnreadable && namespace === '' ? (
        <Unavailable title="Coverage is not available" sources={sources} />
      ) : first === undefined ? (
        <Unavailable
          title="Namespaces are not available"
          sources={sources}
          hint="Add a namespace in the top bar to see the policies and webhooks that may apply to it."
        />
      ) : namespace === '' ? (
        <MatrixPane context={context} rows={rows} namespaces={shown} onOpenNamespace={openNamespace} />
      ) : (
        <div className={styles.page}>
          <CoverageList key={namespace} context={context} rows={rows} namespace={first} />
        </div>
      )}
    </div>
  )
}

interface UnavailableProps {
  readonly title: string
  readonly sources: readonly SourceLoadState[]
  readonly hint?: string
}

function Unavailable({ title, sources, hint }: UnavailableProps): ReactNode {
  const permissions = listSourcePermissions(sources)
  if (permissions.length > 0)
    return <ForbiddenState title={title} permissions={permissions} alternative={hint} />
  return <EmptyState tone="unknown" title={title} detail={hint} />
}

function toCsvRows(rows: readonly CoverageRow[], namespaces: PolicyCatalog['namespaces']): string[][] {
  const header = ['Name', 'Engine', 'Resources', ...(namespaces?.map(({ name }) => name) ?? ['Coverage'])]
  const getStates = (row: CoverageRow): readonly string[] =>
    namespaces?.map(namespace => coverageLabels[row.getCoverage(namespace).state]) ?? [coverageLabels.unknown]
  return [header, ...rows.map(row => [row.name, row.engine, row.resources, ...getStates(row)])]
}

function filterRows(rows: readonly CoverageRow[], text: string, engine: string): readonly CoverageRow[] {
  const words = text.toLowerCase().split(/\s+/)
  return rows.filter(row => {
    const searchText = `${row.name} ${row.engine} ${row.resources}`.toLowerCase()
    return (engine === '' || row.engine === engine) && words.every(word => searchText.includes(word))
  })
}

interface MatrixPaneProps extends ContextProps {
  readonly rows: readonly CoverageRow[]
  readonly namespaces: readonly CatalogNamespace[]
  readonly onOpenNamespace: (name: string) => void
}

function MatrixPane({ context, rows, namespaces, onOpenNamespace }: MatrixPaneProps): ReactNode {
  const [selection, setSelection] = useState({ id: '', name: '' })
  const rowIndex = rows.findIndex(({ id }) => id === selection.id)
  const columnIndex = namespaces.findIndex(({ name }) => name === selection.name)
  const active = { row: Math.max(0, rowIndex), column: Math.max(0, columnIndex) }
  const [row, namespace] = [rows[active.row], namespaces[active.column]]
  if (row === undefined || namespace === undefined) return null
  const openColumn = (column: number): void => onOpenNamespace(namespaces[column]?.name ?? '')
  const { state, results } = row.getCoverage(namespace)
  return (
    <>
      <Matrix
        label="Coverage"
        cornerLabel="Policy or webhook"
        rows={rows.map(({ id, name, engine }) => ({ id, title: name, detail: engine }))}
        columns={namespaces.map(({ name }) => ({ id: name, title: name }))}
        cellAt={cell => {
          const coverage = (rows[cell.row] ?? row).getCoverage(namespaces[cell.column] ?? namespace)
          return {
            mark: stateMarks[coverage.state],
            label: coverageLabels[coverage.state],
            detail: coverage.results[0]?.reason ?? '',
          }
        }}
        active={active}
        onOpen={({ column }) => openColumn(column)}
        onOpenColumn={openColumn}
        onOpenRow={index => navigate(rows[index]?.href ?? '')}
        onActiveChange={cell =>
          setSelection({ id: rows[cell.row]?.id ?? '', name: namespaces[cell.column]?.name ?? '' })
        }
      />
      <MatrixFooter isTall legend={legend}>
        <div>
          <StateLabel state={state} /> <a href={row.href}>{row.name}</a> in{' '}
          <ObjectLink context={context} target={namespaceRef(namespace.name)} />{' '}
          <span className="note-text">{row.resources && `· ${row.resources}`}</span>
        </div>
        <BindingReasons policy={row.name} context={context} results={results} />
      </MatrixFooter>
    </>
  )
}
