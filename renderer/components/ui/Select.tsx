import { Select as AriaSelect, ListBox, ListBoxItem, Popover, SelectValue, Text } from 'react-aria-components'
import { DropdownButton } from './buttons.tsx'
import styles from './Overlay.module.css'
import { getPortalProps } from './portalProps.ts'

export interface Option {
  readonly id: string
  readonly label: string
  /** A description shown below the label. */
  readonly detail?: string
}

export interface SelectProps<Id extends string> {
  readonly label: string
  readonly options: readonly (Option & { readonly id: Id })[]
  readonly value: Id
  readonly onChange: (id: NoInfer<Id>) => void
}

/** A dropdown for a short list. The button shows the label followed by the value. */
export function Select<Id extends string>({ label, options, value, onChange }: SelectProps<Id>) {
  return (
    <AriaSelect aria-label={label} value={value} onChange={key => key !== null && onChange(key as Id)}>
      <DropdownButton>
        {label}
        <SelectValue className={styles.value ?? ''}>{({ selectedText }) => selectedText}</SelectValue>
      </DropdownButton>
      <Popover {...getPortalProps()} className={styles.popover ?? ''} offset={4}>
        <ListBox className={styles.list ?? ''} items={options}>
          {option => (
            <ListBoxItem id={option.id} textValue={option.label} className={styles.item ?? ''}>
              {option.detail === undefined ? (
                <span className="truncated grow">{option.label}</span>
              ) : (
                <span className="truncated grow">
                  <Text slot="label">{option.label}</Text>
                  <Text slot="description" className={styles.itemDescription ?? ''}>
                    {option.detail}
                  </Text>
                </span>
              )}
            </ListBoxItem>
          )}
        </ListBox>
      </Popover>
    </AriaSelect>
  )
}
