import { useMemo, useState } from 'react'
import {
  Banner,
  Button,
  buildDefinitions,
  CodeBlock,
  copyText,
  DataTable,
  DefinitionList,
  EmptyState,
  ScrollRegion,
  Section,
  Tabs,
} from '#renderer/components/ui/index.ts'
import { assertNever } from '#shared/errors/index.ts'
import type { ApiCallResponse } from '#shared/ipc/index.ts'
import { formatBytes } from '#shared/text/index.ts'
import { ChannelResponse } from './ChannelResponse.tsx'
import styles from './Explorer.module.css'
import { Headers, RequestError, StatusChip } from './ResponseParts.tsx'
import { jsonToYaml, parseTable, prettyPrintJson, truncateForDisplay } from './responseText.ts'
import { StreamResponse } from './StreamResponse.tsx'
import type { RequestSender } from './useRequestSender.ts'

interface ResponsePaneProps {
  readonly sender: RequestSender
}

/** Shows the server's response, or the state of the pending request. */
export function ResponsePane({ sender }: ResponsePaneProps) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must take focus
    <div className={styles.response} tabIndex={0}>
      <Content sender={sender} />
    </div>
  )
}

function Content({ sender }: ResponsePaneProps) {
  const { state } = sender
  switch (state.type) {
    case 'idle':
      return (
        <EmptyState title="No response yet" detail="Send the request to see its status, headers and body." />
      )
    case 'waiting':
      return <EmptyState title={state.mode === 'plan' ? 'Preparing review…' : 'Waiting for response…'} />
    case 'failed':
      return <RequestError error={state.error} />
    case 'planned':
      return (
        <EmptyState
          title="Opened for review"
          detail="The request is sent after you confirm it. The response appears in the Changes panel."
        />
      )
    case 'response':
      return <HttpResponse response={state.response} />
    case 'stream':
      return <StreamResponse frame={state.frame} entries={state.entries} />
    case 'channel':
      return <ChannelResponse frame={state.frame} messages={state.messages} onInput={state.sendInput} />
    default:
      return assertNever(state)
  }
}

function HttpResponse({ response }: { readonly response: ApiCallResponse }) {
  return (
    <Section
      title="Response"
      subtitle={<StatusChip status={response.status} reason={response.error?.reason} />}
      actions={
        response.body === '' ? undefined : (
          <Button variant="quiet" onPress={() => void copyText(response.body, 'the response body')}>
            Copy body
          </Button>
        )
      }
    >
      <ResponseDetails response={response} />
      {response.error !== undefined && <RequestError error={response.error} />}
      {response.error === undefined && <Body response={response} />}
    </Section>
  )
}

function ResponseDetails({ response }: { readonly response: ApiCallResponse }) {
  const { warnings, auditId, headers, headersMs, totalMs, bytes, contentType } = response
  return (
    <>
      {warnings.map(warning => (
        <Banner key={warning} tone="warning">
          {warning}
        </Banner>
      ))}
      <DefinitionList
        items={buildDefinitions({
          Time: `${Math.round(totalMs)} ms (headers in ${Math.round(headersMs)} ms)`,
          Size: response.error === undefined && `${formatBytes(bytes)}${contentType && `, ${contentType}`}`,
          'Audit ID': auditId === '' ? 'None' : <code>{auditId}</code>,
        })}
      />
      <Headers headers={headers} />
    </>
  )
}

function Body({ response }: { readonly response: ApiCallResponse }) {
  const [format, setFormat] = useState('')
  const table = useMemo(() => (response.format === 'json' ? parseTable(response.body) : null), [response])
  const text = useMemo(() => formatBody(response, format), [response, format])
  const formats = [
    ...(table === null ? [] : [{ id: 'table', title: 'Table' }]),
    ...(response.format === 'json'
      ? [
          { id: 'yaml', title: 'YAML' },
          { id: 'json', title: 'JSON' },
        ]
      : []),
  ]
  const selected = format || (formats[0]?.id ?? '')
  const { text: preview, isTruncated } = truncateForDisplay(text)
  const notes = [
    response.isMasked && response.body === ''
      ? 'The body is hidden because Secret values cannot be masked in this format.'
      : '',
    response.isMasked && response.body !== '' ? 'Secret values are masked.' : '',
    response.isTruncated ? 'The response was truncated at 8 MB.' : '',
    isTruncated ? 'Only the start of the response body is shown. Select “Copy body” to get the rest.' : '',
    response.format === 'binary' ? 'The start of the binary response is shown in hexadecimal.' : '',
  ].filter(note => note !== '')
  const content =
    selected === 'table' && table !== null ? (
      <ResponseTable table={table} />
    ) : preview === '' ? (
      <p className="caption-text">The body is empty.</p>
    ) : (
      <CodeBlock label="Response body">{preview}</CodeBlock>
    )
  return (
    <>
      {notes.map(note => (
        <p key={note} className="caption-text" role="note">
          {note}
        </p>
      ))}
      {formats.length === 0 ? (
        content
      ) : (
        <Tabs label="Body format" items={formats} selected={selected} onSelect={setFormat}>
          <div className={styles.body}>{content}</div>
        </Tabs>
      )}
    </>
  )
}

function formatBody(response: ApiCallResponse, format: string): string {
  if (response.format !== 'json') return response.body
  return format === 'json' ? prettyPrintJson(response.body) : (jsonToYaml(response.body) ?? response.body)
}

const maxRows = 500

function ResponseTable({ table }: { readonly table: NonNullable<ReturnType<typeof parseTable>> }) {
  return (
    <ScrollRegion className={styles.tableContainer} aria-label="Response table">
      <DataTable
        className={styles.table}
        rows={table.rows.slice(0, maxRows)}
        columns={table.columns.map((title, index) => ({
          title,
          cell: (row: readonly string[]) => row[index],
        }))}
      />
      {table.rows.length > maxRows && (
        <p className="caption-text">{`${table.rows.length - maxRows} more rows. See the YAML or JSON tab.`}</p>
      )}
    </ScrollRegion>
  )
}
