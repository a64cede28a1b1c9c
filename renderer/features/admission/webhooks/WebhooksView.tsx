import { type ReactNode, useEffect, useState } from 'react'
import { Tabs } from '#renderer/components/ui/index.ts'
import { LoadingOrError } from '#renderer/components/view/LoadingOrError.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { ConnectionBanners, SourceEmptyState } from '#renderer/components/view/SourceBanners.tsx'
import styles from '#renderer/components/view/View.module.css'
import { useStream } from '#renderer/platform/live/index.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'
import type { WebhookSelection } from '#shared/ipc/index.ts'
import { Backends } from './Backends.tsx'
import { WebhookBrowser } from './WebhookBrowser.tsx'

interface WebhooksViewProps extends ContextProps {
  readonly selection?: WebhookSelection | undefined
}

const tabs = [
  { id: 'admission', title: 'Admission webhooks' },
  { id: 'backends', title: 'Conversion webhooks and APIServices' },
]

/** Shows admission webhooks, conversion webhooks and APIServices. */
export function WebhooksView({ context, selection }: WebhooksViewProps) {
  const [tab, setTab] = useState('admission')
  // A link to a webhook opens the tab that lists it.
  const selectionKey = selection && `${selection.configuration} ${selection.webhook}`
  useEffect(() => {
    if (selectionKey !== undefined) setTab('admission')
  }, [selectionKey])
  const selectTab = (id: string): void => {
    if (selection !== undefined) navigate(urlFor.webhooks(context), { replace: true })
    setTab(id)
  }
  return (
    <div className={styles.view}>
      <Tabs label="Webhook types" items={tabs} selected={tab} onSelect={selectTab}>
        {tab === 'admission' ? (
          <AdmissionWebhooks context={context} selection={selection} />
        ) : (
          <Backends context={context} />
        )}
      </Tabs>
    </div>
  )
}

/** A cluster without webhooks still has a pipeline if it has policies. */
function AdmissionWebhooks({ context, selection }: WebhooksViewProps): ReactNode {
  const { value: inventory, error } = useStream('admission.webhooks', { context })
  // The catalog is slower to compute, so the webhooks load first.
  const { value: catalog, error: catalogError } = useStream('admission.catalog', inventory && { context })
  if (inventory === null) return <LoadingOrError noun="webhooks" error={error} />
  const { webhooks, sources } = inventory
  const isKnown = sources.every(
    ({ kind, state }) => kind === 'Namespace' || (state !== 'loading' && state !== 'unreadable'),
  )
  if (webhooks.length === 0 && !(isKnown && catalog?.policies.length))
    return (
      <SourceEmptyState
        sources={sources}
        plural="webhooks"
        emptyDetail="This cluster has no mutating or validating webhooks."
      />
    )
  return (
    <div className={styles.view}>
      <ConnectionBanners context={context} sources={sources} error={error} />
      <WebhookBrowser {...{ context, inventory, catalog, catalogError, selection }} />
    </div>
  )
}
