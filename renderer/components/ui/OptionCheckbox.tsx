import { Icon } from './Icon.tsx'
import styles from './OptionCheckbox.module.css'

/** The checkbox of a multi-select option. CSS checks it when the parent option is selected. */
export function OptionCheckbox() {
  return (
    <span className={styles.tick}>
      <Icon name="check" />
    </span>
  )
}
