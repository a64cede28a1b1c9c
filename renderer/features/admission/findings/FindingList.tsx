import { type KeyboardEvent, type ReactNode, useEffect, useRef } from 'react'
import { rowKeyTargetProps } from '#renderer/components/table/index.ts'
import { Chip, StatusIcon } from '#renderer/components/ui/index.ts'
import { BreakableName } from '#renderer/components/view/BreakableName.tsx'
import { getKeyCommand } from '#renderer/platform/keys/keymap.ts'
import { getRowForKey } from '#renderer/platform/keys/rowKeys.ts'
import type { Finding, FindingRow } from '#shared/admission/findings/types.ts'
import styles from './Findings.module.css'
import {
  getFindingTargetName,
  getSeverityTone,
  severityDescriptions,
  severityLabels,
} from './findingsModel.ts'

export interface FindingListProps {
  readonly findings: readonly FindingRow[]
  readonly selectedKey: string
  readonly onSelect: (key: string) => void
  /** Notes about skipped checks, shown below the list. */
  /** Rendered below the list. */
  readonly action: ReactNode
}

/** Lists findings, grouped by severity. Supports navigation with the arrow keys, `j`, `k`, `g` and `G`. */
export function FindingList({ findings, selectedKey, onSelect, action }: FindingListProps) {
  const listRef = useRef<HTMLDivElement>(null)
  const shouldFocusRef = useRef(false)
  useEffect(() => {
    const option = listRef.current?.querySelector<HTMLElement>(`[data-finding="${CSS.escape(selectedKey)}"]`)
    if (shouldFocusRef.current) option?.focus({ preventScroll: true })
    shouldFocusRef.current = false
    option?.scrollIntoView({ block: 'nearest' })
  }, [selectedKey])
  const onKeyDown = (event: KeyboardEvent) => {
    const command = getKeyCommand(event)
    const index = findings.findIndex(({ key }) => key === selectedKey)
    const next = findings[getRowForKey(command, index, findings.length) ?? -1]
    if (next === undefined) return
    event.preventDefault()
    event.stopPropagation()
    shouldFocusRef.current = true
    onSelect(next.key)
  }
  return (
    <div className={styles.list}>
      <div
        ref={listRef}
        className={styles.options}
        role="listbox"
        aria-label="Findings"
        onKeyDown={onKeyDown}
        tabIndex={-1}
      >
        {[...Map.groupBy(findings, ({ severity }) => severity)].map(([severity, group]) => (
          // biome-ignore lint/a11y/useSemanticElements: this is an option group, not a fieldset
          <div
            key={severity}
            role="group"
            aria-label={`${severityLabels[severity]}: ${severityDescriptions[severity]}`}
          >
            <div className={styles.groupHeader} role="presentation">
              <SeverityIcon severity={severity} />
              <span className="strong">{severityLabels[severity]}</span>
              <span className="secondary-text tabular">{group.flatMap(({ members }) => members).length}</span>
              <span className="truncated secondary-text">{severityDescriptions[severity]}</span>
            </div>
            {group.map(finding => (
              <FindingOption
                key={finding.key}
                finding={finding}
                isSelected={finding.key === selectedKey}
                onSelect={onSelect}
              />
            ))}
          </div>
        ))}
      </div>
      <div className={styles.listAction}>{action}</div>
    </div>
  )
}

function SeverityIcon({ severity }: { readonly severity: Finding['severity'] }) {
  const tone = getSeverityTone(severity)
  return tone === undefined ? null : <StatusIcon tone={tone} />
}

interface FindingOptionProps {
  readonly finding: FindingRow
  readonly isSelected: boolean
  readonly onSelect: (key: string) => void
}

function FindingOption({ finding, isSelected, onSelect }: FindingOptionProps) {
  const { key, title, objects, members } = finding
  const [first, ...others] = objects
  const names = [...new Set(members.map(getFindingTargetName))]
  const name = names.length > 2 ? `${names[0]} and ${names.length - 1} more` : names.join(', ')
  return (
    // biome-ignore lint/a11y/useKeyWithClickEvents: the parent list handles keyboard events
    <div
      role="option"
      aria-selected={isSelected}
      data-finding={key}
      tabIndex={isSelected ? 0 : -1}
      {...(isSelected ? rowKeyTargetProps : {})}
      className={`${styles.row} ${isSelected ? styles.selected : ''}`}
      onClick={() => onSelect(key)}
    >
      <span className={styles.rowTitle}>
        {title} {members.length > 1 && <Chip>{`${members.length} findings`}</Chip>}
      </span>
      <span className="mono-text caption-text">
        <BreakableName name={name} />
      </span>
      {members.length === 1 && (
        <span className={styles.rowKind}>
          <span className="clipped shrinkable">{first?.kind ?? ''}</span>
          {others.length > 0 && <span>{` +${others.length}`}</span>}
        </span>
      )}
    </div>
  )
}
