import { useId } from 'react'
import styles from '../Logs.module.css'

export interface RadioGroupProps<Id extends string> {
  readonly label: string
  readonly options: readonly { readonly id: Id; readonly label: string }[]
  readonly value: Id
  readonly onChange: (id: Id) => void
}

/** A labeled group of radio buttons, for popovers with several settings. */
export function RadioGroup<Id extends string>({ label, options, value, onChange }: RadioGroupProps<Id>) {
  const name = useId()
  return (
    <fieldset className={styles.radios}>
      <legend className="caption-text">{label}</legend>
      {options.map(option => (
        <label key={option.id} className={styles.radio}>
          <input
            type="radio"
            name={name}
            checked={option.id === value}
            onChange={() => onChange(option.id)}
          />
          {option.label}
        </label>
      ))}
    </fieldset>
  )
}
