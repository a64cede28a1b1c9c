import { type Command, Option } from 'commander'
import { waitForSettled } from '#main/cluster/live/index.ts'
import { formatDrift, getFinalHeadline, listIncomplete } from '#shared/drift/export.ts'
import { type DriftRow, describeApplication, foldItems } from '#shared/drift/rows.ts'
import { describeCell, hasDifference, isDrift, notComparedNote, summarizeDrift } from '#shared/drift/table.ts'
import {
  type DriftInclusion,
  type DriftItem,
  type DriftMatrix,
  driftInclusions,
} from '#shared/drift/types.ts'
import type { LinkedObject } from '#shared/kinds/index.ts'
import { apiVersionOf, namespacedName } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { ExitError } from './exit.ts'
import { outputOption } from './flags.ts'
import { printIncomplete } from './incomplete.ts'
import { addMultiSourceCommand, type OpenedSources, type SourcesOptions, withSources } from './sources.ts'
import { oneLine } from './terminal.ts'

interface DriftOptions extends SourcesOptions {
  readonly namespace?: string
  readonly include?: readonly DriftInclusion[]
  readonly output: 'text' | 'json' | 'csv' | 'markdown'
}

const timeoutMs = 120_000

export function includeOption(): Option {
  return new Option('--include <categories...>', 'also compare these between clusters').choices(
    driftInclusions,
  )
}

export function addDrift(program: Command): void {
  addMultiSourceCommand(program, 'drift')
    .description('compare policies, webhooks, Pod Security, CRDs, Helm releases and cluster RBAC')
    .option('-n, --namespace <namespace>', 'skip objects in other namespaces (default: all)')
    .addOption(includeOption())
    .addOption(outputOption('text', 'json', 'csv', 'markdown'))
    .addHelpText(
      'after',
      '\nExit codes: 0 no drift, 1 drift, 2 usage or input error, 3 no drift found but incomplete.',
    )
    .action((options: DriftOptions) => withSources(options, sources => printDrift(sources, options), 2))
}

async function printDrift(
  { engine, entries, signal }: OpenedSources,
  { namespace, output, include }: DriftOptions,
): Promise<void> {
  const params = { contexts: entries.map(({ id }) => id), includeSame: false, namespace, include }
  const matrix = await waitForSettled(
    notify => engine.handlers['drift.matrix'](params, notify),
    ({ isLoading }) => !isLoading,
    signal,
    timeoutMs,
  )
  // Contexts in different files, and snapshots in different folders, can have the same name.
  const isUnique = (name: string): boolean => entries.filter(entry => entry.name === name).length === 1
  const names = new Map(entries.map(({ id, name }) => [id, isUnique(name) ? name : `${name} (${id})`]))
  const [reference = '', ...others] = names.values()
  const { tone } = summarizeDrift(matrix)
  const headline = getFinalHeadline(matrix, names)
  const incomplete = listIncomplete(matrix, names)
  if (output === 'json') {
    const items = matrix.items.map(item => itemToJson(item, reference, others))
    console.log(JSON.stringify({ version: 1, summary: headline, reference, items, incomplete }, null, 2))
  } else if (output === 'text')
    console.log(
      [
        `${headline} (reference: ${reference})`,
        ...formatItems(matrix, reference, others),
        ...(include?.includes('applications') ? ['', notComparedNote] : []),
      ]
        .map(oneLine)
        .join('\n'),
    )
  else process.stdout.write(formatDrift(matrix, names, output, Date.now()))
  printIncomplete(incomplete)
  if (tone !== 'good') throw new ExitError(matrix.items.some(({ cells }) => cells.some(isDrift)) ? 1 : 3)
}

/** Rows that are only unknown are left to the `incomplete` lines, because a cluster that is down has hundreds. */
function formatItems({ items }: DriftMatrix, reference: string, names: readonly string[]): readonly string[] {
  const formatItem = ({ object, cells }: DriftItem): readonly string[] => [
    `${object.kind} ${namespacedName(object)}`,
    ...cells.flatMap((cell, index) =>
      cell.state === 'same' ? [] : `  ${names[index]}: ${describeCell(cell)}`,
    ),
  ]
  const formatApplication = (row: DriftRow): readonly string[] => [
    `Application ${namespacedName(row.object)}`,
    ...[reference, ...names].map((name, column) => `  ${name}: ${describeApplication(row, column)}`),
    ...(row.members ?? [])
      .filter(({ cells }) => hasDifference(cells))
      .flatMap(formatItem)
      .map(line => `    ${line}`),
  ]
  const known = items.filter(({ cells, versions }) => versions || hasDifference(cells))
  const lines = foldItems(known).flatMap(row => [
    '',
    ...(row.members ? formatApplication(row) : formatItem(row)),
  ])
  const unknownCount = items.length - known.length
  return unknownCount === 0
    ? lines
    : [...lines, '', `Unknown: ${pluralize(unknownCount, 'object')}. List them with -o csv.`]
}

function itemToJson(
  { category, object, cells, application, versions }: DriftItem,
  referenceName: string,
  names: readonly string[],
): object {
  const toReference = (link: LinkedObject | null): object | null =>
    link && {
      apiVersion: link.ref ? apiVersionOf(link.ref.resource) : '',
      kind: link.kind,
      namespace: link.namespace,
      name: link.name,
    }
  return {
    category,
    object: toReference(object),
    application,
    versions:
      versions && Object.fromEntries([referenceName, ...names].map((name, index) => [name, versions[index]])),
    states: Object.fromEntries(cells.map(({ state }, index) => [names[index], state])),
    differences: cells.flatMap(({ differences, isExpected }, index) =>
      differences.map(({ summary, object, reference }) => ({
        context: names[index],
        summary,
        object: toReference(object),
        reference: toReference(reference),
        isExpected,
      })),
    ),
  }
}
