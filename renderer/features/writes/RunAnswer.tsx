import { useState } from 'react'
import { announceError, Button, CodeBlock, copyText } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import type { RunStep } from '#shared/ipc/index.ts'
import styles from './Writes.module.css'

/** Reveals the unmasked response on request. The main process discards it after one read. */
export function RunAnswer({ run, step }: { readonly run: string; readonly step: RunStep }) {
  const [text, setText] = useState<string | null>(null)
  const show = () => {
    engine
      .call('writes.answer', { run, step: step.index })
      .then(answer => setText(tokenOf(answer) ?? JSON.stringify(answer, null, 2)), announceError)
  }
  if (text === null)
    return step.hasAnswer ? (
      <p className={styles.bar}>
        <Button onPress={show}>Show response</Button>
        <span className={styles.quiet}>The response can be viewed only once.</span>
      </p>
    ) : null
  return (
    <>
      <div className={styles.answer}>
        <CodeBlock label="Response">{text}</CodeBlock>
      </div>
      <p className={styles.bar}>
        <Button autoFocus onPress={() => void copyText(text, 'the response')}>
          Copy
        </Button>
        <Button onPress={() => setText(null)}>Discard</Button>
      </p>
    </>
  )
}

function tokenOf(answer: unknown): string | null {
  const status = (answer as { readonly status?: { readonly token?: unknown } } | null)?.status
  return typeof status?.token === 'string' ? status.token : null
}
