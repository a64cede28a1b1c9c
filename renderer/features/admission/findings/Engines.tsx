import { EmptyState, Panel, ScrollRegion } from '#renderer/components/ui/index.ts'
import { ObjectLink } from '#renderer/components/view/ObjectLink.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import type { Engine, EngineObject, EngineSource } from '#shared/admission/engines/types.ts'
import { pluralize } from '#shared/text/index.ts'
import styles from './Findings.module.css'

export interface EnginesProps extends ContextProps {
  readonly engines: readonly Engine[]
  readonly isLoading: boolean
  /** Messages describing the resources that could not be loaded. */
  readonly loadErrors: readonly string[]
}

/** Lists the detected policy engines, their admission objects and the sources of those objects. */
export function Engines({ context, engines, isLoading, loadErrors }: EnginesProps) {
  if (engines.length === 0 && isLoading) return <EmptyState title="Detecting policy engines…" />
  if (engines.length === 0 && loadErrors.length > 0)
    return (
      <EmptyState
        tone="unknown"
        title="Cannot detect policy engines"
        detail="Policy engines are detected from webhooks and policies, and some of these could not be loaded."
        causes={loadErrors}
      />
    )
  if (engines.length === 0)
    return (
      <EmptyState
        title="No policy engines detected"
        detail="No webhook or policy has the name or labels of a known policy engine or add-on."
      />
    )
  return (
    <ScrollRegion className={styles.page} aria-label="Engines">
      <div className={styles.cards}>
        {engines.map(engine => (
          <Panel key={engine.id} title={engine.name}>
            <p className={styles.paragraph}>{engine.purpose}</p>
            <p className={styles.caption}>Detected by {engine.recognizedBy}</p>
            <InstalledObjects context={context} objects={engine.objects} />
            <Sources context={context} sources={engine.sources} />
          </Panel>
        ))}
      </div>
    </ScrollRegion>
  )
}

/** The limit per list. Further objects are shown as a count. */
const maxVisibleObjects = 12

interface InstalledObjectsProps extends ContextProps {
  readonly objects: readonly EngineObject[]
}

function InstalledObjects({ context, objects }: InstalledObjectsProps) {
  return (
    <div>
      <div className={styles.caption}>{pluralize(objects.length, 'admission object')}</div>
      <ul className={styles.objects}>
        {objects.slice(0, maxVisibleObjects).map(({ kind, ref, generatedFrom }) => (
          <li key={`${kind} ${ref.namespace}/${ref.name}`} className="text-line small">
            <span className="secondary-text">{kind}</span>
            <ObjectLink context={context} target={ref} />
            {generatedFrom !== undefined && (
              <>
                <span className="secondary-text">generated from {generatedFrom.kind}</span>
                <ObjectLink context={context} target={generatedFrom.ref} />
              </>
            )}
          </li>
        ))}
      </ul>
      <OverflowCount count={objects.length - maxVisibleObjects} />
    </div>
  )
}

interface SourcesProps extends ContextProps {
  readonly sources: readonly EngineSource[]
}

function Sources({ context, sources }: SourcesProps) {
  return sources.map(({ group, kind, objects, count }) => (
    <div key={`${group} ${kind}`}>
      <div className={styles.caption}>
        {kind} ({group}): {count ?? 'count unknown'}
      </div>
      <ul className={styles.objects}>
        {objects.slice(0, maxVisibleObjects).map(({ ref }) => (
          <li key={`${ref.namespace}/${ref.name}`} className="text-line small">
            <ObjectLink context={context} target={ref} />
          </li>
        ))}
      </ul>
      <OverflowCount count={(count ?? objects.length) - maxVisibleObjects} />
    </div>
  ))
}

function OverflowCount({ count }: { readonly count: number }) {
  return count > 0 ? <p className={styles.caption}>{`and ${count} more`}</p> : null
}
