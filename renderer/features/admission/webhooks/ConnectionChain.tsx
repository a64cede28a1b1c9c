import { ArrowRight, X } from 'lucide-react'
import type { ReactNode } from 'react'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { urlFor } from '#renderer/routing/index.ts'
import { Box, StatusLine } from '../detail/Box.tsx'
import type { Connection } from './connection.ts'
import styles from './WebhookDetail.module.css'

/** Draws a webhook call from the API server to the Pods. A cross marks the broken link. */
export function ConnectionChain({
  context,
  connection,
}: ContextProps & { readonly connection: Connection }): ReactNode {
  return (
    <ol className={styles.chain} aria-label="Connection">
      {connection.hops.map(({ caption, title, ref, tone, status }, index) => (
        <li key={caption}>
          {index === connection.brokenIndex ? (
            <X className={styles.broken} size={16} strokeWidth={3} role="img" aria-label="Broken link" />
          ) : (
            index > 0 && <ArrowRight className={styles.arrow} size={16} aria-hidden="true" />
          )}
          <Box tone={tone}>
            <span className="caption-text">{caption}</span>
            <strong className="truncated" title={title}>
              {ref ? <a href={urlFor.object(context, ref)}>{title}</a> : title}
            </strong>
            <StatusLine tone={tone}>{status}</StatusLine>
          </Box>
        </li>
      ))}
    </ol>
  )
}
