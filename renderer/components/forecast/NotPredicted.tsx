import { type ReactNode, useState } from 'react'
import { Chip } from '#renderer/components/ui/index.ts'
import { pluralize } from '#shared/text/index.ts'
import styles from './Forecast.module.css'

interface NotPredictedProps {
  readonly notPredicted: readonly string[]
  readonly gaps: readonly string[]
  readonly assumptions?: readonly string[]
}

const maxNamedTopics = 2

/** One chip for all caveats of a forecast. It expands onto the next line of a wrapping row. */
export function NotPredicted({ notPredicted, gaps, assumptions = [] }: NotPredictedProps): ReactNode {
  const [isExpanded, setIsExpanded] = useState(false)
  const sections = Object.entries({
    'Could not be checked': gaps,
    'Never predicted': notPredicted.length === 0 ? [] : [notPredicted.join(', ')],
    Assumptions: assumptions,
  }).filter(([, lines]) => lines.length > 0)
  if (sections.length === 0) return null
  const topics = [...(gaps.length > 0 ? [pluralize(gaps.length, 'incomplete check')] : []), ...notPredicted]
  const summary = topics.slice(0, maxNamedTopics).join(', ') + (topics.length > maxNamedTopics ? '…' : '')
  return (
    <>
      <button
        type="button"
        className={styles.chip}
        aria-expanded={isExpanded}
        onClick={() => setIsExpanded(!isExpanded)}
      >
        <Chip tone={gaps.length > 0 ? 'unknown' : undefined}>
          {summary === '' ? 'Assumptions' : `Not predicted: ${summary}`}
        </Chip>
      </button>
      {isExpanded && (
        <dl className={styles.caveats}>
          {sections.map(([title, lines]) => (
            <div key={title}>
              <dt className="emphasis">{title}</dt>
              {[...new Set(lines)].map(line => (
                <dd key={line}>{line}</dd>
              ))}
            </div>
          ))}
        </dl>
      )}
    </>
  )
}
