import { type ReactElement, type ReactNode, useRef, useState } from 'react'
import { ListBox, ListBoxItem } from 'react-aria-components'
import { Button } from './Button.tsx'
import { DropdownButton } from './buttons.tsx'
import { OptionCheckbox } from './OptionCheckbox.tsx'
import styles from './Overlay.module.css'
import { PopoverButton } from './PopoverButton.tsx'
import type { Option } from './Select.tsx'
import { TextField } from './TextField.tsx'

export interface MultiSelectProps {
  readonly label: string
  readonly options: readonly Option[]
  readonly selected: readonly string[]
  readonly onChange: (ids: readonly string[]) => void
  /** Shows only the label on the button, without the selection. */
  readonly isSelectionHidden?: boolean
  /** Text of the button when nothing is selected, e.g. `all`. */
  readonly placeholder: string
  /** Shown below the list, such as why it may be incomplete. */
  readonly note?: ReactNode
  /** Lets the user add a value that is not among the options. */
  readonly allowsCustomValue?: boolean
  /** Replaces the button that shows the selection. */
  readonly trigger?: ReactElement | undefined
}

/** A filterable multi-select. The button shows up to two selected values. */
export function MultiSelect(props: MultiSelectProps) {
  const { label, selected, placeholder } = props
  const trigger = props.trigger ?? (
    <DropdownButton
      label={`${label}: ${selected.length === 0 ? placeholder : getSelectedLabels(props).join(', ')}`}
    >
      {label}
      {!props.isSelectionHidden && <span className={styles.value}>{formatSelection(props)}</span>}
    </DropdownButton>
  )
  return (
    <PopoverButton label={label} trigger={trigger}>
      <OptionList {...props} />
    </PopoverButton>
  )
}

function OptionList({ label, options, selected, onChange, note, allowsCustomValue }: MultiSelectProps) {
  const [text, setText] = useState('')
  const listRef = useRef<HTMLDivElement>(null)
  const inputRef = useRef<HTMLInputElement>(null)
  const customIds = selected.filter(id => !options.some(option => option.id === id))
  const allOptions = [...options, ...customIds.map(id => ({ id, label: id }))]
  const query = text.trim().toLowerCase()
  const matches = allOptions.filter(option => option.label.toLowerCase().includes(query))
  const canAdd = allowsCustomValue && query !== '' && !allOptions.some(option => option.id === text.trim())
  const submit = () => {
    const targetId = matches.length === 1 ? matches[0]?.id : canAdd ? text.trim() : undefined
    if (targetId === undefined) return
    onChange(toggleId(selected, targetId))
    setText('')
  }
  return (
    <>
      <div className="search-bar">
        <TextField
          ref={inputRef}
          label={`Search ${label.toLowerCase()}`}
          isLabelHidden
          placeholder="Search…"
          value={text}
          onChange={setText}
          onSubmit={submit}
          onArrowDown={() => focusFirstOption(listRef.current)}
          autoFocus
        />
      </div>
      <ListBox
        ref={listRef}
        aria-label={label}
        className={styles.list ?? ''}
        selectionMode="multiple"
        escapeKeyBehavior="none"
        items={matches}
        selectedKeys={[...selected]}
        onSelectionChange={keys =>
          onChange(keys === 'all' ? allOptions.map(({ id }) => id) : [...keys].map(String))
        }
        renderEmptyState={() => <div className={styles.empty}>No results for “{text}”.</div>}
      >
        {option => (
          <ListBoxItem id={option.id} textValue={option.label} className={styles.item ?? ''}>
            <OptionCheckbox />
            <span className="truncated grow">{option.label}</span>
          </ListBoxItem>
        )}
      </ListBox>
      {note !== undefined && <div className={styles.note}>{note}</div>}
      <div className="popover-footer">
        <Button
          isDisabled={selected.length === 0}
          onPress={() => {
            onChange([])
            // Move focus, because this button is about to be disabled.
            inputRef.current?.focus()
          }}
        >
          Clear selection
        </Button>
        {canAdd && <Button onPress={submit}>{`Add “${text.trim()}”`}</Button>}
      </div>
    </>
  )
}

export function focusFirstOption(list: HTMLElement | null): void {
  list?.querySelector<HTMLElement>('[role=option]:not([aria-disabled=true])')?.focus()
}

function toggleId(selected: readonly string[], id: string): readonly string[] {
  return selected.includes(id) ? selected.filter(other => other !== id) : [...selected, id]
}

function getSelectedLabels({ options, selected }: MultiSelectProps): readonly string[] {
  return selected.map(id => options.find(option => option.id === id)?.label ?? id)
}

function formatSelection(props: MultiSelectProps): string {
  const names = getSelectedLabels(props)
  if (names.length === 0) return props.placeholder
  return names.length <= 2 ? names.join(', ') : `${names.slice(0, 2).join(', ')}, +${names.length - 2}`
}
