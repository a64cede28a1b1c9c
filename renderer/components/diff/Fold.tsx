// biome-ignore-all lint/a11y/useSemanticElements: table elements cannot contain rows positioned with transforms
// biome-ignore-all lint/a11y/useFocusableInteractive: rows and cells of a read-only table are not focusable

import { Button } from '#renderer/components/ui/index.ts'
import type { DiffSegment } from '#shared/diff/index.ts'
import { pluralize } from '#shared/text/index.ts'
import styles from './DiffView.module.css'

export interface FoldProps {
  readonly segment: DiffSegment
  readonly onOpen: () => void
  /** The number of columns to span. */
  readonly span?: number
}

/** A button that expands a run of unchanged lines. */
export function Fold({ segment, onOpen, span = 1 }: FoldProps) {
  return (
    <span role="cell" aria-colspan={span} className={styles.fold}>
      <Button variant="quiet" onPress={onOpen}>
        {pluralize(segment.to - segment.from, 'unchanged line')}
      </Button>
    </span>
  )
}
