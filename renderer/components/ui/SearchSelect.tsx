import { type ReactNode, useRef, useState } from 'react'
import { Dialog, DialogTrigger, ListBox, ListBoxItem, Popover } from 'react-aria-components'
import { Button } from './Button.tsx'
import { Icon } from './Icon.tsx'
import { focusFirstOption } from './MultiSelect.tsx'
import styles from './Overlay.module.css'
import { overlayPlace } from './overlayPlace.ts'
import { type SearchOption, searchOptions } from './searchOptions.ts'
import { TextField } from './TextField.tsx'

export interface SearchSelectProps {
  readonly label: string
  readonly options: readonly SearchOption[]
  /** The selected ID, which need not be among the options. Empty if nothing is selected. */
  readonly value: string
  readonly onChange: (id: string) => void
  /** The button text when nothing is selected. */
  readonly noneText: string
  /** The label and detail that the button shows for a value. By default, it shows only the option's label. */
  readonly describeValue?: (id: string) => Pick<SearchOption, 'label' | 'detail'>
  /** Called as the user types, so that options can be loaded on demand. */
  readonly onText?: (text: string) => void
  /** Shown below the list, such as why it may be incomplete. */
  readonly note?: ReactNode
  /** Accepts a value that is not among the options. */
  readonly allowsOthers?: boolean
  /** A `Button` to show instead of the default one. */
  readonly trigger?: ReactNode
}

const mostDrawn = 100

/** A searchable select. The button shows the label followed by the value. */
export function SearchSelect(props: SearchSelectProps) {
  const { label, value, options, noneText, describeValue } = props
  const [isOpen, setIsOpen] = useState(false)
  const described = value === '' ? undefined : describeValue?.(value)
  const title = described?.detail === undefined ? label : `${label} ${described.detail}`
  const chosen = options.find(({ id }) => id === value)
  const shown = value === '' ? noneText : (described?.label ?? chosen?.label ?? value)
  return (
    <DialogTrigger isOpen={isOpen} onOpenChange={setIsOpen}>
      {props.trigger ?? (
        <Button label={`${title} ${shown}`}>
          {title}
          {chosen?.content ?? <span className={styles.value}>{shown}</span>}
          <Icon name="chevronDown" />
        </Button>
      )}
      <Popover {...overlayPlace()} className={styles.popover ?? ''} offset={4} placement="bottom start">
        <Dialog aria-label={label}>
          <Choices {...props} onDone={() => setIsOpen(false)} />
        </Dialog>
      </Popover>
    </DialogTrigger>
  )
}

function Choices(props: SearchSelectProps & { readonly onDone: () => void }) {
  const { label, options, value, onChange, onText, note, allowsOthers = false, onDone } = props
  const [text, setText] = useState('')
  const list = useRef<HTMLDivElement>(null)
  const { found, isExact } = searchOptions(options, text)
  const wanted = text.trim()
  const canTake = allowsOthers && wanted !== '' && !options.some(({ id }) => id === wanted)
  const [first] = found
  const takesOther = canTake && !isExact
  const takesFirst = first !== undefined && !takesOther
  const choose = (id: string) => {
    onChange(id)
    onDone()
  }
  const submit = () => {
    if (takesOther) choose(wanted)
    else if (first !== undefined) choose(first.id)
  }
  const type = (next: string) => {
    setText(next)
    onText?.(next)
  }
  return (
    <>
      <div className={styles.search}>
        <TextField
          label={`Search: ${label}`}
          isLabelHidden
          placeholder={allowsOthers ? 'Search or enter a value…' : 'Search…'}
          value={text}
          onChange={type}
          onSubmit={submit}
          onArrowDown={() => focusFirstOption(list.current)}
          autoFocus
        />
      </div>
      <ListBox
        ref={list}
        aria-label={label}
        className={`${styles.list} ${wanted !== '' && takesFirst ? styles.first : ''}`}
        selectionMode="single"
        escapeKeyBehavior="none"
        items={found.slice(0, mostDrawn)}
        selectedKeys={value === '' ? [] : [value]}
        // With both a selection and an action, React Aria ignores Enter.
        {...(value === '' && { onAction: key => choose(String(key)) })}
        onSelectionChange={([key = value]) => choose(String(key))}
        renderEmptyState={() => <div className={styles.none}>{noneOf(text, canTake)}</div>}
      >
        {option => (
          <ListBoxItem id={option.id} textValue={option.label} className={styles.item ?? ''}>
            <span className={styles.itemText}>{option.content ?? option.label}</span>
            {option.detail !== undefined && <span className={styles.itemDetail}>{option.detail}</span>}
          </ListBoxItem>
        )}
      </ListBox>
      {found.length > mostDrawn && (
        <div className={styles.note}>{`${found.length - mostDrawn} more options. Type to filter.`}</div>
      )}
      {note !== undefined && <div className={styles.note}>{note}</div>}
      {canTake && (
        <div className={styles.foot}>
          <Button onPress={() => choose(wanted)}>{`Use “${wanted}”`}</Button>
        </div>
      )}
    </>
  )
}

function noneOf(text: string, canTake: boolean): string {
  if (text.trim() === '') return 'No options.'
  return canTake ? `Press Enter to use “${text.trim()}”.` : `No results for “${text}”.`
}
