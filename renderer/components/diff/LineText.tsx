import styles from './DiffView.module.css'
import type { LineParts } from './intraline.ts'
import { hangingIndent } from './LineTable.tsx'

/** A line with its changed words highlighted. */
export function LineText({ text, parts }: { readonly text: string; readonly parts: LineParts | null }) {
  return (
    <span className={styles.text} style={hangingIndent(text)}>
      {parts?.map(({ value, isChanged }, index) =>
        isChanged ? (
          // biome-ignore lint/suspicious/noArrayIndexKey: parts are identified by position
          <mark key={index} className={styles.changedText}>
            {value}
          </mark>
        ) : (
          value
        ),
      ) ?? text}
    </span>
  )
}
