import { useEffect, useRef, useState } from 'react'
import { createPortal } from 'react-dom'
import { Button, TextField, useDelay } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useContextEntry, useSignIns } from '#renderer/platform/live/index.ts'
import { errorBody } from '#shared/errors/index.ts'
import type { OutputPart, RunningSignIn } from '#shared/ipc/index.ts'
import styles from './SignInPrompts.module.css'

/** Delay the prompt, because most plugin runs return a cached token almost immediately. */
const delayWithOutputMs = 300
const delayWithoutOutputMs = 3000

/** A panel for each running exec plugin. Not modal: other contexts stay usable during a sign-in. */
export function SignInPrompts() {
  const signIns = useSignIns()
  if (!signIns?.length) return null
  return createPortal(
    // The top layer stays usable above a modal dialog, which may be waiting for these credentials.
    <div className={styles.stack} data-react-aria-top-layer="true">
      {signIns.map(signIn => (
        <DelayedPrompt key={signIn.id} signIn={signIn} />
      ))}
    </div>,
    document.body,
  )
}

function DelayedPrompt({ signIn }: { readonly signIn: RunningSignIn }) {
  const isVisible = useDelay(signIn.output.length > 0 ? delayWithOutputMs : delayWithoutOutputMs)
  return isVisible ? <Prompt signIn={signIn} /> : null
}

interface PromptProps {
  readonly signIn: RunningSignIn
}

function Prompt({ signIn: { id, context, command, isInteractive, output } }: PromptProps) {
  const title = `Sign in to ${useContextEntry(context)?.label ?? context}`
  const [line, setLine] = useState('')
  const [error, setError] = useState<string>()
  const panel = usePromptFocus(output.length > 0)
  const showError = (problem: unknown): void => setError(errorBody(problem).message)
  const cancel = (): void => void engine.call('signIns.cancel', { id }).catch(showError)
  const send = (): void => {
    setLine('')
    engine.call('signIns.input', { id, line }).catch(showError)
  }
  return (
    <section ref={panel} role="dialog" aria-label={title} tabIndex={-1} className={styles.panel}>
      <h2 className="view-title">{title}</h2>
      <p className="secondary-text">
        Waiting for <code>{command}</code>
      </p>
      {output.length > 0 && <Output parts={output} />}
      {isInteractive && (
        <TextField
          label="Response"
          placeholder="Type here if the plugin asks for input"
          value={line}
          onChange={setLine}
          onSubmit={send}
          onEscape={cancel}
          error={error}
          isSecret
        />
      )}
      <div className="action-row">
        <Button onPress={cancel}>Cancel</Button>
        {isInteractive && (
          <Button variant="primary" onPress={send}>
            Send
          </Button>
        )}
      </div>
    </section>
  )
}

function Output({ parts }: { readonly parts: readonly OutputPart[] }) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a scrolling region must be focusable
    <div role="log" aria-label="Plugin output" tabIndex={0} className={styles.output}>
      <pre>
        {parts.map(({ text, url }, index) =>
          url === undefined ? (
            text
          ) : (
            // biome-ignore lint/suspicious/noArrayIndexKey: links have no state and can repeat
            <a key={index} href={url} target="_blank" rel="noreferrer">
              {text}
            </a>
          ),
        )}
      </pre>
    </div>
  )
}

/** Focuses the panel once the plugin prints something, unless the user is typing elsewhere. */
function usePromptFocus(hasOutput: boolean) {
  const panel = useRef<HTMLElement>(null)
  useEffect(() => {
    const previous = document.activeElement
    if (!hasOutput || previous?.matches(':read-write')) return
    const target = panel.current?.querySelector('input') ?? panel.current
    target?.focus()
    return () => {
      if (previous instanceof HTMLElement && document.activeElement === document.body) previous.focus()
    }
  }, [hasOutput])
  return panel
}
