import { type ReactNode, useMemo, useState } from 'react'
import { Button } from '#renderer/components/ui/index.ts'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { canApply } from '#shared/policy/catalog/coverage.ts'
import { type CatalogNamespace, coverageStates } from '#shared/policy/catalog/types.ts'
import styles from './Coverage.module.css'
import { BindingReasons, StateLabel } from './CoverageResult.tsx'
import type { CoverageRow } from './coverageRows.ts'

interface CoverageListProps extends ContextProps {
  readonly rows: readonly CoverageRow[]
  readonly namespace: CatalogNamespace
  /** The number of rows shown before "Show all". */
  readonly limit?: number
}

/** Lists the coverage of one namespace. Policies that do not apply are hidden by default. */
export function CoverageList({ context, rows, namespace, limit = Infinity }: CoverageListProps): ReactNode {
  const [isExpanded, setIsExpanded] = useState(false)
  const [showInapplicable, setShowInapplicable] = useState(false)
  const entries = useMemo(
    () =>
      rows
        .map(row => ({ row, ...row.getCoverage(namespace) }))
        .sort((a, b) => coverageStates.indexOf(a.state) - coverageStates.indexOf(b.state)),
    [rows, namespace],
  )
  const applicable = entries.filter(({ state }) => canApply(state))
  const inapplicableCount = entries.length - applicable.length
  const visibleEntries = showInapplicable ? entries : isExpanded ? applicable : applicable.slice(0, limit)
  return (
    <>
      <ul className="small" aria-label={`Policies in ${namespace.name}`}>
        {visibleEntries.map(({ row, state, results }) => (
          <li key={row.id} className={styles.item}>
            <StateLabel state={state} />
            <div className="underlined-links growing-cell">
              <a href={row.href}>{row.name}</a>{' '}
              <span className="note-text">
                {[row.engine, row.resources].filter(item => item !== '' && item !== row.name).join(' · ')}
              </span>
              <BindingReasons
                policy={row.name}
                context={context}
                results={canApply(state) ? results.filter(item => canApply(item.state)) : results}
              />
            </div>
          </li>
        ))}
      </ul>
      <div className={styles.more}>
        {visibleEntries.length < applicable.length && (
          <Button onPress={() => setIsExpanded(true)}>{`Show all ${applicable.length}`}</Button>
        )}
        {inapplicableCount > 0 && (
          <Button variant="quiet" onPress={() => setShowInapplicable(!showInapplicable)}>
            {`${showInapplicable ? 'Hide' : 'Show'} ${inapplicableCount} exempt or not applicable`}
          </Button>
        )}
      </div>
    </>
  )
}
