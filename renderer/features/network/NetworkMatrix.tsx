import { type ReactNode, useState } from 'react'
import {
  type Mark,
  MarkLabel,
  Matrix,
  type MatrixCell,
  type MatrixHeader,
} from '#renderer/components/matrix/Matrix.tsx'
import { MatrixFooter } from '#renderer/components/matrix/MatrixFooter.tsx'
import { Button, EmptyState } from '#renderer/components/ui/index.ts'
import viewStyles from '#renderer/components/view/View.module.css'
import type { NetworkResult } from '#shared/ipc/index.ts'
import type { Reachability } from '#shared/network/connections.ts'
import { pluralize } from '#shared/text/index.ts'
import type { NetworkTabProps } from './QueryBar.tsx'

interface NetworkMatrixProps extends NetworkTabProps {
  /** The two namespaces whose workloads are shown, or null for all namespaces. */
  readonly namespacePair: { readonly from: string; readonly to: string } | null
  readonly isIncomplete: boolean
  readonly isLoading: boolean
}

const marks: Readonly<
  Record<Reachability | 'notApplicable', { readonly mark: Mark; readonly label: string }>
> = {
  all: { mark: 'dot', label: 'All allowed' },
  some: { mark: 'half', label: 'Partly allowed' },
  none: { mark: 'ring', label: 'Denied' },
  unknown: { mark: 'diamond', label: 'Unknown' },
  notApplicable: { mark: 'dash', label: 'Not applicable' },
}

interface Grid {
  readonly rows: readonly MatrixHeader[]
  readonly columns: readonly MatrixHeader[]
  getCell(cell: MatrixCell): { readonly reachability: keyof typeof marks; readonly detail: string }
}

const formatNamespace = (namespace: string): string => namespace || 'Outside the cluster'

function buildNamespaceGrid({ namespaces, cells }: NonNullable<NetworkResult['matrix']>): Grid {
  const headers = namespaces.map(id => ({ id, title: formatNamespace(id) }))
  return {
    rows: headers,
    columns: headers,
    getCell({ row, column }) {
      const counts = Object.entries(cells[row]?.[column] ?? {}).filter(([, count]) => count > 0) as [
        Reachability,
        number,
      ][]
      if (counts.length === 0) return { reachability: 'notApplicable', detail: '' }
      const reachabilities = counts.map(([reachability]) => reachability)
      const reachability =
        reachabilities.length === 1
          ? reachabilities[0]
          : reachabilities.some(value => value === 'all' || value === 'some')
            ? 'some'
            : 'unknown'
      return {
        reachability: reachability ?? 'unknown',
        detail:
          counts.length === 1
            ? ''
            : counts.map(([value, count]) => `${marks[value].label}: ${pluralize(count, 'pair')}.`).join(' '),
      }
    },
  }
}

function buildWorkloadGrid({ from, to, cells, outcomes }: NonNullable<NetworkResult['cell']>): Grid {
  const toHeader = (id: string): MatrixHeader => {
    const [, kind = '', name] = id.split('/')
    return name === undefined ? { id, title: id } : { id, title: name, detail: kind }
  }
  return {
    rows: from.map(toHeader),
    columns: to.map(toHeader),
    getCell({ row, column }) {
      const { reachability = 'unknown', ports = '' } = outcomes[cells[row]?.[column] ?? -1] ?? {}
      return { reachability, detail: reachability === 'some' ? `${ports}.` : '' }
    },
  }
}

/** A source-by-destination matrix. Opening a namespace cell drills down to its workloads. */
export function NetworkMatrix({
  result,
  onChange,
  namespacePair,
  isIncomplete,
  isLoading,
}: NetworkMatrixProps): ReactNode {
  const [selectedCell, setSelectedCell] = useState<MatrixCell>({ row: 0, column: 0 })
  const grid =
    namespacePair === null
      ? result.matrix && buildNamespaceGrid(result.matrix)
      : result.cell && buildWorkloadGrid(result.cell)
  if (grid === undefined || isLoading) return <EmptyState title="Computing connections…" />
  const backButton = namespacePair && <Button onPress={() => onChange({ cell: '' })}>All namespaces</Button>
  const active = {
    row: Math.min(selectedCell.row, grid.rows.length - 1),
    column: Math.min(selectedCell.column, grid.columns.length - 1),
  }
  const [source, target] = [grid.rows[active.row], grid.columns[active.column]]
  if (result.workloads.length === 0 || source === undefined || target === undefined)
    return (
      <EmptyState
        title="No workloads found"
        detail="Connections are shown for Pods and workloads that you can list."
        actions={backButton}
      />
    )
  const openCell = ({ row, column }: MatrixCell): void => {
    const [from = '', to = ''] = [grid.rows[row]?.id, grid.columns[column]?.id]
    if (namespacePair !== null) onChange({ from, to, port: '' })
    else if (from !== '' || to !== '') onChange({ cell: `${from}/${to}` })
  }
  const { reachability, detail } = grid.getCell(active)
  return (
    <div className="fill-column">
      {result.policies.length === 0 && !isIncomplete && (
        <p className={viewStyles.notice}>
          The cluster has no network policies, so all connections are allowed.
        </p>
      )}
      <Matrix
        label="Connections"
        cornerLabel={
          namespacePair === null
            ? 'From ↓  To →'
            : `From ${formatNamespace(namespacePair.from)} ↓  To ${formatNamespace(namespacePair.to)} →`
        }
        isNarrow
        rows={grid.rows}
        columns={grid.columns}
        cellAt={position => {
          const gridCell = grid.getCell(position)
          return { ...marks[gridCell.reachability], detail: gridCell.detail }
        }}
        active={active}
        onActiveChange={setSelectedCell}
        onOpen={openCell}
      />
      <MatrixFooter
        legend={Object.values(marks)}
        actions={
          <>
            {backButton}
            <Button onPress={() => openCell(active)}>
              {namespacePair === null ? 'Show workloads' : 'Explain'}
            </Button>
          </>
        }
      >
        <div>
          <MarkLabel {...marks[reachability]} /> {`${source.title} → ${target.title}. ${detail}`}
        </div>
      </MatrixFooter>
    </div>
  )
}
