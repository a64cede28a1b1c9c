import { Banner, EmptyState } from '#renderer/components/ui/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import { type ContextId, visibleText } from '#shared/kube/index.ts'
import { counted } from '#shared/text/index.ts'
import type { FleetMember } from './matrix.ts'
import { isReading, lackInWords, staleSince } from './sources.ts'

export interface FleetNotesProps {
  readonly members: readonly FleetMember[]
  readonly failures: ReadonlyMap<ContextId, AppErrorBody>
  readonly nameOf: (context: ContextId) => string
}

const clock = new Intl.DateTimeFormat('en-GB', { timeStyle: 'medium' })

/** Shows banners for contexts whose data is incomplete or stale. */
export function FleetNotes({ members, failures, nameOf }: FleetNotesProps) {
  return (
    <>
      {members.map(member => {
        const { context } = member
        const name = visibleText(nameOf(context))
        const [error, lack, since] = [failures.get(context), lackInWords(member), staleSince(member)]
        return [
          error !== undefined && (
            <Banner key={`${context} error`} meaning="bad">
              {`${name}: ${error.message} The data may be out of date.`}
            </Banner>
          ),
          since !== null && (
            <Banner key={`${context} stale`} meaning="warning">
              {`${name}: connection lost. Showing data from ${clock.format(since)} while reconnecting.`}
            </Banner>
          ),
          lack !== null && (
            <Banner key={`${context} lack`} meaning="unknown">
              {`${name}: ${lack}`}
            </Banner>
          ),
        ]
      })}
    </>
  )
}

/** The empty state, which distinguishes loading, load errors and having no policies. */
export function NoRows({ members, failures, nameOf }: FleetNotesProps) {
  if (members.some(member => isReading(member) && !failures.has(member.context)))
    return <EmptyState title="Loading policies and webhooks…" />
  const lacks = members.flatMap(member => {
    const lack = failures.get(member.context)?.message ?? lackInWords(member)
    return lack === null ? [] : [`${visibleText(nameOf(member.context))}: ${lack}`]
  })
  if (lacks.length > 0)
    return (
      <EmptyState
        meaning="unknown"
        title="Could not load policies and webhooks"
        detail="Policies and webhooks may still be active in these clusters."
        causes={lacks}
      />
    )
  return (
    <EmptyState
      title="No policies or webhooks in any open context"
      detail={`${counted(members.length, 'context')} ${members.length === 1 ? 'is' : 'are'} open.`}
    />
  )
}
