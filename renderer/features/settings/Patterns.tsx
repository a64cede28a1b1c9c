import { type ReactNode, useState } from 'react'
import { Button, Section, TextField } from '#renderer/components/ui/index.ts'
import type { ContextEntry } from '#shared/ipc/index.ts'
import { findMatchingNames, formatMatches } from './patternMatches.ts'
import { Note, RemoveButton, SettingsList, SettingsRow } from './SettingsList.tsx'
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
  const isDuplicate = patterns.includes(pattern)
  const add = () => {
    if (pattern === '' || isDuplicate) return
    onChange([...patterns, pattern])
    setText('')
  }
  const preview = isDuplicate
    ? 'This pattern already exists.'
    : formatMatches(findMatchingNames(pattern, contexts))
  return (
    <Section title={title} subtitle={String(patterns.length)}>
      <Note>
        {children} <code>*</code> matches any text and <code>?</code> matches one character.
      </Note>
      <SettingsList label={labels.list}>
        {patterns.map(item => (
          <SettingsRow
            key={item}
            action={
              <RemoveButton
                label={`Remove ${item} from ${title}`}
                onPress={() => onChange(patterns.filter(other => other !== item))}
              />
            }
          >
            <code>{item}</code>
            <span className="help-text">{formatMatches(findMatchingNames(item, contexts))}</span>
          </SettingsRow>
        ))}
      </SettingsList>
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
        <Button label={`Add pattern to ${title}`} onPress={add} isDisabled={pattern === '' || isDuplicate}>
          Add pattern
        </Button>
      </div>
      <p className={styles.preview} role="status">
        {pattern === '' ? '' : preview}
      </p>
    </Section>
  )
}
