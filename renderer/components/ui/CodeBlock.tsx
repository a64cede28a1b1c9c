import styles from './CodeBlock.module.css'
import { escapeHiddenInNode } from './escapeHiddenInNode.ts'

/** Preformatted text that can be scrolled with the keyboard. */
export function CodeBlock({ label, children }: { readonly label: string; readonly children: string }) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable region must be focusable
    <section className={styles.block} aria-label={label} tabIndex={0}>
      <pre>{escapeHiddenInNode(children)}</pre>
    </section>
  )
}
