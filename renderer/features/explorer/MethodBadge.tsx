import type { ApiMethod } from '#shared/ipc/index.ts'
import styles from './Explorer.module.css'

/** Shows an HTTP method, highlighting those that can modify data. */
export function MethodBadge({ method }: { readonly method: ApiMethod }) {
  const isRead = method === 'GET' || method === 'HEAD' || method === 'OPTIONS'
  return <span className={`${styles.method} ${isRead ? '' : styles.methodWrites}`}>{method}</span>
}
