import type { ReactNode } from 'react'
import { closeOutage, type OutageRequest } from '#renderer/components/panels/outage.ts'
import { objectKey } from '#renderer/components/problems/CauseNotice.tsx'
import { MessageDialog } from '#renderer/components/ui/index.ts'
import { CaveatChip } from '#renderer/components/view/CaveatChip.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { useStream } from '#renderer/platform/live/index.ts'
import type { Break, OutageForecast } from '#shared/ipc/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { LeadingBreaks, renderBreaks, renderNotes } from './Breaks.tsx'
import { getForecastCaveats } from './forecastCaveats.ts'
import { ForecastFrame, RowGroup } from './layout.tsx'
import { failedVerdict, getOutageVerdict } from './verdict.ts'

/** What fails if a node or a webhook goes down, and whether the cluster recovers. */
export function OutageDialog({ context, target }: OutageRequest): ReactNode {
  const { value, error } = useStream('forecast.outage', { context, target })
  const outage = error === null && value?.complete ? value : null
  return (
    <MessageDialog title={`What if ${target.type} ${target.name} goes down?`} isWide onClose={closeOutage}>
      <div className="scroll-column relative">
        <ForecastFrame
          verdict={error === null ? getOutageVerdict(outage) : failedVerdict}
          onNavigate={closeOutage}
          controls={
            outage && (
              <>
                {outage.podCount > 0 && (
                  <span className="hint-text">{`${pluralize(outage.podCount, 'Pod')} would stop`}</span>
                )}
                <CaveatChip caveats={getForecastCaveats(outage)} />
              </>
            )
          }
        >
          {error !== null && <p>{error.message}</p>}
          {outage !== null && <Sections context={context} outage={outage} />}
        </ForecastFrame>
      </div>
    </MessageDialog>
  )
}

const duringLabel = 'During the outage'

/** An effect that lasts can have another root cause, and so another ID, than it has during the outage. */
function getEffectKey({ title, steps, responsibleObject }: Break): string {
  return `${title} ${objectKey(steps.at(-1)?.object ?? responsibleObject)}`
}

function Sections({ context, outage }: ContextProps & { readonly outage: OutageForecast }): ReactNode {
  const { during, lasting, notes, gaps } = outage
  const lastingEffects = new Set(lasting.map(getEffectKey))
  const temporary = during.filter(problem => !lastingEffects.has(getEffectKey(problem)))
  return (
    <>
      <LeadingBreaks context={context} label="Stays broken" breaks={lasting} />
      {lasting.length === 0 ? (
        <LeadingBreaks context={context} label={duringLabel} breaks={temporary} />
      ) : (
        <RowGroup label={duringLabel} rows={renderBreaks(temporary, { context })} />
      )}
      {during.length + lasting.length === 0 && (
        <p>
          {gaps.length === 0
            ? 'No new problems are predicted during the outage.'
            : 'No new problems in the objects that could be checked.'}
        </p>
      )}
      <RowGroup label="Notes" rows={renderNotes(notes, context)} />
    </>
  )
}
