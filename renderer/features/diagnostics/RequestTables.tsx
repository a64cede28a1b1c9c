import { useState } from 'react'
import {
  Age,
  Button,
  Checkbox,
  type DataColumn,
  DataTable,
  StatusIcon,
  TimeAgo,
} from '#renderer/components/ui/index.ts'
import type { OperationSummary, RequestTiming } from '#shared/ipc/index.ts'
import { formatBytes } from '#shared/text/index.ts'
import styles from './Diagnostics.module.css'
import { formatMs, getRequestOutcome } from './format.ts'

const operationColumns: readonly DataColumn<OperationSummary>[] = [
  { title: 'Request', isRowHeader: true, cell: row => row.operation },
  { title: 'Count', cell: row => row.count.toLocaleString() },
  {
    title: 'Failed',
    cell: ({ failed }) => <Status tone={failed > 0 ? 'bad' : null} text={failed.toLocaleString()} />,
  },
  { title: 'p50', cell: row => formatMs(row.p50) },
  { title: 'p95', cell: row => formatMs(row.p95) },
  { title: 'Slowest', cell: row => formatMs(row.slowest) },
  { title: 'Bytes', cell: row => formatBytes(row.bytes) },
]
const initialOperationCount = 12

/** Shows latency percentiles by request type, slowest first. */
export function RequestTypeTable({ operations }: { readonly operations: readonly OperationSummary[] }) {
  const [isExpanded, setIsExpanded] = useState(false)
  const visible = isExpanded ? operations : operations.slice(0, initialOperationCount)
  if (operations.length === 0) return <p className="hint-text">No completed requests yet.</p>
  return (
    <>
      <DataTable
        className={styles.table}
        caption="Requests by type"
        columns={operationColumns}
        rows={visible}
      />
      {visible.length < operations.length && (
        <ShowAllButton count={operations.length} onPress={() => setIsExpanded(true)} />
      )}
    </>
  )
}

const streamColumns: readonly DataColumn<RequestTiming>[] = [
  {
    title: 'Stream',
    isRowHeader: true,
    cell: ({ operation, path }) => (
      <span title={path}>
        {operation}
        <span className={styles.path}>{path}</span>
      </span>
    ),
  },
  { title: 'Age', cell: row => <Age since={row.startedAt} /> },
  {
    title: 'Last event',
    cell: ({ lastBytesAt }) => (lastBytesAt === 0 ? 'none yet' : <TimeAgo since={lastBytesAt} />),
  },
  { title: 'Bytes', cell: row => formatBytes(row.bytes) },
  { title: 'Retries', cell: row => row.retries.toLocaleString() },
]

export function StreamTable({ streams }: { readonly streams: readonly RequestTiming[] }) {
  if (streams.length === 0) return <p className="hint-text">No open streams.</p>
  return <DataTable className={styles.table} caption="Open streams" columns={streamColumns} rows={streams} />
}

const requestColumns: readonly DataColumn<RequestTiming>[] = [
  {
    title: 'Request',
    isRowHeader: true,
    cell: ({ method, path, auditId }) => (
      <>
        {method} <span className={styles.path}>{path}</span>
        {auditId !== '' && <span className={styles.audit}>{auditId}</span>}
      </>
    ),
  },
  { title: 'Response', cell: row => <Status {...getRequestOutcome(row)} /> },
  { title: 'Time to first byte', cell: row => (row.headersMs === null ? '' : formatMs(row.headersMs)) },
  { title: 'Duration', cell: row => (row.totalMs === null ? 'pending' : formatMs(row.totalMs)) },
  { title: 'Bytes', cell: row => formatBytes(row.bytes) },
  { title: 'Retries', cell: row => row.retries.toLocaleString() },
  { title: 'Warnings', cell: row => row.warnings.toLocaleString() },
  { title: 'Time', cell: row => <Age since={row.startedAt} /> },
]
const initialRequestCount = 40

export function RequestTable({ requests }: { readonly requests: readonly RequestTiming[] }) {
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
        <DataTable
          className={styles.table}
          caption="Recent requests"
          columns={requestColumns}
          rows={visible}
          getKey={row => row.id}
          getTooltip={({ path, auditId }) => (auditId ? `${path}\nAudit ID: ${auditId}` : path)}
        />
      )}
      {visible.length < matching.length && (
        <ShowAllButton count={matching.length} onPress={() => setIsExpanded(true)} />
      )}
    </>
  )
}

function Status({ tone, text }: ReturnType<typeof getRequestOutcome>) {
  return (
    <>
      {tone !== null && <StatusIcon tone={tone} />} {text}
    </>
  )
}

function ShowAllButton({ count, onPress }: { readonly count: number; readonly onPress: () => void }) {
  return (
    <div>
      <Button variant="quiet" onPress={onPress}>{`Show all ${count.toLocaleString()}`}</Button>
    </div>
  )
}
