import { useId } from 'react'
import styles from './SettingsView.module.css'

export interface RadioGroupProps {
  readonly label: string
  readonly options: readonly { readonly id: string; readonly label: string; readonly detail: string }[]
  readonly value: string
  readonly onChange: (id: string) => void
}

export function RadioGroup({ label, options, value, onChange }: RadioGroupProps) {
  const name = useId()
  return (
    <div role="radiogroup" aria-label={label} className="small-column gap-1">
      {options.map(option => (
        <label key={option.id} className={styles.radio}>
          <input
            type="radio"
            name={name}
            className={styles.radioBox}
            checked={option.id === value}
            onChange={() => onChange(option.id)}
          />
          <span>
            {option.label} {option.detail !== '' && <span className="help-text">{option.detail}</span>}
          </span>
        </label>
      ))}
    </div>
  )
}
