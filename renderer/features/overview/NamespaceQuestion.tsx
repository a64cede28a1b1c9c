import { type ReactNode, useState } from 'react'
import { Button, Checkbox, TextField } from '#renderer/components/ui/index.ts'
import { selectNamespaces } from '#renderer/components/view/NamespaceSelect.tsx'
import type { ContextProps } from '#renderer/components/view/props.ts'
import { useContextEntry, useContextList, useStream } from '#renderer/platform/live/index.ts'
import { type ContextId, dnsLabelErrors } from '#shared/kube/index.ts'
import { Card } from './Card.tsx'
import styles from './Overview.module.css'

interface NamespaceQuestionProps extends ContextProps {
  /** Overview has something to show without an answer. */
  readonly canSkip: boolean
}

const maxSiblingNamespaces = 20

/** Asks a user who cannot list namespaces for the names, and saves the answer for the context. */
export function NamespaceQuestion({ context, canSkip }: NamespaceQuestionProps): ReactNode {
  const suggestions = useSuggestions(context)
  const [declined, setDeclined] = useState<readonly string[]>([])
  const [text, setText] = useState('')
  const [error, setError] = useState<string>()
  const submit = (): void => {
    const typed = text.split(/[\s,]+/).filter(name => name !== '')
    const invalid = typed.find(name => dnsLabelErrors(name).length > 0)
    const names = [...new Set([...suggestions.filter(name => !declined.includes(name)), ...typed])]
    if (invalid !== undefined)
      setError(`“${invalid}” is not a namespace name. Use lowercase letters, digits and hyphens.`)
    else if (names.length === 0) setError('Enter at least one namespace.')
    else selectNamespaces(context, names.toSorted(), true)
  }
  return (
    <Card title="Which namespaces do you work in?">
      <p className="secondary-text">
        You cannot list the namespaces of this cluster. Gatehouse remembers your answer for this context.
      </p>
      {suggestions.length > 0 && (
        <fieldset className={styles.suggestions} aria-label="Suggested namespaces">
          {suggestions.map(name => (
            <Checkbox
              key={name}
              isChecked={!declined.includes(name)}
              onChange={isOn =>
                setDeclined(isOn ? declined.filter(other => other !== name) : [...declined, name])
              }
            >
              {name}
            </Checkbox>
          ))}
        </fieldset>
      )}
      <div className={styles.answer}>
        <TextField
          label={
            suggestions.length > 0
              ? 'Other namespaces, separated by commas'
              : 'Namespaces, separated by commas'
          }
          value={text}
          error={error}
          hasFocusShortcut
          onChange={next => {
            setText(next)
            setError(undefined)
          }}
          onSubmit={submit}
        />
      </div>
      <div className="wrapping-row">
        <Button variant="primary" onPress={submit}>
          Show namespaces
        </Button>
        {canSkip && <Button onPress={() => selectNamespaces(context, [], false)}>Skip</Button>}
      </div>
    </Card>
  )
}

/** The namespaces that could be discovered, including those of other contexts with the same server. */
function useSuggestions(context: ContextId): readonly string[] {
  const server = useContextEntry(context)?.server
  const siblings = useContextList()?.contexts.filter(entry => entry.server === server) ?? []
  const names = new Set(siblings.map(({ namespace }) => namespace))
  const candidates = [...names]
    .filter(name => dnsLabelErrors(name).length === 0)
    .slice(0, maxSiblingNamespaces)
  return useStream('resources.namespaces', { context, candidates }).value?.names ?? []
}
