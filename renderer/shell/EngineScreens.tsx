import { useSettingsProblem } from '../live/index.ts'
import { Age, Banner, EmptyState } from '../ui/index.ts'

/** In place of everything, when the engine does not admit this page. */
export function EngineRefused() {
  return (
    <EmptyState
      meaning="warning"
      title="This page needs a new link"
      detail={
        <>
          The link is missing or was already used. Each link works only once, so that other users of this
          computer cannot use it. Run <code>npx gatehouse serve</code> again and open the new link.
        </>
      }
    />
  )
}

/** Above the views while the engine is away. */
export function EngineLost({ since }: { readonly since: number }) {
  return (
    <Banner meaning="bad">
      <strong>Lost the connection to Gatehouse</strong> <Age since={since} /> ago. Data may be out of date.
      Reconnecting automatically. If Gatehouse has stopped, run <code>npx gatehouse serve</code> and open the
      new link.
    </Banner>
  )
}

/** Above the views while the settings on disk are not those in use. */
export function SettingsProblem() {
  const problem = useSettingsProblem()
  if (problem === null) return null
  return <Banner meaning="warning">{problem.message}</Banner>
}
