import type { ReactNode } from 'react'
import styles from './Checkbox.module.css'

export interface CheckboxProps {
  readonly children: ReactNode
  readonly isChecked: boolean
  readonly onChange: (isChecked: boolean) => void
  readonly isDisabled?: boolean
  /** Shown below the label. */
  readonly description?: ReactNode
}

export function Checkbox({ children, isChecked, onChange, isDisabled = false, description }: CheckboxProps) {
  return (
    <label className={styles.field}>
      <input
        type="checkbox"
        className={styles.box}
        checked={isChecked}
        disabled={isDisabled}
        onChange={event => onChange(event.target.checked)}
      />
      <span>
        {children}
        {description !== undefined && <span className="secondary-text block">{description}</span>}
      </span>
    </label>
  )
}
