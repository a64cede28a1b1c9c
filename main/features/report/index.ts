/** One report for one or more clusters, built from the streams of the other features. */

import type { Contexts } from '#main/cluster/api/index.ts'
import { streamTask, waitForSettled } from '#main/cluster/live/index.ts'
import { writeNewFile } from '#main/platform/files/newFile.ts'
import { type Clock, mapConcurrent } from '#shared/async/index.ts'
import { getFinalHeadline, listIncomplete } from '#shared/drift/export.ts'
import { toDriftTable } from '#shared/drift/table.ts'
import type { DriftInclusion } from '#shared/drift/types.ts'
import { isAppError } from '#shared/errors/index.ts'
import type { ContextEntry, HandlersOf, StreamSource } from '#shared/ipc/index.ts'
import type { ContextId } from '#shared/kube/index.ts'
import { truncate } from '#shared/text/index.ts'
import { type Block, toHtml, toMarkdown } from './document.ts'
import { maxRows, type Read, type Section, sections, type Views } from './sections.ts'

interface ReportDependencies {
  readonly views: Views
  readonly contexts: Pick<Contexts, 'get' | 'sessions'>
  readonly clock: Clock
  getContextEntry(context: ContextId): ContextEntry | null
}

const auditTimeoutMs = 600_000
const maxCellLength = 2000
const incompleteNote = ' Incomplete: each section lists what could not be read or checked.'

export function createReportHandlers(deps: ReportDependencies): HandlersOf<'report'> {
  return {
    'report.build': ({ contexts, format, include = [] }, notify) =>
      streamTask(notify, async (signal, publish) => {
        const time = new Date(deps.clock.now()).toISOString().slice(0, 16).replace('T', ' ')
        const total = contexts.length * Object.keys(sections).length + (contexts.length > 1 ? 1 : 0)
        let done = 0
        const { blocks, incomplete } = await buildReport(deps, contexts, include, time, async readSection => {
          publish({ done, total })
          return runSection(deps.views, readSection, signal).finally(() => done++)
        })
        const [text, extension] = format === 'html' ? [toHtml(blocks), 'html'] : [toMarkdown(blocks), 'md']
        return { done, total, file: { name: `report-${time.slice(0, 10)}.${extension}`, text, incomplete } }
      }),
    'report.save': async ({ folder, name, text }) => ({
      path: await writeNewFile({ folder, name, content: text, description: 'The file' }),
    }),
  }
}

type SectionReader = (read: Read) => Promise<Section>

/** An expected error becomes the section's gap. */
async function runSection(views: Views, readSection: SectionReader, signal: AbortSignal): Promise<Section> {
  const streams: { close(): void }[] = []
  const read: Read = (name, params, isSettled) => {
    const start = views[name] as (params: unknown, notify: () => void) => StreamSource<never, never>
    const open = (notify: () => void) => {
      const stream = start(params, notify)
      streams.push(stream)
      return { nextValue: () => stream.nextValue(), close: () => undefined }
    }
    return waitForSettled(open, isSettled, signal, name === 'admission.audit' ? auditTimeoutMs : undefined)
  }
  try {
    signal.throwIfAborted()
    return await readSection(read)
  } catch (error) {
    if (!isAppError(error)) throw error
    return { count: 0, rows: [], gaps: [error.message], notes: [] }
  } finally {
    for (const stream of streams) stream.close()
  }
}

async function buildReport(
  deps: ReportDependencies,
  contexts: readonly ContextId[],
  include: readonly DriftInclusion[],
  time: string,
  run: (readSection: SectionReader) => Promise<Section>,
): Promise<{ readonly blocks: readonly Block[]; readonly incomplete: readonly string[] }> {
  const names = new Map(contexts.map(context => [context, deps.getContextEntry(context)?.label ?? context]))
  const clusters = await mapConcurrent([...names], 2, async ([context, name]) => {
    const results = await mapConcurrent(Object.entries(sections), 2, async ([title, readSection]) => {
      const section = await run(async read => {
        const { phase, reason } = deps.contexts.get(context).session.state.get()
        if (phase === 'ready' || reason === undefined) return readSection(read, context)
        return { count: 0, rows: [], gaps: [reason.message], notes: [] }
      })
      return { ...section, title }
    })
    return { name, results, source: describeSource(deps, context) }
  })
  const drift = names.size < 2 ? null : await run(read => readDrift(read, names, include))
  const gaps = clusters.flatMap(({ name, results }) =>
    results.flatMap(({ gaps }) => gaps.map(gap => `${name}: ${gap}`)),
  )
  const incomplete = [...new Set([...gaps, ...(drift?.gaps ?? [])])]
  const summary = clusters.map(({ name, results }) => [name, ...results.map(formatCount)])
  const blocks: Block[] = [
    { type: 'h1', text: 'Gatehouse report' },
    { type: 'p', text: `Created at ${time} UTC.${incomplete.length > 0 ? incompleteNote : ''}` },
    { type: 'table', rows: [['Cluster', ...Object.keys(sections)], ...summary] },
    ...(drift === null ? [] : toBlocks('h2', `Drift from ${clusters[0]?.name}`, drift)),
    ...clusters.flatMap(({ name, results, source }): Block[] => [
      { type: 'h2', text: name },
      { type: 'p', text: source },
      ...results.flatMap(item => toBlocks('h3', `${item.title}: ${formatCount(item)}`, item)),
    ]),
  ]
  return { blocks, incomplete }
}

function describeSource({ contexts, getContextEntry }: ReportDependencies, context: ContextId): string {
  const { origin, name = context, server = 'unknown' } = getContextEntry(context) ?? {}
  if (origin === 'snapshot') return `Snapshot: ${name}`
  const { serverVersion = 'unknown', userName = 'unknown' } =
    contexts.sessions.get().find(state => state.context === context) ?? {}
  return `Context: ${name}. Server: ${server}. Version: ${serverVersion}. User: ${userName}.`
}

async function readDrift(
  read: Read,
  names: ReadonlyMap<ContextId, string>,
  include: readonly DriftInclusion[],
): Promise<Section> {
  const params = { contexts: [...names.keys()], include, includeSame: false }
  const matrix = await read('drift.matrix', params, ({ isLoading }) => !isLoading)
  const rows = toDriftTable(matrix, [...names.values()])
  const notes = [`${getFinalHeadline(matrix, names)}.`]
  return { count: matrix.items.length, rows, gaps: listIncomplete(matrix, names), notes }
}

function formatCount({ count, gaps }: Section): string {
  if (gaps.length === 0) return String(count)
  return count === 0 ? 'Unknown' : `${count} (incomplete)`
}

function toBlocks(level: 'h2' | 'h3', title: string, { rows, gaps, notes, total }: Section): Block[] {
  const shown = rows.slice(0, maxRows + 1).map(row => row.map(cell => truncate(cell, maxCellLength)))
  const [listed, all] = [shown.length - 1, total ?? rows.length - 1]
  const text = [...(all > listed ? [`Only ${listed} of ${all} rows are listed.`] : []), ...notes].join(' ')
  const blocks: Block[] = [{ type: level, text: title }]
  if (text !== '') blocks.push({ type: 'p', text })
  if (gaps.length > 0)
    blocks.push({ type: 'list', items: [...new Set(gaps)].map(gap => `Incomplete: ${gap}`) })
  return listed > 0 ? [...blocks, { type: 'table', rows: shown }] : blocks
}
