import { type ReactNode, useState } from 'react'
import { Age, Button, Checkbox, StatusIcon } from '#renderer/components/ui/index.ts'
import type { OperationSummary, RequestTiming } from '#shared/ipc/index.ts'
import { visibleText } from '#shared/kube/index.ts'
import { formatBytes } from '#shared/text/index.ts'
import styles from './Diagnostics.module.css'
import { formatCount, formatMs, getRequestOutcome } from './format.ts'

const initialOperationCount = 12

/** Shows latency percentiles by request type, slowest first. */
export function Operations({ operations }: { readonly operations: readonly OperationSummary[] }) {
  const [isExpanded, setIsExpanded] = useState(false)
  const visible = isExpanded ? operations : operations.slice(0, initialOperationCount)
  if (operations.length === 0) return <p className="hint-text">No completed requests yet.</p>
  return (
    <>
      <Table
        label="Requests by type"
        columns={['Request', 'Count', 'Failed', 'p50', 'p95', 'Slowest', 'Bytes']}
      >
        {visible.map(({ operation, count, failed, p50, p95, slowest, bytes }) => (
          <tr key={operation}>
            <th scope="row">{visibleText(operation)}</th>
            <td>{formatCount(count)}</td>
            <td>
              {failed > 0 && <StatusIcon tone="bad" />} {formatCount(failed)}
            </td>
            <td>{formatMs(p50)}</td>
            <td>{formatMs(p95)}</td>
            <td>{formatMs(slowest)}</td>
            <td>{formatBytes(bytes)}</td>
          </tr>
        ))}
      </Table>
      {visible.length < operations.length && (
        <div>
          <Button
            variant="quiet"
            onPress={() => setIsExpanded(true)}
          >{`Show all ${formatCount(operations.length)}`}</Button>
        </div>
      )}
    </>
  )
}

export function Streams({ streams }: { readonly streams: readonly RequestTiming[] }) {
  if (streams.length === 0) return <p className="hint-text">No open streams.</p>
  return (
    <Table label="Open streams" columns={['Stream', 'Age', 'Last event', 'Bytes', 'Retries']}>
      {streams.map(stream => (
        <tr key={stream.id}>
          <th scope="row" title={visibleText(stream.path)}>
            {visibleText(stream.operation)}
            <span className={styles.path}>{visibleText(stream.path)}</span>
          </th>
          <td>
            <Age since={stream.startedAt} />
          </td>
          <td>
            {stream.lastBytesAt === 0 ? (
              'none yet'
            ) : (
              <>
                <Age since={stream.lastBytesAt} /> ago
              </>
            )}
          </td>
          <td>{formatBytes(stream.bytes)}</td>
          <td>{formatCount(stream.retries)}</td>
        </tr>
      ))}
    </Table>
  )
}

const initialRequestCount = 40

export function Requests({ requests }: { readonly requests: readonly RequestTiming[] }) {
  const [isFailedOnly, setIsFailedOnly] = useState(false)
  const [isExpanded, setIsExpanded] = useState(false)
  const isFailed = (request: RequestTiming) => getRequestOutcome(request).tone === 'bad'
  const matching = isFailedOnly ? requests.filter(isFailed) : requests
  const visible = isExpanded ? matching : matching.slice(0, initialRequestCount)
  return (
    <>
      <Checkbox isChecked={isFailedOnly} onChange={setIsFailedOnly}>
        Failed only
      </Checkbox>
      {visible.length === 0 ? (
        <p className="hint-text">No failed requests.</p>
      ) : (
        <Table
          label="Recent requests"
          columns={[
            'Request',
            'Response',
            'Time to first byte',
            'Duration',
            'Bytes',
            'Retries',
            'Warnings',
            'Time',
          ]}
        >
          {visible.map(request => (
            <RequestLine key={request.id} request={request} />
          ))}
        </Table>
      )}
      {visible.length < matching.length && (
        <div>
          <Button
            variant="quiet"
            onPress={() => setIsExpanded(true)}
          >{`Show all ${formatCount(matching.length)}`}</Button>
        </div>
      )}
    </>
  )
}

function RequestLine({ request }: { readonly request: RequestTiming }) {
  const { method, path, auditId, headersMs, totalMs, bytes, retries, warnings, startedAt } = request
  const { text, tone } = getRequestOutcome(request)
  const title = `${path}${auditId === '' ? '' : `\nAudit ID: ${auditId}`}`
  return (
    <tr title={visibleText(title)}>
      <th scope="row">
        {method} <span className={styles.path}>{visibleText(path)}</span>
        {auditId !== '' && <span className={styles.audit}>{visibleText(auditId)}</span>}
      </th>
      <td>
        {tone !== null && <StatusIcon tone={tone} />} {text}
      </td>
      <td>{headersMs === null ? '' : formatMs(headersMs)}</td>
      <td>{totalMs === null ? 'pending' : formatMs(totalMs)}</td>
      <td>{formatBytes(bytes)}</td>
      <td>{formatCount(retries)}</td>
      <td>{formatCount(warnings)}</td>
      <td>
        <Age since={startedAt} />
      </td>
    </tr>
  )
}

function Table({
  label,
  columns,
  children,
}: {
  readonly label: string
  readonly columns: readonly string[]
  readonly children: ReactNode
}) {
  return (
    <table className={styles.table}>
      <caption className="visually-hidden">{label}</caption>
      <thead>
        <tr>
          {columns.map(column => (
            <th key={column} scope="col">
              {column}
            </th>
          ))}
        </tr>
      </thead>
      <tbody>{children}</tbody>
    </table>
  )
}
