import type { ReactNode } from 'react'
import { ObjectName, objectKey } from '#renderer/components/problems/CauseNotice.tsx'
import { LinkedMessage } from '#renderer/components/problems/LinkedMessage.tsx'
import { AffectedObjects, ProblemRow } from '#renderer/components/problems/ProblemRow.tsx'
import { Button } from '#renderer/components/ui/index.ts'
import type { Break, ForecastNote } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { BreakChain, type BreakProps, getBreakTone } from './BreakChain.tsx'
import styles from './Forecast.module.css'
import { Row, RowList } from './layout.tsx'

type BreakOptions = Omit<BreakProps, 'problem'>

interface LeadingBreaksProps extends BreakOptions {
  readonly label: string
  /** The most severe first. */
  readonly breaks: readonly Break[]
}

/** Draws the first break in full, and lists the others as rows. */
export function LeadingBreaks({ label, breaks, ...options }: LeadingBreaksProps): ReactNode {
  const [first, ...others] = breaks
  if (first === undefined) return null
  return (
    <section className={styles.lead} aria-label={label} data-tone={getBreakTone(first)}>
      <h2 className="section-title">{label}</h2>
      <p className="view-title">{first.title}</p>
      <p className="preformatted hide-empty">
        <LinkedMessage
          context={options.context}
          namespace={first.affected[0]?.namespace ?? ''}
          text={first.detail}
        />
      </p>
      <BreakChain {...options} problem={first} />
      <p className="text-line secondary-text hide-empty">
        <AffectedObjects
          context={options.context}
          problem={{ ...first, chain: first.steps.map(({ object }) => object), podCount: 0 }}
        />
      </p>
      <RowList label="More problems" rows={renderBreaks(others, options)} />
    </section>
  )
}

export function renderBreaks(breaks: readonly Break[], options: BreakOptions): readonly ReactNode[] {
  return breaks.map(problem => <BreakRow key={problem.id} {...options} problem={problem} />)
}

function BreakRow(props: BreakProps): ReactNode {
  const { context, problem, locate } = props
  const line = problem.origin && locate?.(problem.origin)
  return (
    <ProblemRow
      context={context}
      problem={problem}
      status={{ tone: getBreakTone(problem), label: 'Predicted' }}
      actions={line && <Button onPress={line.reveal}>{`Line ${line.line}`}</Button>}
    >
      <BreakChain {...props} />
    </ProblemRow>
  )
}

export function renderNotes(notes: readonly ForecastNote[], context: ContextId): readonly ReactNode[] {
  return notes.map(({ object, title, detail }) => (
    <Row key={`${objectKey(object)} ${title}`} tone={null} title={title}>
      <p className="secondary-text">
        {detail} <ObjectName context={context} object={object} />
      </p>
    </Row>
  ))
}
