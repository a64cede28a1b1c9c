import { Chip, CodeBlock, ErrorState } from '#renderer/components/ui/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import type { ApiCallResponse } from '#shared/ipc/index.ts'
import { pluralize } from '#shared/text/index.ts'
import styles from './Explorer.module.css'

/** Shows a connection error or an error response. */
export function RequestError({ error }: { readonly error: AppErrorBody }) {
  return <ErrorState title="Request failed" error={error} />
}

interface StatusChipProps {
  readonly status: number
  readonly reason?: string | undefined
}

/** Shows a response's status code and reason. */
export function StatusChip({ status, reason }: StatusChipProps) {
  const tone = status === 0 ? 'unknown' : status < 400 ? 'good' : 'bad'
  return (
    <Chip tone={tone}>{[status === 0 ? 'no status code' : status, reason].filter(Boolean).join(' ')}</Chip>
  )
}

/** Lists response headers, collapsed by default. */
export function Headers({ headers }: { readonly headers: ApiCallResponse['headers'] }) {
  if (headers.length === 0) return null
  return (
    <details className={styles.headers}>
      <summary>{pluralize(headers.length, 'header')}</summary>
      <CodeBlock label="Headers">{headers.map(([name, value]) => `${name}: ${value}`).join('\n')}</CodeBlock>
    </details>
  )
}
