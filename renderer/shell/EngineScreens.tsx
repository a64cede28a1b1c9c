import { Age, Banner, Button, EmptyState } from '#renderer/components/ui/index.ts'
import { useSettingsProblem } from '#renderer/platform/live/index.ts'
import { navigate, urlFor } from '#renderer/routing/index.ts'

/** Replaces the whole UI if the engine rejects this page's connection. */
export function InvalidLinkScreen() {
  return (
    <EmptyState
      tone="warning"
      title="This link is not valid"
      detail={
        <>
          The link has no access token or was already used. For security, each link works only once. In a
          browser tab where Gatehouse works, run <strong>New window</strong> from the command palette.
          Otherwise, run <code>gatehouse serve</code> again and open the new link.
        </>
      }
    />
  )
}

/** Shown while the engine is disconnected. */
export function DisconnectedBanner({ since }: { readonly since: number }) {
  return (
    <Banner tone="bad">
      <strong>Lost the connection to the Gatehouse backend</strong> <Age since={since} /> ago. Data may be out
      of date. Reconnecting automatically. If Gatehouse has stopped, run <code>gatehouse serve</code> and open
      the new link.
    </Banner>
  )
}

/** Shown while the settings file is invalid or cannot be saved. */
export function SettingsProblemBanner() {
  const problem = useSettingsProblem()
  if (problem === null) return null
  if (problem.reason !== 'WritesBlocked') return <Banner tone="warning">{problem.message}</Banner>
  return (
    <Banner
      tone="bad"
      actions={<Button onPress={() => navigate(urlFor.settings('storage'))}>Open Storage</Button>}
    >
      {problem.message} Until then, changes to settings and tabs are not saved.
    </Banner>
  )
}
