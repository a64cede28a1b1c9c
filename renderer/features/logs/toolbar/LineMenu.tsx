import { copyText, type MenuEntry, PopupMenu } from '#renderer/components/ui/index.ts'
import type { PodLogLine } from '#shared/ipc/index.ts'
import { ownValue } from '#shared/kube/index.ts'
import { excerpt } from '#shared/text/index.ts'
import type { LineMenuTarget } from '../lines/LogLines.tsx'
import type { LogViewerProps } from '../props.ts'
import type { FieldFilter, LogActions } from '../useLogActions.ts'

export type MenuTarget =
  | LineMenuTarget
  | { readonly column: string; readonly position: LineMenuTarget['position'] }

export interface LineMenuProps extends LogViewerProps {
  readonly target: MenuTarget
  readonly onClose: () => void
}

/** The context menu for a log line or a column. */
export function LineMenu({ target, onClose, ...viewerProps }: LineMenuProps) {
  const entries =
    'entry' in target ? getLineEntries(target, viewerProps) : getColumnEntries(target.column, viewerProps)
  const label = 'entry' in target ? 'Log line actions' : `Menu for column ${target.column}`
  return <PopupMenu label={label} position={target.position} entries={entries} onClose={onClose} />
}

function getLineEntries(
  { entry, column }: LineMenuTarget,
  viewerProps: LogViewerProps,
): readonly MenuEntry[] {
  const { params, actions } = viewerProps
  const commonEntries: readonly MenuEntry[] = [
    { id: 'copy', label: 'Copy selected lines', keys: 'c', run: actions.copySelected },
    { id: 'detail', label: 'Line details', keys: 'Enter', run: actions.openDetail },
  ]
  if (entry.type === 'notice') return commonEntries
  const keys = column === null ? params.looks.columns : [column] // `looks` holds the display options.
  return [
    ...commonEntries,
    ...keys.flatMap(key => getFieldEntries(entry, key, actions)),
    ...getSourceEntries(entry, viewerProps),
    { id: 'around', label: 'Show surrounding lines', run: actions.clearFilter },
  ]
}

function getFieldEntries({ fields }: PodLogLine, key: string, actions: LogActions): readonly MenuEntry[] {
  const value = fields === null ? undefined : ownValue(fields, key)
  if (value === undefined) return []
  return suggestFilterTerms(key, value).map(({ label, term }) => ({
    id: `${term.how} ${key}`,
    label,
    run: () => actions.addFieldFilter(term),
  }))
}

/** Longer values cannot be used in a filter term. */
const maxTermLength = 2000
/** Longer values are truncated in menu labels. */
const maxLabelLength = 40

/** Returns the filter terms to offer for a field value. */
export function suggestFilterTerms(
  key: string,
  value: string,
): readonly { readonly label: string; readonly term: FieldFilter }[] {
  if (value.length > maxTermLength) return []
  const preview = excerpt(value, maxLabelLength)
  return [
    { label: `Only ${key} = ${preview}`, term: { key, how: 'is', value } },
    { label: `Exclude ${key} = ${preview}`, term: { key, how: 'differs', value } },
    { label: `${key} contains ${preview}`, term: { key, how: 'contains', value } },
  ]
}

function getSourceEntries(
  { source }: PodLogLine,
  { logs: { tags }, actions }: LogViewerProps,
): readonly MenuEntry[] {
  if (tags.size < 2) return []
  const name = tags.get(source)?.label ?? ''
  return [
    { id: 'only', label: `Only ${name}`, run: () => actions.showOnlySource(source, [...tags.keys()]) },
    { id: 'hide', label: `Hide ${name}`, run: () => actions.hideSource(source) },
  ]
}

function getColumnEntries(column: string, { params, actions }: LogViewerProps): readonly MenuEntry[] {
  const { columns } = params.looks
  const index = columns.indexOf(column)
  const otherColumns = columns.toSpliced(index, 1)
  const moveTo = (position: number) => actions.setColumns(otherColumns.toSpliced(position, 0, column))
  return [
    {
      id: 'exists',
      label: `Only lines with ${column}`,
      run: () => actions.addFieldFilter({ key: column, how: 'exists', value: '' }),
    },
    { id: 'left', label: 'Move left', isDisabled: index === 0, run: () => moveTo(index - 1) },
    {
      id: 'right',
      label: 'Move right',
      isDisabled: index === columns.length - 1,
      run: () => moveTo(index + 1),
    },
    { id: 'copy', label: 'Copy name', run: () => void copyText(column, 'the column name') },
    { id: 'remove', label: 'Remove column', run: () => actions.setColumns(otherColumns) },
  ]
}
