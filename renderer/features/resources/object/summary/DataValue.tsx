import { type ReactNode, useState } from 'react'
import { Banner, Button, Chip, CodeBlock, copyText, useAction } from '#renderer/components/ui/index.ts'
import { engine } from '#renderer/platform/bridge/index.ts'
import { useCurrentObject } from '../currentObject.ts'
import styles from '../Object.module.css'
import { decodePrintableText, formatHexPreview, tryDecodeBase64 } from './bytes.ts'
import { type DataEntry, maskedSize } from './data.ts'

/** Shows a key's value as text, or as hex if it is binary. Secret values stay hidden until revealed. */
export function DataValue({ entry }: { readonly entry: DataEntry }) {
  if (entry.type === 'masked') return <MaskedValue entry={entry} />
  if (entry.type === 'binary') return <Base64Value name={entry.key} base64={entry.text} />
  return <Value name={entry.key} text={entry.text} />
}

function MaskedValue({ entry }: { readonly entry: DataEntry }) {
  const { context, ref } = useCurrentObject()
  const [revealed, setRevealed] = useState<{ readonly mask: string; readonly value: string } | null>(null)
  const { run, error } = useAction()
  const reveal = async () =>
    setRevealed({
      mask: entry.text,
      value: await engine.call('objects.reveal', { context, ref, key: entry.key }),
    })
  // The mask changes with the value, so a revealed value is hidden again when the Secret changes.
  if (revealed !== null && revealed.mask === entry.text)
    return (
      <Base64Value name={entry.key} base64={revealed.value}>
        <Button onPress={() => setRevealed(null)}>Hide</Button>
      </Base64Value>
    )
  return (
    <div className={styles.value}>
      <div className="wrapping-row">
        <Chip>hidden</Chip>
        <span className="hint-text">{maskedSize(entry.text)}</span>
        <span className="spacer" />
        <Button onPress={() => run(reveal)}>{`Reveal ${entry.key}`}</Button>
      </div>
      {error !== null && <Banner tone="bad">{error.message}</Banner>}
      <p className="help-text">
        Secret values are loaded only when you reveal them, one key at a time. They are never logged.
      </p>
    </div>
  )
}

interface Base64ValueProps {
  readonly name: string
  readonly base64: string
  readonly children?: ReactNode
}

function Base64Value({ name, base64, children = null }: Base64ValueProps) {
  const bytes = tryDecodeBase64(base64)
  const text = bytes === null ? base64 : decodePrintableText(bytes)
  const content =
    bytes !== null && text === null
      ? { text: formatHexPreview(bytes), copyValue: base64 }
      : { text: text ?? '' }
  return (
    <Value name={name} {...content}>
      {bytes === null && <Chip tone="warning">invalid base64</Chip>}
      {text === null && <Chip>binary</Chip>}
      {children}
    </Value>
  )
}

interface ValueProps {
  readonly name: string
  readonly text: string
  /** Overrides `text` when copying. Used for the base64 form of binary values. */
  readonly copyValue?: string
  readonly children?: ReactNode
}

function Value({ name, text, copyValue, children }: ValueProps) {
  return (
    <div className={styles.value}>
      <div className="wrapping-row">
        {children}
        <span className="spacer" />
        <Button onPress={() => void copyText(copyValue ?? text, name)}>
          {copyValue === undefined ? 'Copy' : 'Copy as base64'}
        </Button>
      </div>
      {text === '' ? (
        <p className="help-text">The value is empty.</p>
      ) : (
        <CodeBlock label={`Value of ${name}`}>{text}</CodeBlock>
      )}
    </div>
  )
}
