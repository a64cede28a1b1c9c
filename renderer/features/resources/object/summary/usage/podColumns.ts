import { column } from '#renderer/components/table/index.ts'
import type { Column } from '#shared/ipc/index.ts'

/** Columns of a node's Pod table, excluding the usage columns. */
export const podColumns: readonly Column[] = [
  column('Namespace'),
  column('Name'),
  column('Phase'),
  column('Age', 'date'),
]

export const podUsageColumns = ['CPU', 'Memory'].flatMap(name => [
  { name, description: `${name} usage, relative to the limit or request` },
  { name: `${name} requested`, description: 'Effective request, as calculated by the scheduler' },
  { name: `${name} limit`, description: '' },
])
