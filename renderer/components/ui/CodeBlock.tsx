import styles from './CodeBlock.module.css'
import { ScrollRegion } from './ScrollRegion.tsx'

/** Preformatted text that can be scrolled with the keyboard. */
export function CodeBlock({ label, children }: { readonly label: string; readonly children: string }) {
  return (
    <ScrollRegion className={styles.block} aria-label={label}>
      <pre>{children}</pre>
    </ScrollRegion>
  )
}
