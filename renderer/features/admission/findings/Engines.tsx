import { EmptyState, Panel } from '#renderer/components/ui/index.ts'
import { ObjectLink } from '#renderer/components/view/ObjectLink.tsx'
import type { Engine, EngineObject, EngineSource } from '#shared/admission/engines/types.ts'
import { type ContextId, visibleText } from '#shared/kube/index.ts'
import { counted } from '#shared/text/index.ts'
import styles from './Findings.module.css'

export interface EnginesProps {
  readonly context: ContextId
  readonly engines: readonly Engine[]
  readonly isReading: boolean
  /** Messages describing the resources that could not be loaded. */
  readonly unread: readonly string[]
}

/** Lists the detected policy engines, their admission objects and the sources of those objects. */
export function Engines({ context, engines, isReading, unread }: EnginesProps) {
  if (engines.length === 0 && !isReading && unread.length > 0)
    return (
      <EmptyState
        meaning="unknown"
        title="Cannot detect policy engines"
        detail="Policy engines are detected from webhooks and policies, and some of these could not be loaded."
        causes={unread}
      />
    )
  if (engines.length === 0)
    return (
      <EmptyState
        title={isReading ? 'Detecting policy engines…' : 'No policy engines detected'}
        detail={
          isReading
            ? undefined
            : 'No webhook or policy has the name or labels of a known policy engine or add-on.'
        }
      />
    )
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must take focus
    <section className={styles.page} aria-label="Engines" tabIndex={0}>
      <div className={styles.cards}>
        {engines.map(engine => (
          <Panel key={engine.id} title={engine.name}>
            <p className={styles.sentence}>{engine.purpose}</p>
            <p className={styles.caption}>Detected by {visibleText(engine.recognisedBy)}</p>
            <Installed context={context} objects={engine.objects} />
            <Sources context={context} sources={engine.sources} />
          </Panel>
        ))}
      </div>
    </section>
  )
}

/** The limit per list. Further objects are shown as a count. */
const mostShown = 12

function Installed({
  context,
  objects,
}: {
  readonly context: ContextId
  readonly objects: readonly EngineObject[]
}) {
  return (
    <div>
      <div className={styles.caption}>{counted(objects.length, 'admission object')}</div>
      <ul className={styles.objects}>
        {objects.slice(0, mostShown).map(({ kind, ref, madeOf }) => (
          <li key={`${kind} ${ref.namespace}/${ref.name}`} className={styles.objectLine}>
            <span className={styles.quiet}>{visibleText(kind)}</span>
            <ObjectLink context={context} target={ref} />
            {madeOf !== undefined && (
              <>
                <span className={styles.quiet}>generated from {visibleText(madeOf.kind)}</span>
                <ObjectLink context={context} target={madeOf.ref} />
              </>
            )}
          </li>
        ))}
      </ul>
      <More count={objects.length - mostShown} />
    </div>
  )
}

function Sources({
  context,
  sources,
}: {
  readonly context: ContextId
  readonly sources: readonly EngineSource[]
}) {
  return sources.map(({ group, kind, objects, count }) => (
    <div key={`${group} ${kind}`}>
      <div className={styles.caption}>
        {visibleText(kind)} ({visibleText(group)}): {count ?? 'count unknown'}
      </div>
      <ul className={styles.objects}>
        {objects.slice(0, mostShown).map(({ ref }) => (
          <li key={`${ref.namespace}/${ref.name}`} className={styles.objectLine}>
            <ObjectLink context={context} target={ref} />
          </li>
        ))}
      </ul>
      <More count={(count ?? objects.length) - mostShown} />
    </div>
  ))
}

function More({ count }: { readonly count: number }) {
  return count > 0 ? <p className={styles.caption}>{`and ${count} more`}</p> : null
}
