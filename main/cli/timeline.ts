import type { Command } from 'commander'
import { waitForSettled } from '#main/cluster/live/index.ts'
import { type ClusterTimeline, timelineLimits } from '#shared/ipc/index.ts'
import { parseAge } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { alignColumns } from './columns.ts'
import { ExitError, UsageError } from './exit.ts'
import { addSourceCommand, outputOption } from './flags.ts'
import { printIncomplete } from './incomplete.ts'
import { objectReference } from './objectReference.ts'
import { type OpenedSource, type SourceOptions, withSource } from './session.ts'

interface TimelineOptions extends SourceOptions {
  readonly since: string
  readonly namespace?: string
  readonly output: 'text' | 'json'
}

/** The first run downloads every CRD and RBAC object. */
const timeoutMs = 300_000

export function addTimeline(program: Command): void {
  addSourceCommand(program, 'timeline')
    .description('list what changed, when, and by which field manager')
    .option('--since <duration>', 'how far to look back, such as 30m, 6h or 7d', '1h')
    .option('-n, --namespace <namespace>', 'only changes in this namespace (default: all)')
    .addOption(outputOption('text', 'json'))
    .action(async (options: TimelineOptions) => {
      const durationMs = parseAge(options.since)
      if (!durationMs) throw new UsageError('--since must be a duration such as 30m, 6h or 7d.')
      await withSource(options, async ({ engine, entry, api, signal }) => {
        const params = { context: entry.id, durationMs, namespace: options.namespace ?? '' }
        const open = (notify: () => void) => engine.handlers['timeline.changes'](params, notify)
        const result = await waitForSettled(open, ({ isLoading }) => !isLoading, signal, timeoutMs)
        const incomplete = [...result.incomplete, ...(result.isLoading ? ['Timed out while reading.'] : [])]
        const timeline = {
          ...result,
          incomplete,
          changes: result.changes.filter(({ time }) => time >= result.from),
        }
        console.log(options.output === 'json' ? formatJson(api, timeline) : formatText(timeline))
        printIncomplete(incomplete)
        if (incomplete.length > 0) throw new ExitError(3)
      })
    })
}

const formatTime = (time: number): string => new Date(time).toISOString().replace(/\.\d+Z$/, 'Z')

function formatJson(api: OpenedSource['api'], timeline: ClusterTimeline): string {
  const changes = timeline.changes.map(change => ({
    time: formatTime(change.time),
    earliest: change.earliest ? formatTime(change.earliest) : null,
    type: change.type,
    source: change.source,
    object: objectReference(api, change.object),
    manager: change.manager || null,
    summary: change.summary,
    related: (change.related ?? []).map(item => objectReference(api, item)),
  }))
  const gaps = timeline.gaps.map(({ from, to }) => ({ from: formatTime(from), to: formatTime(to) }))
  return JSON.stringify({ version: 1, changes, gaps, incomplete: timeline.incomplete }, null, 2)
}

function formatText({ from, changes, gaps, incomplete }: ClusterTimeline): string {
  const rows = changes.map(({ time, earliest, object: { kind, namespace, name }, manager, summary }) => {
    const when = `${earliest ? 'before ' : ''}${formatTime(time)}`
    return [when, namespace, `${kind}/${name}`, manager || '<unknown>', summary]
  })
  const count = rows.length === 0 ? 'No changes found' : pluralize(rows.length, 'change')
  return [
    `${count} since ${formatTime(from)}${incomplete.length > 0 ? ' (incomplete)' : ''}`,
    ...(rows.length === 0
      ? []
      : alignColumns(['TIME', 'NAMESPACE', 'OBJECT', 'FIELD MANAGER', 'CHANGE'], rows)),
    timelineLimits,
    ...gaps.map(gap => `Not watching from ${formatTime(gap.from)} to ${formatTime(gap.to)}`),
  ].join('\n')
}
