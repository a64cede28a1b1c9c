import type { ReactNode } from 'react'
import { Button, Chip, PopoverButton } from '#renderer/components/ui/index.ts'
import { pluralize } from '#shared/text/index.ts'
import styles from './CaveatChip.module.css'

export interface Caveat {
  /** A `gap` was not checked, so the result is incomplete. An `assumption` always applies. */
  readonly type: 'gap' | 'assumption'
  readonly text: string
  /** What to do about it, or the error behind it. */
  readonly detail?: ReactNode
}

const sections = [
  { type: 'gap', title: 'Not checked' },
  { type: 'assumption', title: 'Assumptions' },
] as const

/** A view's gaps and assumptions, folded into one chip. The view's verdict must still say Unknown where it is. */
export function CaveatChip({ caveats }: { readonly caveats: readonly Caveat[] }): ReactNode {
  const unique = [...new Map(caveats.map(caveat => [caveat.text, caveat])).values()]
  if (unique.length === 0) return null
  const gapCount = unique.filter(({ type }) => type === 'gap').length
  const trigger = (
    <Button variant="quiet">
      {gapCount > 0 ? (
        <Chip tone="unknown">{`${gapCount} not checked`}</Chip>
      ) : (
        <Chip>{pluralize(unique.length, 'assumption')}</Chip>
      )}
    </Button>
  )
  return (
    <PopoverButton label="Caveats" trigger={trigger}>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a long list scrolls by keyboard */}
      <div className={styles.caveats} tabIndex={0}>
        {sections.map(({ type, title }) => (
          <CaveatList key={type} title={title} caveats={unique.filter(caveat => caveat.type === type)} />
        ))}
      </div>
    </PopoverButton>
  )
}

function CaveatList({ title, caveats }: Readonly<{ title: string; caveats: readonly Caveat[] }>): ReactNode {
  if (caveats.length === 0) return null
  return (
    <section className="spaced-column" aria-label={title}>
      <h2 className="section-title">{title}</h2>
      <ul className="spaced-column">
        {caveats.map(({ text, detail }) => (
          <li key={text} className="body-text">
            {text}
            {detail && <div className="note-text">{detail}</div>}
          </li>
        ))}
      </ul>
    </section>
  )
}
