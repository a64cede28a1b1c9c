import { type ReactNode, useRef } from 'react'
import { Chip, Tabs, useLastLoaded } from '#renderer/components/ui/index.ts'
import { CaveatChip } from '#renderer/components/view/CaveatChip.tsx'
import { toAssumption, toGap } from '#renderer/components/view/CaveatScope.tsx'
import { LoadingOrError } from '#renderer/components/view/LoadingOrError.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { ConnectionBanners } from '#renderer/components/view/SourceBanners.tsx'
import { getSourceCaveats } from '#renderer/components/view/sourceCaveats.ts'
import viewStyles from '#renderer/components/view/View.module.css'
import { useStream } from '#renderer/platform/live/index.ts'
import { formatAddress, type NetworkParams, navigate } from '#renderer/routing/index.ts'
import type { NetworkQuery } from '#shared/ipc/index.ts'
import { ConnectionResult } from './ConnectionResult.tsx'
import styles from './Network.module.css'
import { NetworkMatrix } from './NetworkMatrix.tsx'
import { PeerGraph } from './PeerGraph.tsx'
import { Problems } from './Problems.tsx'
import { QueryBar } from './QueryBar.tsx'

interface NetworkViewProps extends ContextProps {
  readonly params: NetworkParams
}

const enforcementCaveat = toAssumption(
  'Policies take effect only if the cluster’s network plugin enforces them.',
)

function toQuery({ from, to, port, tab, cell, focus }: NetworkParams): NetworkQuery {
  const [source = '', target] = cell.split('/')
  return {
    ...(from && to ? { check: { from, to, port } } : {}),
    ...(tab === 'peers' ? { peersOf: focus || from || to } : {}),
    ...(tab !== '' ? {} : target === undefined ? { matrix: true } : { cell: { from: source, to: target } }),
  }
}

/** The Network view: a connection check, the connectivity matrix and the peer graph. */
export function NetworkView({ context, params: routeParams }: NetworkViewProps): ReactNode {
  const query = toQuery(routeParams)
  const {
    value,
    params: streamParams,
    error,
  } = useStream('network.view', { context, query }, { updateWith: 'query' })
  // Keep showing the previous result while the next one is computed, except for the connection check.
  const result = useLastLoaded(value?.result ?? null)
  // Track which cell the result belongs to, so that a stale grid is not shown for a new cell.
  const loadedCell = useRef('')
  const isCurrent = value?.result != null && JSON.stringify(streamParams?.query) === JSON.stringify(query)
  if (isCurrent) loadedCell.current = routeParams.cell
  const updateParams = (changes: Partial<NetworkParams>): void =>
    navigate(formatAddress({ view: 'network', context, place: { ...routeParams, ...changes } }), {
      replace: changes.cell === undefined,
    })
  if (result === null) return <LoadingOrError noun="network policies" error={error} />
  const sources = value?.sources ?? []
  const isIncomplete = error !== null || !result.isComplete || sources.some(({ state }) => state !== 'live')
  const gaps = [...getSourceCaveats(sources), ...result.incomplete.map(toGap)]
  const tabs = [
    { id: 'matrix', title: 'Matrix' },
    { id: 'peers', title: 'Peers' },
    {
      id: 'problems',
      title: 'Problems',
      badge: result.problems.length > 0 && <Chip>{result.problems.length}</Chip>,
    },
  ]
  return (
    <div className={viewStyles.view} aria-busy={!isCurrent}>
      <ConnectionBanners context={context} sources={sources} error={error} />
      <QueryBar {...{ context, params: routeParams, result, onChange: updateParams }} />
      {query.check && (
        <section className={styles.result} aria-label="Answer" aria-live="polite">
          {isCurrent && result.check !== undefined ? (
            <ConnectionResult context={context} result={result.check} isIncomplete={isIncomplete} />
          ) : (
            'Checking…'
          )}
        </section>
      )}
      <Tabs
        label="Network"
        items={tabs}
        selected={routeParams.tab || 'matrix'}
        onSelect={tab => updateParams({ tab: tab === 'matrix' ? '' : tab })}
        end={
          <>
            {gaps.length > 0 && <span className="hint-text">Results are incomplete</span>}
            <CaveatChip caveats={[...gaps, enforcementCaveat]} />
          </>
        }
      >
        {routeParams.tab === 'peers' ? (
          <PeerGraph
            {...{ context, result, onChange: updateParams }}
            focus={query.peersOf ?? ''}
            isLoading={!isCurrent}
          />
        ) : routeParams.tab === 'problems' ? (
          <Problems context={context} problems={result.problems} isIncomplete={isIncomplete} />
        ) : (
          <NetworkMatrix
            key={routeParams.cell}
            {...{ result, onChange: updateParams, isIncomplete }}
            isLoading={loadedCell.current !== routeParams.cell}
            namespacePair={query.cell ?? null}
          />
        )}
      </Tabs>
    </div>
  )
}
