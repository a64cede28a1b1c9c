import type { ReactNode } from 'react'
import { Button } from '#renderer/components/ui/index.ts'
import styles from './SettingsView.module.css'

interface SettingsRowProps {
  readonly children: ReactNode
  readonly action?: ReactNode
}

/** A row of a settings list, with an optional trailing action. */
export function SettingsRow({ children, action }: SettingsRowProps) {
  return (
    <li className={styles.item}>
      <span className={styles.itemText}>{children}</span>
      {action !== undefined && <span className="button-group no-shrink gap-2">{action}</span>}
    </li>
  )
}

export function SettingsList({ label, children }: { readonly label: string; readonly children: ReactNode }) {
  return (
    <ul className="hide-empty small-column framed" aria-label={label}>
      {children}
    </ul>
  )
}

export function Note({ children }: { readonly children: ReactNode }) {
  return <p className="help-text">{children}</p>
}

export function RemoveButton(props: { readonly label: string; readonly onPress: () => void }) {
  return <Button {...props}>Remove</Button>
}
