import { useState } from 'react'
import { announceError, Button, CodeBlock, copyText } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import type { RunStep } from '#shared/ipc/index.ts'
import { textAt } from '#shared/kube/index.ts'
import styles from './Writes.module.css'

/** Reveals a write's unmasked API response on demand. The main process discards it after one read. */
export function RunResponse({ run, step }: { readonly run: string; readonly step: RunStep }) {
  const [text, setText] = useState<string | null>(null)
  const showResponse = () => {
    engine
      .call('writes.response', { run, step: step.index })
      .then(
        response => setText(textAt(response, 'status', 'token') || JSON.stringify(response, null, 2)),
        announceError,
      )
  }
  if (text === null)
    return step.hasResponse ? (
      <p className={styles.bar}>
        <Button onPress={showResponse}>Show response</Button>
        <span className="hint-text">The response can be viewed only once.</span>
      </p>
    ) : null
  return (
    <>
      <div className={styles.response}>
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
