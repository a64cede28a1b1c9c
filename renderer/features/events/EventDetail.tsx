import { LinkedMessage } from '#renderer/components/problems/LinkedMessage.tsx'
import { Age, Chip, DefinitionList, formatTimestamp } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { urlFor } from '#renderer/routing/index.ts'
import type { EventGroup } from '#shared/ipc/index.ts'

export interface EventDetailProps extends ContextProps {
  readonly group: EventGroup
}

/** The details pane for a group of similar events. */
export function EventDetail({ context, group }: EventDetailProps) {
  const {
    type,
    reason,
    kind,
    namespace,
    name,
    objectRef,
    message,
    source,
    eventCount,
    count,
    firstSeen,
    lastSeen,
  } = group
  return (
    <aside className="scroll-page surface gap-3" aria-label="Event details">
      <div className="wrapping-row">
        <h2 className="mono-text card-title">{reason}</h2>
        <Chip tone={type === 'Warning' ? 'warning' : type === 'Normal' ? undefined : 'unknown'}>{type}</Chip>
      </div>
      <p className="help-text primary-text break-anywhere">
        <LinkedMessage context={context} namespace={namespace} text={message} />
      </p>
      <DefinitionList
        items={[
          {
            term: kind === '' ? 'Object' : kind,
            description:
              objectRef === null ? (
                <span className="mono-text small">{name}</span>
              ) : (
                <a className="mono-text small" href={urlFor.object(context, objectRef, 'events')}>
                  {name}
                </a>
              ),
          },
          ...(namespace === '' ? [] : [{ term: 'Namespace', description: namespace }]),
          { term: 'Last seen', description: <Timestamp time={lastSeen} /> },
          { term: 'First seen', description: <Timestamp time={firstSeen} /> },
          { term: 'Count', description: count.toLocaleString() },
          ...(eventCount > 1
            ? [{ term: 'Events', description: `${eventCount.toLocaleString()} similar events` }]
            : []),
          ...(source === '' ? [] : [{ term: 'Reported by', description: source }]),
        ]}
      />
    </aside>
  )
}

function Timestamp({ time }: { readonly time: number }) {
  return (
    <span>
      <Age since={time} /> ago, {formatTimestamp(time)}
    </span>
  )
}
