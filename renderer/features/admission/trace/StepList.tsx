import { type KeyboardEvent, type ReactNode, useRef } from 'react'
import { rowKeyTargetProps } from '#renderer/components/table/index.ts'
import { getKeyCommand } from '#renderer/platform/keys/keymap.ts'
import { getRowForKey } from '#renderer/platform/keys/rowKeys.ts'
import { navigate } from '#renderer/routing/index.ts'
import { Collapsible } from './Collapsible.tsx'
import type { ComparedStep } from './comparison.ts'
import styles from './StepList.module.css'
import { StepRow } from './StepRow.tsx'
import { groupRules, type StepGroup } from './stepGroups.ts'
import type { StepUrlOptions } from './stepTarget.ts'

interface StepListProps {
  readonly groups: readonly StepGroup[]
  readonly links: StepUrlOptions
  /** Index of the expanded step. */
  readonly selected: number | null
  readonly onSelect: (index: number | null) => void
  readonly renderDetail: (step: ComparedStep) => ReactNode
  /** Shown after the groups. */
  readonly children: ReactNode
}

/** Keyboard navigation moves through steps and collapsed groups, and expands the focused step. */
export function StepList({ groups, links, selected, onSelect, renderDetail, children }: StepListProps) {
  const focusedRow = useRef<HTMLElement | null>(null)
  const onKeyDown = (event: KeyboardEvent<HTMLElement>) => {
    const rows = [...event.currentTarget.querySelectorAll<HTMLElement>('[data-row]')]
    const position = focusedRow.current === null ? -1 : rows.indexOf(focusedRow.current)
    const command = getKeyCommand(event)
    const next = rows[getRowForKey(command, position, rows.length) ?? -1]
    const isOnRow = event.target === rows[position]
    const href =
      isOnRow && rows[position]?.dataset.row && rows[position].parentElement?.querySelector('a')?.hash
    if (next !== undefined) {
      next.focus()
      if (next.dataset.row) onSelect(Number(next.dataset.row))
    } else if (command === 'Enter' && href) navigate(href)
    else if (command === 'Escape' && selected !== null) {
      focusedRow.current?.focus()
      onSelect(null)
    } else return
    event.preventDefault()
    event.stopPropagation()
  }
  return (
    <section
      className={styles.list}
      aria-label="Steps"
      tabIndex={-1}
      {...rowKeyTargetProps}
      onKeyDown={onKeyDown}
      onFocus={({ target, currentTarget }) => {
        if (target === currentTarget) focusedRow.current?.focus({ preventScroll: true })
        else if (target.dataset.row !== undefined) focusedRow.current = target
      }}
    >
      {groups.map(group => (
        <Group key={group.id} group={group} listProps={{ links, selected, onSelect, renderDetail }} />
      ))}
      {children}
    </section>
  )
}

interface GroupProps {
  readonly group: StepGroup
  readonly listProps: Omit<StepListProps, 'groups' | 'children'>
  /** True for the policy engine rules nested under a webhook, which have no heading. */
  readonly isNested?: boolean
}

function Group({ group: { title, isCollapsed, steps }, listProps, isNested = false }: GroupProps): ReactNode {
  const { links, selected, onSelect, renderDetail } = listProps
  const renderContent = (step: ComparedStep): ReactNode => {
    const detail = step.index === selected && renderDetail(step)
    if (!step.children?.length) return detail
    return (
      <>
        {detail}
        <div className={styles.rules}>
          {groupRules(step.children).map(ruleGroup => (
            <Group key={ruleGroup.id} group={ruleGroup} listProps={listProps} isNested />
          ))}
        </div>
      </>
    )
  }
  const rows = (
    <ul aria-label={title}>
      {steps.map(step => (
        <StepRow
          key={step.index}
          compared={step}
          links={links}
          isExpanded={step.index === selected}
          isFirst={step === steps[0]}
          onSelect={onSelect}
        >
          {renderContent(step)}
        </StepRow>
      ))}
    </ul>
  )
  if (isCollapsed) return <Collapsible title={title}>{rows}</Collapsible>
  if (isNested) return rows
  return (
    <div className={styles.group}>
      <h3 className={styles.title}>{title}</h3>
      {rows}
    </div>
  )
}
