import { useState } from 'react'
import { Banner, Button, copyText, Dialog, FilterField } from '#renderer/components/ui/index.ts'
import type { Snapshot } from '#shared/ipc/index.ts'
import styles from './Snapshot.module.css'
import {
  filterProblems,
  formatProblemLocation,
  hasOnlyDuplicates,
  summarizeProblems,
} from './snapshotText.ts'
import { useDismissal } from './useDismissal.tsx'

/** Warns about read errors and duplicate objects in a snapshot. */
export function SnapshotBanner({ snapshot }: { readonly snapshot: Snapshot }) {
  const { isDismissed, hideButton } = useDismissal(`snapshot ${snapshot.context}`)
  const summary = summarizeProblems(snapshot)
  if (summary === null || isDismissed) return null
  return (
    <Banner
      tone={hasOnlyDuplicates(snapshot) ? 'unknown' : 'warning'}
      actions={
        <>
          <SnapshotProblemsButton snapshot={snapshot} />
          {hideButton}
        </>
      }
    >
      <strong>{summary}.</strong>{' '}
      {hasOnlyDuplicates(snapshot)
        ? 'Showing the newest version of each object.'
        : 'Some objects may be missing.'}{' '}
      {snapshot.notes?.join(' ')}
    </Banner>
  )
}

/** Opens the list of problems. Hidden if there are none. */
export function SnapshotProblemsButton({ snapshot }: { readonly snapshot: Snapshot }) {
  const [isOpen, setIsOpen] = useState(false)
  if (getDetails(snapshot).problemCount === 0 && !snapshot.repository?.assumptions.length) return null
  return (
    <>
      <Button onPress={() => setIsOpen(true)}>Show details</Button>
      {isOpen && <ProblemsDialog snapshot={snapshot} onClose={() => setIsOpen(false)} />}
    </>
  )
}

function getDetails({
  problems,
  problemCount,
  notes = [],
  repository,
}: Snapshot): Required<Pick<Snapshot, 'problems' | 'problemCount' | 'notes'>> {
  const { gaps = [], assumptions = [] } = repository ?? {}
  return {
    problems: [...problems, ...gaps],
    problemCount: problemCount + gaps.length,
    notes: [...assumptions.map(text => `Assumption: ${text}`), ...notes],
  }
}

interface ProblemsDialogProps {
  readonly snapshot: Snapshot
  readonly onClose: () => void
}

function ProblemsDialog({ snapshot, onClose }: ProblemsDialogProps) {
  const [filter, setFilter] = useState('')
  const { problems, problemCount, notes } = getDetails(snapshot)
  const visible = filterProblems(problems, filter)
  const copy = () => {
    const lines = visible.map(problem => `${formatProblemLocation(problem)}\t${problem.message}`)
    void copyText(`${lines.join('\n')}\n`, `${visible.length} problems`)
  }
  return (
    <Dialog
      title={
        snapshot.repository
          ? `Not checked in ${snapshot.name}`
          : hasOnlyDuplicates(snapshot)
            ? `Duplicate objects in ${snapshot.name}`
            : `Read errors in ${snapshot.name}`
      }
      isWide
      onClose={onClose}
      actions={
        <Button isDisabled={visible.length === 0} onPress={copy}>
          {`Copy ${visible.length === problems.length ? 'all' : visible.length}`}
        </Button>
      }
      primary={{ text: 'Close', onPress: onClose }}
    >
      <div className="wrapping-row">
        <div className={styles.problemFilter}>
          <FilterField label="Filter problems" value={filter} onChange={setFilter} hasShortcut={false} />
        </div>
        <span className="help-text" role="status">
          {formatCount(visible.length, problems.length, problemCount)}
        </span>
      </div>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a list that scrolls must take focus */}
      <ul className={styles.problems} aria-label="Problems" tabIndex={0}>
        {visible.map((problem, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: the list is static and can contain duplicates
          <li key={index} className={styles.problem}>
            <span className="secondary-text mono">{formatProblemLocation(problem)}</span>
            <span>{problem.message}</span>
          </li>
        ))}
      </ul>
      {notes.length > 0 && <p className="help-text">{notes.join(' ')}</p>}
    </Dialog>
  )
}

function formatCount(visible: number, stored: number, total: number): string {
  const { format } = new Intl.NumberFormat()
  if (visible < stored) return `${format(visible)} of ${format(stored)}`
  return stored < total ? `First ${format(stored)} of ${format(total)}` : `${format(total)}`
}
