import { type ReactNode, useState } from 'react'
import { Button, Section, TextField } from '#renderer/components/ui/index.ts'
import type { ContextEntry } from '#shared/ipc/index.ts'
import { visibleText } from '#shared/kube/index.ts'
import { Line, Lines, Note } from './parts.tsx'
import { matchText, namesMatching } from './patternMatches.ts'
import styles from './SettingsView.module.css'

interface PatternsProps {
  readonly title: string
  /** Describes the effect of a match. */
  readonly children: ReactNode
  /** Accessible labels of the input and the list. */
  readonly labels: { readonly field: string; readonly list: string }
  readonly patterns: readonly string[]
  readonly contexts: readonly ContextEntry[]
  readonly onChange: (patterns: string[]) => void
}

/** Edits a list of context name patterns and previews the contexts that each one matches. */
export function Patterns({ title, children, labels, patterns, contexts, onChange }: PatternsProps) {
  const [text, setText] = useState('')
  const pattern = text.trim()
  const isKnown = patterns.includes(pattern)
  const add = () => {
    if (pattern === '' || isKnown) return
    onChange([...patterns, pattern])
    setText('')
  }
  const preview = isKnown ? 'This pattern already exists.' : matchText(namesMatching(pattern, contexts))
  return (
    <Section title={title} aside={String(patterns.length)}>
      <Note>
        {children} <code>*</code> matches any text and <code>?</code> matches one character.
      </Note>
      <Lines label={labels.list}>
        {patterns.map(one => (
          <Line
            key={one}
            action={
              <Button
                label={`Remove ${one} from ${title}`}
                onPress={() => onChange(patterns.filter(other => other !== one))}
              >
                Remove
              </Button>
            }
          >
            <code>{visibleText(one)}</code>
            <span className={styles.note}>{visibleText(matchText(namesMatching(one, contexts)))}</span>
          </Line>
        ))}
      </Lines>
      <div className={styles.entry}>
        <TextField
          label={labels.field}
          isLabelHidden
          placeholder="*prod*"
          isMono
          value={text}
          onChange={setText}
          onSubmit={add}
        />
        <Button label={`Add pattern to ${title}`} onPress={add} isDisabled={pattern === '' || isKnown}>
          Add pattern
        </Button>
      </div>
      <p className={styles.preview} role="status">
        {pattern === '' ? '' : visibleText(preview)}
      </p>
    </Section>
  )
}
