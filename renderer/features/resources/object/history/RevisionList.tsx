import { Age, Banner, Section } from '#renderer/components/ui/index.ts'
import type { Revision } from '#shared/ipc/index.ts'
import styles from './History.module.css'

interface RevisionListProps {
  readonly revisions: readonly Revision[]
  readonly before: string | undefined
  readonly after: string | undefined
  readonly onSelect: (selection: { readonly before: string | null; readonly after: string | null }) => void
}

/** Lists revisions, newest first, with radio buttons to select two of them. */
export function RevisionList({ revisions, before, after, onSelect }: RevisionListProps) {
  const selection = { before: before ?? null, after: after ?? null }
  const renderGroup = (title: string, origin: Revision['origin']) => {
    const items = revisions.filter(revision => revision.origin === origin)
    if (items.length === 0) return null
    return (
      <Section title={title} subtitle={items.length}>
        <ul className="column">
          {items.map(revision => (
            <li key={revision.id} className={styles.revision}>
              {(['before', 'after'] as const).map(side => (
                <input
                  key={side}
                  type="radio"
                  className={styles.choice}
                  name={`revision ${side}`}
                  aria-label={`Compare ${side === 'before' ? 'from' : 'to'} ${revision.label}`}
                  checked={revision.id === selection[side]}
                  onChange={() => onSelect({ ...selection, [side]: revision.id })}
                />
              ))}
              <span className="stack">
                <span className="mono-text small">{revision.label}</span>
                <span className="caption-text break-anywhere">
                  <Age since={revision.timestamp} /> ago
                  {revision.managers.length > 0 && ` by ${revision.managers.join(', ')}`}
                  {revision.isStatusOnly && ', status only'}
                </span>
              </span>
            </li>
          ))}
        </ul>
      </Section>
    )
  }
  return (
    <div className={styles.list}>
      <FlappingWarning revisions={revisions} />
      <p className="hint-text">
        Select two versions to compare: the <strong className="emphasis">from</strong> version in the first
        column and the <strong className="emphasis">to</strong> version in the second.
      </p>
      {renderGroup('Changes since you opened this object', 'observed')}
      {renderGroup('Rollout revisions', 'stored')}
    </div>
  )
}

function FlappingWarning({ revisions }: Pick<RevisionListProps, 'revisions'>) {
  const changes = revisions.filter(({ origin, isStatusOnly }) => origin === 'observed' && !isStatusOnly)
  if (changes[0]?.isFlapping !== true) return null
  const managers = [...new Set(changes.slice(0, 4).flatMap(revision => revision.managers))]
  return (
    <Banner tone="warning">
      {`This object was repeatedly changed and reverted${managers.length > 0 ? ` by ${managers.sort().join(', ')}` : ''}.`}
    </Banner>
  )
}
