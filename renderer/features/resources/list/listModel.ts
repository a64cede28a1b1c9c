import type { TableSnapshot, ViewParams } from '#renderer/components/table/index.ts'
import type { ListQuery } from '#renderer/routing/index.ts'
import type { Row } from '#shared/ipc/index.ts'
import type { ContextId, ObjectRef, Resource, ResourceInfo } from '#shared/kube/index.ts'
import type { OperationAction } from '../operationActions.ts'
import type { ColumnPreferences } from './useColumnPreferences.ts'
import type { ContextDisplay } from './useContextDisplay.ts'
import type { ListUsage } from './useListUsage.ts'
import type { YamlCopyController } from './useYamlCopy.ts'

/** The state of a resource list, shared by its toolbar, table and inspector (the row details pane). */
export interface ListModel {
  readonly context: ContextId
  readonly resource: Resource
  /** Null until discovery has loaded, or if the kind is not served. */
  readonly kind: ResourceInfo | null
  readonly plural: string
  readonly query: ListQuery
  readonly params: ViewParams
  readonly snapshot: TableSnapshot
  readonly selected: ReadonlySet<string>
  /** The selected rows, or else the active row. */
  readonly targetRows: readonly Row[]
  readonly yamlCopy: YamlCopyController
  /** The operations available for `targetRows`. */
  readonly operations: readonly OperationAction[]
  readonly refOf: (row: Row) => ObjectRef
  readonly activeRow: Row | undefined
  readonly open: (row: Row, tab?: string) => void
  readonly contextDisplay: ContextDisplay
  readonly columns: ColumnPreferences
  readonly usage: ListUsage
  readonly isInspectorOpen: boolean
  readonly onToggleInspector: () => void
  readonly onChange: (patch: Partial<ListQuery>) => void
}
