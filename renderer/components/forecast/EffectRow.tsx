import type { ReactNode } from 'react'
import { CrdDetails } from '#renderer/components/upgrade/CrdReportView.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { urlFor } from '#renderer/routing/index.ts'
import type { ImpactCause, ImpactEffect, ImpactObject } from '#shared/ipc/index.ts'
import { pluralize } from '#shared/text/index.ts'
import styles from './Forecast.module.css'
import { Row } from './layout.tsx'

const severityTones = { danger: 'bad', warning: 'warning', unknown: 'unknown', info: null } as const
const maxVisibleCauses = 3
const maxVisibleExamples = 4

/** An effect on requests, permissions, connections or custom resources, with its causes. */
export function EffectRow({ context, effect }: ContextProps & { readonly effect: ImpactEffect }): ReactNode {
  const { severity, headline, causes, omittedCauses, detail } = effect
  const rows = causes.map(cause => (
    <Cause key={`${cause.source} ${cause.message}`} context={context} cause={cause} />
  ))
  return (
    <Row tone={severityTones[severity]} title={headline}>
      {detail === undefined ? (
        <>
          {rows.slice(0, maxVisibleCauses)}
          <ShowMore count={causes.length + omittedCauses - maxVisibleCauses} noun="cause">
            {rows.slice(maxVisibleCauses)}
            {omittedCauses > 0 && <p>{`and ${omittedCauses.toLocaleString('en-US')} more`}</p>}
          </ShowMore>
        </>
      ) : (
        <CrdDetails context={context} report={detail} />
      )}
    </Row>
  )
}

interface ShowMoreProps {
  readonly count: number
  readonly noun?: string
  readonly children: ReactNode
}

function ShowMore({ count, noun, children }: ShowMoreProps): ReactNode {
  if (count <= 0) return null
  return (
    <details>
      <summary>
        {noun === undefined ? `${count.toLocaleString('en-US')} more` : pluralize(count, `more ${noun}`)}
      </summary>
      {children}
    </details>
  )
}

function Cause({ cause, context }: ContextProps & { readonly cause: ImpactCause }): ReactNode {
  const { source, message, count, examples } = cause
  return (
    <div className={styles.cause}>
      <p>
        <span className="primary-text">{source}:</span> {message}
      </p>
      <Examples objects={examples.slice(0, maxVisibleExamples)} omittedCount={0} context={context} />
      <ShowMore count={count - maxVisibleExamples}>
        <Examples
          objects={examples.slice(maxVisibleExamples)}
          omittedCount={count - examples.length}
          context={context}
        />
      </ShowMore>
    </div>
  )
}

interface ExamplesProps extends ContextProps {
  readonly objects: readonly ImpactObject[]
  readonly omittedCount: number
}

function Examples({ objects, omittedCount, context }: ExamplesProps): ReactNode {
  if (objects.length === 0) return null
  return (
    <ul className={styles.examples}>
      {objects.map(({ kind, ref }) => {
        const name = ref.namespace === '' ? ref.name : `${ref.namespace}/${ref.name}`
        return (
          <li key={`${kind} ${name}`}>
            {kind} <a href={urlFor.object(context, ref)}>{name}</a>
          </li>
        )
      })}
      {omittedCount > 0 && <li>{`and ${omittedCount.toLocaleString('en-US')} more`}</li>}
    </ul>
  )
}
