import { useState } from 'react'
import { Button, Chip, CodeBlock, EmptyState, Section, TextField } from '#renderer/components/ui/index.ts'
import type { ChannelFrame } from '#shared/ipc/index.ts'
import { pluralize } from '#shared/text/index.ts'
import styles from './Explorer.module.css'
import { RequestError } from './ResponseParts.tsx'

interface ChannelResponseProps {
  readonly frame: Omit<ChannelFrame, 'messages'>
  readonly messages: ChannelFrame['messages']
  readonly onInput: (text: string) => void
}

/** Shows the messages of a WebSocket connection to a Pod, labeled by channel. */
export function ChannelResponse({ frame, messages, onInput }: ChannelResponseProps) {
  const { phase, protocol, total, droppedCount, code, error } = frame
  const [text, setText] = useState('')
  const send = () => {
    if (text === '') return
    onInput(`${text}\n`)
    setText('')
  }
  const isOpen = phase === 'open'
  return (
    <Section
      title="Connection"
      subtitle={<Chip tone={isOpen ? 'good' : phase === 'failed' ? 'bad' : undefined}>{phase}</Chip>}
    >
      <p className="caption-text" role="note">
        {[
          protocol === '' ? '' : `protocol ${protocol}`,
          pluralize(total, 'message'),
          droppedCount > 0 ? `${droppedCount} ${droppedCount === 1 ? 'message' : 'messages'} dropped` : '',
          code === undefined ? '' : `closed with code ${code}`,
        ]
          .filter(part => part !== '')
          .join(' · ')}
      </p>
      {error !== undefined && <RequestError error={error} />}
      {isOpen && (
        <div className={styles.inputLine}>
          <TextField label="Input" value={text} isMono onChange={setText} onSubmit={send} />
          <Button isDisabled={text === ''} onPress={send}>
            Send line
          </Button>
        </div>
      )}
      {isOpen && total === 0 && <EmptyState title="No messages yet" />}
      <ol className="column" aria-label="Messages">
        {messages.map(message => (
          <li key={message.seq} className={styles.message}>
            <span className="caption-text">{`${message.channel}, ${message.bytes} bytes`}</span>
            {message.text !== '' && (
              <CodeBlock label={`Message ${message.seq + 1} on ${message.channel}`}>{message.text}</CodeBlock>
            )}
          </li>
        ))}
      </ol>
    </Section>
  )
}
