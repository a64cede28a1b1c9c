import type { ReactNode } from 'react'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { useStream } from '#renderer/platform/live/index.ts'
import { urlFor } from '#renderer/routing/index.ts'
import styles from '../detail/Detail.module.css'

const maxLinks = 20

interface WebhookPolicyLinksProps extends ContextProps {
  readonly webhook: string
}

/** Links to the Kyverno or Gatekeeper policies that run when a webhook is called. */
export function WebhookPolicyLinks({ context, webhook }: WebhookPolicyLinksProps): ReactNode {
  const { value, error } = useStream('admission.catalog', { context })
  if (value === null) return error === null ? 'Loading…' : 'Unknown'
  const policies = value.policies.filter(({ webhooks }) => webhooks?.includes(webhook))
  const isIncomplete =
    value.isPartial || value.sources.some(({ state }) => state === 'loading' || state === 'unreadable')
  if (policies.length === 0) return isIncomplete ? 'Unknown' : 'None'
  return (
    <span className={styles.row}>
      {policies.slice(0, maxLinks).map(({ id, name }) => (
        <a key={id} href={urlFor.policies(context, { policy: id, binding: '', rules: [] })}>
          {name}
        </a>
      ))}
      {policies.length > maxLinks && `and ${policies.length - maxLinks} more`}
    </span>
  )
}
