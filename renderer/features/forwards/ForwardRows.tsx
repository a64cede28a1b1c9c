import { Age, Chip, ContextName, StatusIcon } from '#renderer/components/ui/index.ts'
import { useContextEntry } from '#renderer/platform/live/index.ts'
import { urlFor } from '#renderer/routing/index.ts'
import type { Forward, ForwardedPort } from '#shared/ipc/index.ts'
import { formatBytes, pluralize } from '#shared/text/index.ts'
import { ForwardActions } from './ForwardActions.tsx'
import styles from './Forwards.module.css'
import { formatHostPort, formatRemotePort, getBrowserUrl, getForwardStatus, isListening } from './format.ts'

export interface ForwardRowsProps {
  readonly forward: Forward
}

/** A port forward's table row, followed by a row for its errors if there are any. */
export function ForwardRows({ forward }: ForwardRowsProps) {
  const { ref, kind, context, address, ports, pod, podChanges, connections, bytes } = forward
  const { tone, text } = getForwardStatus(forward)
  const contextEntry = useContextEntry(context)
  return (
    <tbody className={styles.rows}>
      <tr>
        <th scope="row" className={styles.target} title={`${kind} ${ref.namespace}/${ref.name}`}>
          <a className="medium" href={urlFor.object(context, ref)}>
            {ref.name}
          </a>{' '}
          <span className="secondary-text">
            {kind} in {ref.namespace}
          </span>
        </th>
        <td>
          <Chip tone={tone}>{text}</Chip>
        </td>
        <td>
          {ports.map(port => (
            <PortMapping key={port.requested} address={address} port={port} isOpen={isListening(forward)} />
          ))}
        </td>
        <td>
          <ContextName entry={contextEntry} />
        </td>
        <td className={`${styles.pod} ${styles.mono}`} title={pod}>
          {pod}
          {podChanges > 0 && <span className="secondary-text">{pluralize(podChanges, 'failover')}</span>}
        </td>
        <td className="tabular">
          {connections.open} open, {connections.total} total
        </td>
        <td className="tabular">
          {formatBytes(bytes.sent)}, {formatBytes(bytes.received)}
        </td>
        <td className={styles.actions}>
          <ForwardActions forward={forward} />
        </td>
      </tr>
      <ErrorRow forward={forward} />
    </tbody>
  )
}

interface PortMappingProps {
  readonly address: string
  readonly port: ForwardedPort
  readonly isOpen: boolean
}

/** Shows the local address and the remote port. The address is a link for web ports. */
function PortMapping({ address, port, isOpen }: PortMappingProps) {
  const url = isOpen ? getBrowserUrl(address, port) : null
  const hostPort = formatHostPort(address, port)
  return (
    <div className="button-group gap-2">
      {url === null ? (
        <span className={styles.mono}>{hostPort}</span>
      ) : (
        <a className={styles.mono} href={url} target="_blank" rel="noreferrer">
          {hostPort}
          <span className="visually-hidden"> opens in the browser</span>
        </a>
      )}
      <span className="secondary-text">→ {formatRemotePort(port)}</span>
    </div>
  )
}

function ErrorRow({ forward }: ForwardRowsProps) {
  const { reason, lastFailure, connections, phase } = forward
  if (reason === undefined && lastFailure === undefined) return null
  return (
    <tr className={styles.notes}>
      <td colSpan={8}>
        {reason !== undefined && (
          <p>
            <StatusIcon tone={phase === 'failed' ? 'bad' : phase === 'stopped' ? 'unknown' : 'warning'} />{' '}
            {reason.message}
          </p>
        )}
        {lastFailure !== undefined && (
          <p>
            <StatusIcon tone="warning" /> {pluralize(connections.failed, 'connection')} failed, most recently{' '}
            <Age since={lastFailure.at} /> ago: {lastFailure.error.message}{' '}
            {lastFailure.error.causes?.map(cause => (
              <span key={cause} className={styles.cause}>
                {' '}
                {cause}{' '}
              </span>
            ))}
          </p>
        )}
      </td>
    </tr>
  )
}
