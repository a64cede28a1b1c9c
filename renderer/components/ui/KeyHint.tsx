import { createContext, use } from 'react'
import styles from './KeyHint.module.css'

const isMac = /Mac|iPhone|iPad/.test(globalThis.navigator?.platform ?? '')

/** `Mod` becomes ⌘ on a Mac and Ctrl elsewhere. */
export function keyLabel(keys: string): string {
  return keys.replaceAll('Mod', isMac ? '⌘' : 'Ctrl')
}

/** Maps default keys to the user's bindings. An empty string means the action is unbound. */
export const KeyOverridesContext = createContext<ReadonlyMap<string, string>>(new Map())

export interface KeyHintProps {
  readonly keys: string
  /** Ignores the user's key bindings. */
  readonly ignoreOverrides?: boolean
}

/** Renders a shortcut as a keycap. Hidden from screen readers, which use the control's own shortcut. */
export function KeyHint({ keys, ignoreOverrides = false }: KeyHintProps) {
  const override = use(KeyOverridesContext).get(keys)
  const text = ignoreOverrides ? keys : (override ?? keys)
  if (text === '') return null
  return (
    <span className={styles.key} aria-hidden="true">
      {keyLabel(text)}
    </span>
  )
}
