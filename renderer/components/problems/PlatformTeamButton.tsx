import type { ReactNode } from 'react'
import { toDeepLink } from '#renderer/components/panels/copyLink.ts'
import { Button, copyText } from '#renderer/components/ui/index.ts'
import { useContextEntry } from '#renderer/platform/live/index.ts'
import { parseAddress } from '#renderer/routing/index.ts'
import { type DenialSummary, formatDenialReport } from '#shared/admission/trace/denialSummary.ts'
import type { ContextId } from '#shared/kube/index.ts'

interface PlatformTeamButtonProps {
  readonly context: ContextId
  readonly summary: DenialSummary
  /** The view that the link opens. */
  readonly url: string
  readonly variant?: 'plain' | 'primary'
}

/** Copies a denied request, its rule and a link for a colleague who can read the rule. */
export function PlatformTeamButton({
  context,
  summary,
  url,
  variant = 'plain',
}: PlatformTeamButtonProps): ReactNode {
  const entry = useContextEntry(context)
  const address = parseAddress(url)
  if (entry === null || address === null) return null
  // Among other contexts of the same name, the link would use the ID, which contains a local path.
  const report = formatDenialReport(summary, entry.name, toDeepLink(address, [entry]))
  return (
    <Button variant={variant} onPress={() => void copyText(report, 'the request, the rule and a link')}>
      Copy for my platform team
    </Button>
  )
}
