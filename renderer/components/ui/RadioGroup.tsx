import { type ReactNode, useId } from 'react'

interface RadioGroupProps<Id extends string> {
  readonly label: string
  readonly isLabelHidden?: boolean
  readonly options: readonly { readonly id: Id; readonly label: string; readonly detail?: string }[]
  readonly value: Id
  readonly onChange: (id: Id) => void
}

export function RadioGroup<Id extends string>(props: RadioGroupProps<Id>): ReactNode {
  const { label, isLabelHidden, options, value, onChange } = props
  const name = useId()
  return (
    <fieldset className="plain-fieldset radio-group">
      <legend className={isLabelHidden ? 'visually-hidden' : 'caption-text'}>{label}</legend>
      {options.map(({ id, label, detail }) => (
        <label key={id} className="row">
          <input type="radio" name={name} checked={id === value} onChange={() => onChange(id)} />
          {label} {detail && <span className="help-text">{detail}</span>}
        </label>
      ))}
    </fieldset>
  )
}
