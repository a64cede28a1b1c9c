import {
  Button,
  Checkbox,
  Chip,
  CodeBlock,
  CopyButton,
  KeyHint,
  Section,
} from '#renderer/components/ui/index.ts'
import { type AppErrorBody, assertNever } from '#shared/errors/index.ts'
import type { ApiOperation, RequestPreview } from '#shared/ipc/index.ts'
import styles from './Explorer.module.css'
import { MethodMark } from './MethodMark.tsx'
import type { RequestSender } from './useRequestSender.ts'

interface RequestHeaderProps {
  readonly operation: ApiOperation
  readonly preview: RequestPreview | null
  readonly sender: RequestSender
  /** Null while the request is incomplete or invalid. */
  readonly onSend: (() => void) | null
  readonly reveal: boolean
  readonly onReveal: (reveal: boolean) => void
}

/** A sticky header with the method, the path and the send button. */
export function RequestHeader({ operation, preview, sender, onSend, reveal, onReveal }: RequestHeaderProps) {
  const isSecret = operation.group === '' && operation.resource === 'secrets'
  const route = preview?.route ?? 'read'
  return (
    <header className={styles.header}>
      <div className="split-row">
        <h2 className={styles.title}>
          <MethodMark method={operation.method} />
          <code>{operation.path}</code>
          {operation.isDeprecated && <Chip tone="warning">deprecated</Chip>}
        </h2>
        {sender.isBusy ? (
          <Button onPress={sender.stop}>Stop</Button>
        ) : (
          <Button variant="primary" isDisabled={onSend === null} onPress={() => onSend?.()}>
            {sendLabels[route]} <KeyHint keys="Mod ↵" />
          </Button>
        )}
      </div>
      <p className="caption-text">{describeRoute(operation, route)}</p>
      {isSecret && (
        <Checkbox isChecked={reveal} onChange={onReveal}>
          Show Secret values
        </Checkbox>
      )}
    </header>
  )
}

interface RequestTextProps {
  readonly preview: RequestPreview | null
  readonly error: AppErrorBody | null
}

/** Shows the HTTP request and the equivalent kubectl and curl commands. */
export function RequestText({ preview, error }: RequestTextProps) {
  const problems = preview?.problems ?? []
  return (
    <Section title="Request">
      {preview !== null && (
        <div className="spaced-column">
          <Line title="HTTP" text={`${preview.method} ${preview.path}`} />
          <Line
            title="kubectl"
            text={preview.kubectl}
            emptyText={
              problems.length > 0
                ? 'Fix the request errors to see this command.'
                : 'kubectl has no equivalent command.'
            }
          />
          <Line title="curl" text={preview.curl} />
        </div>
      )}
      {error !== null && <p className="error-text">{error.message}</p>}
      {problems.length > 0 && (
        <ul className="small-column secondary-text gap-1">
          {problems.map(({ parameter, message }) => (
            <li key={`${parameter} ${message}`}>{message}</li>
          ))}
        </ul>
      )}
    </Section>
  )
}

function describeRoute({ method }: ApiOperation, route: RequestPreview['route']): string {
  switch (route) {
    case 'read':
      return method === 'GET' ? 'Read-only request.' : 'This request does not change the cluster.'
    case 'stream':
      return 'Streams the response until you stop it.'
    case 'channel':
      return method === 'POST'
        ? 'Connects over WebSocket with GET instead of POST, because POST requires the SPDY protocol.'
        : 'Connects over WebSocket. Not available in read-only contexts.'
    case 'plan':
      return 'This request can change the cluster. You review it before it is sent.'
    default:
      return assertNever(route)
  }
}

interface LineProps {
  readonly title: string
  readonly text: string
  readonly emptyText?: string
}

function Line({ title, text, emptyText = '' }: LineProps) {
  return (
    <div className={styles.line}>
      <span className={styles.lineTitle}>{title}</span>
      {text === '' ? (
        <span className="caption-text">{emptyText}</span>
      ) : (
        <>
          <div className={styles.lineText}>
            <CodeBlock label={title}>{text}</CodeBlock>
          </div>
          <CopyButton label={`Copy ${title}`} text={text} subject={`the ${title} request`} />
        </>
      )}
    </div>
  )
}

const sendLabels = {
  read: 'Send',
  stream: 'Follow',
  channel: 'Connect',
  plan: 'Review…',
}
