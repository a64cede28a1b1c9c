import { type ReactNode, useState } from 'react'
import { ObjectName } from '#renderer/components/problems/CauseNotice.tsx'
import { Button, StatusIcon, type Tone } from '#renderer/components/ui/index.ts'
import { CaveatChip } from '#renderer/components/view/CaveatChip.tsx'
import { toGap } from '#renderer/components/view/CaveatScope.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import type { UpgradeIssue, UpgradeVerdict } from '#shared/ipc/index.ts'
import type { LinkedObject } from '#shared/kinds/index.ts'
import styles from './Report.module.css'

interface ReportGroupProps<Item> {
  readonly title: string
  readonly tone?: Tone
  readonly isFolded?: boolean
  readonly items: readonly Item[]
  /** Renders one or two cells. */
  readonly children: (item: Item) => ReactNode
}

const initialLimit = 8
const pageSize = 200

/** A foldable list with a count. Renders nothing if it is empty. */
export function ReportGroup<Item>({
  title,
  tone,
  isFolded,
  items,
  children,
}: ReportGroupProps<Item>): ReactNode {
  const [limit, setLimit] = useState(initialLimit)
  if (items.length === 0) return null
  return (
    <details className={styles.group} open={!isFolded}>
      <summary>
        <span className="icon-label">
          {`${title} (${items.length.toLocaleString('en-US')})`}
          {tone && <StatusIcon tone={tone} />}
        </span>
      </summary>
      <ul aria-label={title}>
        {items.slice(0, limit).map((item, index) => (
          // biome-ignore lint/suspicious/noArrayIndexKey: a report never changes its order
          <li key={index} className={styles.item}>
            {children(item)}
          </li>
        ))}
      </ul>
      {items.length > limit && (
        <Button variant="quiet" onPress={() => setLimit(limit + pageSize)}>
          {`Show more (${(items.length - limit).toLocaleString('en-US')})`}
        </Button>
      )}
    </details>
  )
}

export function Verdict({ report }: { readonly report: UpgradeVerdict }): ReactNode {
  return (
    <div className="wrapping-row">
      <p role="status" className="row view-title primary-text">
        <StatusIcon tone={report.tone} />
        {report.headline}
      </p>
      <CaveatChip caveats={report.incomplete.map(toGap)} />
    </div>
  )
}

export function ObjectCell({ context, object }: ContextProps & { readonly object: LinkedObject }): ReactNode {
  return (
    <p className="text-line">
      <ObjectName context={context} object={object} />
      <span>{object.namespace}</span>
    </p>
  )
}

interface IssueGroupProps extends ContextProps {
  readonly title: string
  readonly issues: readonly UpgradeIssue[]
  /** Selects the breaking issues instead of the warnings. */
  readonly isBreaking?: boolean
}

export function IssueGroup({ context, title, issues, isBreaking = false }: IssueGroupProps): ReactNode {
  const items = issues.filter(issue => issue.isBreaking === isBreaking)
  return (
    <ReportGroup title={title} tone={isBreaking ? 'bad' : 'warning'} items={items}>
      {({ object, reason }) => (
        <>
          <ObjectCell context={context} object={object} />
          <p>{reason}</p>
        </>
      )}
    </ReportGroup>
  )
}
