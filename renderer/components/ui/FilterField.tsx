import { IconButton } from './buttons.tsx'
import { Icon } from './Icon.tsx'
import { KeyHint } from './KeyHint.tsx'
import { TextField, type TextFieldProps } from './TextField.tsx'

export interface FilterFieldProps extends Pick<TextFieldProps, 'value' | 'onChange' | 'onSubmit'> {
  /** Accessible name and placeholder, e.g. `Filter pods`. */
  readonly label: string
  /** Whether `/` focuses this field. Defaults to true. */
  readonly hasShortcut?: boolean
}

/** A view's filter. Escape clears it, or blurs it if it is already empty. */
export function FilterField({ label, value, onChange, hasShortcut = true, ...rest }: FilterFieldProps) {
  const onEscape = () => {
    if (value !== '') onChange('')
    else if (document.activeElement instanceof HTMLElement) document.activeElement.blur()
  }
  const clearButton = <IconButton icon="close" label="Clear filter" onPress={() => onChange('')} />
  return (
    <TextField
      {...rest}
      label={label}
      isLabelHidden
      placeholder={label}
      value={value}
      onChange={onChange}
      onEscape={onEscape}
      hasFocusShortcut={hasShortcut}
      prefix={<Icon name="search" />}
      suffix={value !== '' ? clearButton : hasShortcut ? <KeyHint keys="/" /> : undefined}
    />
  )
}
