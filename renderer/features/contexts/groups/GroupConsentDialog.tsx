import { type ReactNode, useEffect } from 'react'
import { useContextEntry } from '#renderer/platform/live/index.ts'
import { ConsentDialog } from '../useOpenContext.tsx'
import { resolveConsent, useOpenQueue } from './openQueue.ts'

/** Asks about each queued context that needs confirmation. Mounted once, in the app shell. */
export function GroupConsentDialog(): ReactNode {
  const context = useOpenQueue(({ needConsent }) => needConsent[0])
  const entry = useContextEntry(context ?? '')
  useEffect(() => {
    if (context !== undefined && entry === null) resolveConsent(context, false)
  }, [context, entry])
  if (entry === null) return null
  return (
    <ConsentDialog
      key={entry.id}
      entry={entry}
      consent={() => resolveConsent(entry.id, true)}
      cancel={() => resolveConsent(entry.id, false)}
    />
  )
}
