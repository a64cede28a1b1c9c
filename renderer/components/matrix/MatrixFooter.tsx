import type { ReactNode } from 'react'
import styles from './Matrix.module.css'
import { type Mark, MarkLabel } from './Matrix.tsx'

interface MatrixFooterProps {
  /** Describes the selected cell. */
  readonly children: ReactNode
  readonly actions?: ReactNode
  /** Reserves several lines, so that the matrix keeps its size when the selection moves. */
  readonly isTall?: boolean
  readonly legend: readonly { readonly mark: Mark; readonly label: string }[]
}

/** The details of the selected cell and the legend, below a matrix. */
export function MatrixFooter({ children, actions, isTall, legend }: MatrixFooterProps): ReactNode {
  return (
    <>
      <section className={styles.selection} data-tall={isTall} aria-label="Selected cell">
        <div className={styles.description}>{children}</div>
        {actions}
      </section>
      <div className="footnote-line">
        {legend.map(item => (
          <MarkLabel key={item.mark} {...item} />
        ))}
      </div>
    </>
  )
}
