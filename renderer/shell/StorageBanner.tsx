import { type ReactNode, useState } from 'react'
import { Banner, Button } from '#renderer/components/ui/index.ts'
import { useStorageWarnings } from '#renderer/platform/live/index.ts'

/** Shows the warnings about stored data, one at a time. */
export function StorageBanner(): ReactNode {
  const [dismissed, setDismissed] = useState<readonly string[]>([])
  const [warning, ...others] = useStorageWarnings()?.filter(message => !dismissed.includes(message)) ?? []
  if (warning === undefined) return null
  return (
    <Banner
      tone="warning"
      actions={
        <Button onPress={() => setDismissed([...dismissed, warning])}>
          {others.length === 0 ? 'Dismiss' : `Next (${others.length} more)`}
        </Button>
      }
    >
      {warning}
    </Banner>
  )
}
