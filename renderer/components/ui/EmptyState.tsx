import type { ReactNode } from 'react'
import { explainForbidden } from '#shared/rbac/forbidden.ts'
import styles from './EmptyState.module.css'
import { StatusIcon } from './StatusIcon.tsx'
import type { Tone } from './tone.ts'

export interface EmptyStateProps {
  readonly title: string
  /** A sentence or two that gives the reason and the next step. */
  readonly detail?: ReactNode
  /** Detail lines, such as server error causes or plugin output. */
  readonly causes?: readonly string[] | undefined
  readonly actions?: ReactNode
  readonly tone?: Tone | undefined
}

/**
 * A placeholder for empty, loading, forbidden or failed content. It is a polite live region, and shows a
 * Forbidden error as the permission to ask for.
 */
export function EmptyState({ title, detail, causes, actions, tone }: EmptyStateProps) {
  return (
    <div className={styles.container}>
      <div className={styles.state} role="status">
        <h2 className={styles.title}>
          {tone !== undefined && <StatusIcon tone={tone} />}
          {title}
        </h2>
        {detail !== undefined && (
          <div className={styles.detail}>
            {typeof detail === 'string' ? explainForbidden(detail) : detail}
          </div>
        )}
        {causes !== undefined && causes.length > 0 && (
          <ul className={styles.causes}>
            {causes.map(cause => (
              <li key={cause}>{explainForbidden(cause)}</li>
            ))}
          </ul>
        )}
        {actions !== undefined && <div className="button-row">{actions}</div>}
      </div>
    </div>
  )
}
