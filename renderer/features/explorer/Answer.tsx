import { useMemo, useState } from 'react'
import {
  Banner,
  Button,
  CodeBlock,
  copyText,
  DefinitionList,
  EmptyState,
  Section,
  Tabs,
} from '#renderer/components/ui/index.ts'
import { assertNever } from '#shared/errors/index.ts'
import type { ApiAnswer, ApiOperation } from '#shared/ipc/index.ts'
import { bytesText } from '#shared/text/index.ts'
import { Headers, Refused, StatusChip } from './AnswerParts.tsx'
import { drawn, jsonOf, tableOf, yamlOf } from './answerText.ts'
import { ChannelAnswer } from './ChannelAnswer.tsx'
import styles from './Explorer.module.css'
import { FollowAnswer } from './FollowAnswer.tsx'
import type { Sending } from './useSending.ts'

/** Shows the server's response, or the state of the pending request. */
export function Answer({
  operation,
  sending,
}: {
  readonly operation: ApiOperation
  readonly sending: Sending
}) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must take focus
    <div className={styles.answer} tabIndex={0}>
      <Content operation={operation} sending={sending} />
    </div>
  )
}

function Content({ operation, sending }: { readonly operation: ApiOperation; readonly sending: Sending }) {
  const { received } = sending
  switch (received.type) {
    case 'nothing':
      return (
        <EmptyState title="No response yet" detail="Send the request to see its status, headers and body." />
      )
    case 'waiting':
      return <EmptyState title={received.route === 'plan' ? 'Preparing review…' : 'Waiting for response…'} />
    case 'failed':
      return <Refused error={received.error} />
    case 'planned':
      return (
        <EmptyState
          title="Opened for review"
          detail="The request is sent after you confirm it. The response appears in the Changes panel."
        />
      )
    case 'answer':
      return <ReadAnswer answer={received.answer} />
    case 'stream':
      return <FollowAnswer operation={operation} frame={received.frame} entries={received.entries} />
    case 'channel':
      return <ChannelAnswer frame={received.frame} messages={received.messages} input={received.input} />
    default:
      return assertNever(received)
  }
}

function ReadAnswer({ answer }: { readonly answer: ApiAnswer }) {
  return (
    <Section
      title="Response"
      aside={<StatusChip status={answer.status} reason={answer.error?.reason} />}
      actions={
        answer.body === '' ? undefined : (
          <Button look="quiet" onPress={() => void copyText(answer.body, 'the response body')}>
            Copy body
          </Button>
        )
      }
    >
      <Facts answer={answer} />
      {answer.error !== undefined && <Refused error={answer.error} />}
      {answer.error === undefined && <Body answer={answer} />}
    </Section>
  )
}

function Facts({ answer }: { readonly answer: ApiAnswer }) {
  const { warnings, auditId, headers, headMillis, millis, bytes, contentType } = answer
  return (
    <>
      {warnings.map(warning => (
        <Banner key={warning} meaning="warning">
          {warning}
        </Banner>
      ))}
      <DefinitionList
        items={[
          {
            term: 'Time',
            description: `${Math.round(millis)} ms (headers in ${Math.round(headMillis)} ms)`,
          },
          ...(answer.error === undefined
            ? [
                {
                  term: 'Size',
                  description: `${bytesText(bytes)}${contentType === '' ? '' : `, ${contentType}`}`,
                },
              ]
            : []),
          {
            term: 'Audit ID',
            description: auditId === '' ? 'None' : <code>{auditId}</code>,
          },
        ]}
      />
      <Headers headers={headers} />
    </>
  )
}

function Body({ answer }: { readonly answer: ApiAnswer }) {
  const [form, setForm] = useState('')
  const table = useMemo(() => (answer.form === 'json' ? tableOf(answer.body) : null), [answer])
  const text = useMemo(() => bodyText(answer, form), [answer, form])
  const forms = [
    ...(table === null ? [] : [{ id: 'table', title: 'Table' }]),
    ...(answer.form === 'json'
      ? [
          { id: 'yaml', title: 'YAML' },
          { id: 'json', title: 'JSON' },
        ]
      : []),
  ]
  const selected = form || (forms[0]?.id ?? '')
  const { text: shown, isCut } = drawn(text)
  const notes = [
    answer.isMasked && answer.body === ''
      ? 'The body is hidden because Secret values cannot be masked in this format.'
      : '',
    answer.isMasked && answer.body !== '' ? 'Secret values are masked.' : '',
    answer.isCut ? 'The response was truncated at 8 MB.' : '',
    isCut ? 'Only the start of the response body is shown. Select “Copy body” to get the rest.' : '',
    answer.form === 'binary' ? 'The start of the binary response is shown in hexadecimal.' : '',
  ].filter(note => note !== '')
  const content =
    selected === 'table' && table !== null ? (
      <TableText table={table} />
    ) : shown === '' ? (
      <p className={styles.faint}>The body is empty.</p>
    ) : (
      <CodeBlock label="Response body">{shown}</CodeBlock>
    )
  return (
    <>
      {notes.map(note => (
        <p key={note} className={styles.faint} role="note">
          {note}
        </p>
      ))}
      {forms.length === 0 ? (
        content
      ) : (
        <Tabs label="Body format" items={forms} selected={selected} onSelect={setForm}>
          <div className={styles.body}>{content}</div>
        </Tabs>
      )}
    </>
  )
}

function bodyText(answer: ApiAnswer, form: string): string {
  if (answer.form !== 'json') return answer.body
  return form === 'json' ? jsonOf(answer.body) : (yamlOf(answer.body) ?? answer.body)
}

const mostRows = 500

function TableText({ table }: { readonly table: NonNullable<ReturnType<typeof tableOf>> }) {
  return (
    // biome-ignore lint/a11y/noNoninteractiveTabindex: a region that scrolls must take focus
    <section className={styles.tablePlace} aria-label="Response table" tabIndex={0}>
      <table className={styles.table}>
        <thead>
          <tr>
            {table.columns.map(column => (
              <th key={column} scope="col">
                {column}
              </th>
            ))}
          </tr>
        </thead>
        <tbody>
          {table.rows.slice(0, mostRows).map((cells, row) => (
            // biome-ignore lint/suspicious/noArrayIndexKey: the rows of a response are never reordered
            <tr key={row}>
              {cells.map((cell, column) => (
                // biome-ignore lint/suspicious/noArrayIndexKey: cells are identified by position
                <td key={column}>{cell}</td>
              ))}
            </tr>
          ))}
        </tbody>
      </table>
      {table.rows.length > mostRows && (
        <p
          className={styles.faint}
        >{`${table.rows.length - mostRows} more rows. See the YAML or JSON tab.`}</p>
      )}
    </section>
  )
}
