import { type ReactNode, useState } from 'react'
import { objectKey } from '#renderer/components/problems/CauseNotice.tsx'
import { useProblems } from '#renderer/components/problems/ProblemWatchers.tsx'
import { Button, Chip, Select, TimeAgo } from '#renderer/components/ui/index.ts'
import { CaveatChip } from '#renderer/components/view/CaveatChip.tsx'
import { toAssumption, toGap } from '#renderer/components/view/CaveatScope.tsx'
import { LoadingOrError } from '#renderer/components/view/LoadingOrError.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import styles from '#renderer/components/view/SourceView.module.css'
import { TextFilter } from '#renderer/components/view/TextFilter.tsx'
import { useIsViewActive, useSelectedNamespaces, useStream } from '#renderer/platform/live/index.ts'
import { formatAddress, navigate } from '#renderer/routing/index.ts'
import { timelineLimits } from '#shared/ipc/index.ts'
import { parseAge } from '#shared/kube/index.ts'
import { ChangeList } from './ChangeList.tsx'

const ranges = ['15m', '1h', '6h', '24h', '7d', '30d']
/** The start of a problem is approximate, and often the same second as its cause. */
const problemToleranceMs = 60_000

/** What changed in the cluster, or on the objects of one problem before it began. */
export function TimelineView(props: ContextProps & Readonly<Record<'since' | 'problem', string>>): ReactNode {
  const { context } = props
  const [filter, setFilter] = useState('')
  const [refreshCount, setRefreshCount] = useState(0)
  const selected = useSelectedNamespaces(context)
  const problem = useProblems(context)?.problems.find(({ id }) => id === props.problem)
  const range = parseAge(props.since) ? props.since : problem ? '24h' : '1h'
  const objects = problem && [problem.responsibleObject, ...problem.chain, ...problem.affected].map(objectKey)
  const until = problem?.since ? problem.since + problemToleranceMs : undefined
  // The cause of a problem can be outside the selected namespaces.
  const scope = { namespace: '', namespaces: problem ? [] : [...selected] }
  const params = { context, durationMs: parseAge(range) ?? 0, ...scope, refreshCount, objects, until }
  // Most sources are not live, so they are read again each time the tab is shown.
  const isActive = useIsViewActive()
  const { value, error } = useStream('timeline.changes', isActive ? params : null, {
    updateWith: 'refreshCount',
  })
  const show = (since: string, id: string): void =>
    navigate(formatAddress({ view: 'timeline', context, since, problem: id }))
  const options = [...new Set([...ranges, range])].map(id => ({ id, label: id }))
  return (
    <div className={styles.view}>
      <h1 className="visually-hidden">Timeline</h1>
      <div className={styles.toolbar}>
        <TextFilter label="Filter changes" value={filter} onChange={setFilter} />
        <Select label="Last" value={range} options={options} onChange={id => show(id, props.problem)} />
        <Button isPending={value?.isLoading === true} onPress={() => setRefreshCount(refreshCount + 1)}>
          Refresh
        </Button>
        <span className="hint-text">
          {value?.isLoading && 'Loading changes…'}
          {value?.isLoading === false && (
            <>
              {value.incomplete.length > 0 && 'Incomplete. '}
              Read <TimeAgo since={value.readAt} />
            </>
          )}
        </span>
        {problem && <Button onPress={() => show('', '')}>Show all changes</Button>}
        {value && <CaveatChip caveats={[...value.incomplete.map(toGap), toAssumption(timelineLimits)]} />}
      </div>
      {problem && (
        <p className={styles.note}>
          <Chip>{until ? 'Before the problem began' : 'Objects of the problem'}</Chip>
          {problem.title}
        </p>
      )}
      {value === null || error !== null || (value.isLoading && value.changes.length === 0) ? (
        <LoadingOrError noun="changes" error={error} />
      ) : (
        <ChangeList context={context} timeline={value} filter={filter} />
      )}
    </div>
  )
}
