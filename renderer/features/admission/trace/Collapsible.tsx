import { type ReactNode, useState } from 'react'
import { Icon } from '#renderer/components/ui/index.ts'
import styles from './StepList.module.css'

/** A row that expands. Its content is rendered only while it is open. */
export function Collapsible({ title, children }: { readonly title: string; readonly children: ReactNode }) {
  const [isOpen, setIsOpen] = useState(false)
  return (
    <div className={styles.fold}>
      <button
        type="button"
        className={styles.foldTitle}
        data-row=""
        aria-expanded={isOpen}
        onClick={() => setIsOpen(!isOpen)}
      >
        <Icon name={isOpen ? 'chevronDown' : 'chevronRight'} />
        {title}
      </button>
      {isOpen && children}
    </div>
  )
}
