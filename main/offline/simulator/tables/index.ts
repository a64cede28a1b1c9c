/**
 * Prints Table rows like the API server, for built-in kinds and custom resources. The built-in column
 * definitions were recorded from a real server.
 */
import { at, type Fields, hasCondition, type KubeObject } from '#shared/kube/index.ts'
import { admissionPrinters } from './admission.ts'
import { printAutoscaler } from './autoscaling.ts'
import { toInteger, toText } from './cells.ts'
import { clusterPrinters, printEventRow } from './cluster.ts'
import { buildCustomTable, type ColumnDefinition } from './custom.ts'
import { ageCell } from './duration.ts'
import { networkPrinters } from './network.ts'
import { printPod } from './pods.ts'
import { type Cell, createdAt, type Printer } from './print.ts'
import { workloadPrinters } from './workloads.ts'

export type { Cell }
export { buildCustomTable, type ColumnDefinition, hasCondition, toInteger, toText }

const printers: ReadonlyMap<string, Printer> = new Map([
  ['/pods', printPod],
  ...Object.entries(admissionPrinters),
  ['autoscaling/horizontalpodautoscalers', printAutoscaler],
  ...Object.entries(clusterPrinters),
  ...Object.entries(networkPrinters),
  ...Object.entries(workloadPrinters),
])

export type RowPrinter = (object: KubeObject, now: number) => readonly Cell[]

const defaultClassAnnotations: ReadonlyMap<string, string> = new Map([
  ['StorageClass', 'storageclass.kubernetes.io/is-default-class'],
  ['IngressClass', 'ingressclass.kubernetes.io/is-default-class'],
])

/** Appends `(default)` to the default StorageClass or IngressClass. */
function nameCell({ kind, metadata }: KubeObject): string {
  const annotation = defaultClassAnnotations.get(kind)
  const isDefault = annotation !== undefined && metadata.annotations?.[annotation] === 'true'
  return `${metadata.name ?? ''}${isDefault ? ' (default)' : ''}`
}

/** Returns the row conditions that mark completed Pods. */
export function getRowConditions(object: KubeObject): readonly Fields[] | undefined {
  if (object.kind !== 'Pod') return undefined
  const phase = at(object, 'status', 'phase')
  if (phase === 'Succeeded') return [completedCondition('Succeeded', 'The pod has completed successfully.')]
  return phase === 'Failed' ? [completedCondition('Failed', 'The pod failed.')] : undefined
}

const completedCondition = (reason: string, message: string): Fields => ({
  type: 'Completed',
  status: 'True',
  reason,
  message,
})

/** Returns a printer for full rows, including the name. Falls back to name and age for other kinds. */
export function createRowPrinter(
  group: string,
  resource: string,
  columns: readonly ColumnDefinition[],
): RowPrinter {
  if (group === '' && resource === 'events') return printEventRow
  const print = printers.get(`${group}/${resource}`)
  if (print !== undefined) return withNameCell(print)
  return (object, now) => columns.map(column => genericCell(column.name, object, now))
}

/** Prepends the name cell. */
export function withNameCell(print: Printer): RowPrinter {
  return (object, now) => [nameCell(object), ...print(object, now)]
}

function genericCell(column: string, object: KubeObject, now: number): Cell {
  if (column === 'Name') return nameCell(object)
  if (column === 'Age') return ageCell(object.metadata.creationTimestamp, now)
  return column === 'Created At' ? createdAt(object) : ''
}

export { matchesSelector } from './matchesSelector.ts'
