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
import { MethodBadge } from './MethodBadge.tsx'
import type { RequestSender } from './useRequestSender.ts'

interface RequestHeaderProps {
  readonly operation: ApiOperation
  readonly preview: RequestPreview | null
  readonly sender: RequestSender
  /** Null while the request is incomplete or invalid. */
  readonly onSend: (() => void) | null
  readonly showSecrets: boolean
  readonly onShowSecretsChange: (reveal: boolean) => void
}

/** A sticky header with the method, the path and the send button. */
export function RequestHeader({
  operation,
  preview,
  sender,
  onSend,
  showSecrets,
  onShowSecretsChange,
}: RequestHeaderProps) {
  const isSecret = operation.group === '' && operation.resource === 'secrets'
  const mode = preview?.route ?? 'read'
  return (
    <header className={styles.header}>
      <div className="split-row">
        <h2 className={styles.title}>
          <MethodBadge method={operation.method} />
          <code className="break-anywhere">{operation.path}</code>
          {operation.isDeprecated && <Chip tone="warning">deprecated</Chip>}
        </h2>
        {sender.isBusy ? (
          <Button onPress={sender.stop}>Stop</Button>
        ) : (
          <Button variant="primary" isDisabled={onSend === null} onPress={() => onSend?.()}>
            {sendLabels[mode]} <KeyHint keys="Mod ↵" />
          </Button>
        )}
      </div>
      <p className="caption-text">{describeRequestMode(operation, mode)}</p>
      {isSecret && (
        <Checkbox isChecked={showSecrets} onChange={onShowSecretsChange}>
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
          <CopyableLine title="HTTP" text={`${preview.method} ${preview.path}`} />
          <CopyableLine
            title="kubectl"
            text={preview.kubectl}
            emptyText={
              problems.length > 0
                ? 'Fix the request errors to see this command.'
                : 'kubectl has no equivalent command for this request and cluster.'
            }
          />
          <CopyableLine title="curl" text={preview.curl} />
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

function describeRequestMode({ method }: ApiOperation, mode: RequestPreview['route']): string {
  switch (mode) {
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
      return assertNever(mode)
  }
}

interface CopyableLineProps {
  readonly title: string
  readonly text: string
  readonly emptyText?: string
}

function CopyableLine({ title, text, emptyText = '' }: CopyableLineProps) {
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
