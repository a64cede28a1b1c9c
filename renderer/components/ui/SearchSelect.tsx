import { type ReactNode, useRef, useState } from 'react'
import { Dialog, DialogTrigger, ListBox, ListBoxItem, Popover } from 'react-aria-components'
import { Button } from './Button.tsx'
import { DropdownButton } from './buttons.tsx'
import { focusFirstOption, type MultiSelectProps } from './MultiSelect.tsx'
import styles from './Overlay.module.css'
import { getPortalProps } from './portalProps.ts'
import { type SearchOption, searchOptions } from './searchOptions.ts'
import { TextField } from './TextField.tsx'

export interface SearchSelectProps
  extends Pick<MultiSelectProps, 'label' | 'placeholder' | 'note' | 'allowsCustomValue'> {
  readonly options: readonly SearchOption[]
  /** The selected ID, which need not be among the options. Empty if nothing is selected. */
  readonly value: string
  readonly onChange: (id: string) => void
  /** The label and detail that the button shows for a value. By default, it shows only the option's label. */
  readonly describeValue?: (id: string) => Pick<SearchOption, 'label' | 'detail'>
  /** Called as the user types, so that options can be loaded on demand. */
  readonly onInputChange?: (text: string) => void
  /** A `Button` to show instead of the default one. */
  readonly trigger?: ReactNode
}

const maxVisibleOptions = 100

/** A searchable select. The button shows the label followed by the value. */
export function SearchSelect(props: SearchSelectProps) {
  const { label, value, options, placeholder, describeValue } = props
  const [isOpen, setIsOpen] = useState(false)
  const description = value === '' ? undefined : describeValue?.(value)
  const title = description?.detail === undefined ? label : `${label} ${description.detail}`
  const selected = options.find(({ id }) => id === value)
  const displayValue = value === '' ? placeholder : (description?.label ?? selected?.label ?? value)
  return (
    <DialogTrigger isOpen={isOpen} onOpenChange={setIsOpen}>
      {props.trigger ?? (
        <DropdownButton label={`${title} ${displayValue}`}>
          {title}
          {selected?.content ?? <span className={styles.value}>{displayValue}</span>}
        </DropdownButton>
      )}
      <Popover {...getPortalProps()} className={styles.popover ?? ''} offset={4} placement="bottom start">
        <Dialog aria-label={label}>
          <OptionList {...props} onDone={() => setIsOpen(false)} />
        </Dialog>
      </Popover>
    </DialogTrigger>
  )
}

function OptionList(props: SearchSelectProps & { readonly onDone: () => void }) {
  const { label, options, value, onChange, onInputChange, note, allowsCustomValue = false, onDone } = props
  const [text, setText] = useState('')
  const list = useRef<HTMLDivElement>(null)
  const { matches, isExact } = searchOptions(options, text)
  const query = text.trim()
  const canUseCustom = allowsCustomValue && query !== '' && !options.some(({ id }) => id === query)
  const [first] = matches
  const hiddenCount = matches.length - maxVisibleOptions
  const shouldSubmitCustom = canUseCustom && !isExact
  const shouldSubmitFirst = first !== undefined && !shouldSubmitCustom
  const select = (id: string) => {
    onChange(id)
    onDone()
  }
  const submit = () => {
    if (shouldSubmitCustom) select(query)
    else if (first !== undefined) select(first.id)
  }
  const handleInput = (next: string) => {
    setText(next)
    onInputChange?.(next)
  }
  return (
    <>
      <div className="search-bar">
        <TextField
          label={`Search: ${label}`}
          isLabelHidden
          placeholder={allowsCustomValue ? 'Search or enter a value…' : 'Search…'}
          value={text}
          onChange={handleInput}
          onSubmit={submit}
          onArrowDown={() => focusFirstOption(list.current)}
          autoFocus
        />
      </div>
      <ListBox
        ref={list}
        aria-label={label}
        className={`${styles.list} ${query !== '' && shouldSubmitFirst ? styles.first : ''}`}
        selectionMode="single"
        escapeKeyBehavior="none"
        items={matches.slice(0, maxVisibleOptions)}
        selectedKeys={value === '' ? [] : [value]}
        // With both a selection and an action, React Aria ignores Enter.
        {...(value === '' && { onAction: key => select(String(key)) })}
        onSelectionChange={([key = value]) => select(String(key))}
        renderEmptyState={() => <div className={styles.empty}>{getEmptyMessage(text, canUseCustom)}</div>}
      >
        {option => (
          <ListBoxItem id={option.id} textValue={option.label} className={styles.item ?? ''}>
            <span className="truncated grow">{option.content ?? option.label}</span>
            {option.detail !== undefined && <span className={styles.itemDetail}>{option.detail}</span>}
          </ListBoxItem>
        )}
      </ListBox>
      {hiddenCount > 0 && <div className={styles.note}>{`${hiddenCount} more options. Type to filter.`}</div>}
      {note !== undefined && <div className={styles.note}>{note}</div>}
      {canUseCustom && (
        <div className="popover-footer">
          <Button onPress={() => select(query)}>{`Use “${query}”`}</Button>
        </div>
      )}
    </>
  )
}

function getEmptyMessage(text: string, canUseCustom: boolean): string {
  if (text.trim() === '') return 'No options.'
  return canUseCustom ? `Press Enter to use “${text.trim()}”.` : `No results for “${text}”.`
}
