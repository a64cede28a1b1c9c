import type { Command } from 'commander'
import { getSnapshotGap } from '#main/cluster/session/index.ts'
import { getBuiltInResources } from '#main/offline/simulator/catalog/builtIn.ts'
import { mapConcurrent } from '#shared/async/index.ts'
import { isAppError, isNotInSnapshot } from '#shared/errors/index.ts'
import { canHaveHealth, healthOf } from '#shared/kinds/index.ts'
import { apiVersionOf, type KubeObject, type ResourceInfo, textAt } from '#shared/kube/index.ts'
import { maskMessages } from '#shared/secrets/index.ts'
import { ExitError, UsageError } from './exit.ts'
import { addSourceCommand, appendCommaSeparated, outputOption } from './flags.ts'
import {
  formatHealthJson,
  formatHealthText,
  formatScopeNotes,
  formatSkipped,
  type HealthItem,
  type HealthReport,
} from './healthReport.ts'
import { hasInput, type InputOptions, inputError, readInputObjects, withInputOptions } from './input.ts'
import { findKinds, requireKind } from './kinds.ts'
import { defaultNamespace } from './namespace.ts'
import { validateObjectType } from './objectType.ts'
import { readPages } from './rows.ts'
import { type OpenedSource, type SourceOptions, withSource } from './session.ts'
import { expandTargets, type GetTarget, parseSelections, type ResourceSelection } from './target.ts'

interface HealthOptions extends SourceOptions, InputOptions {
  readonly namespace?: readonly string[]
  readonly allNamespaces?: boolean
  readonly selector?: string
  readonly output: 'text' | 'json'
}

const maxParallelReads = 8

export function addHealth(program: Command): void {
  withInputOptions(addSourceCommand(program, 'health'))
    .description('show the health of objects, unhealthy ones first')
    .argument(
      '[kind]',
      'resource type, several types (deploy,sts) or TYPE/NAME (default: all kinds with a status)',
    )
    .argument('[name...]', 'object names')
    .option('-n, --namespace <namespace>', 'namespaces (comma-separated or repeated)', appendCommaSeparated)
    .option('-A, --all-namespaces', 'check all namespaces and cluster-scoped kinds')
    .option('-l, --selector <selector>', 'label selector')
    .addOption(outputOption('text', 'json'))
    .action((kind: string | undefined, names: readonly string[], options: HealthOptions) =>
      printHealth(kind === undefined ? [] : parseSelections([kind, ...names], 'health'), options),
    )
}

/**
 * @throws ExitError with code 1 if an object is degraded or not found, otherwise 3 if any health is unknown
 * or a read failed
 */
async function printHealth(selections: readonly ResourceSelection[], options: HealthOptions): Promise<void> {
  if (options.selector && selections.some(({ names }) => names.length > 0))
    throw new UsageError('Specify either names or a selector, not both.')
  const usesFiles = hasInput(options)
  const report = usesFiles
    ? await checkFiles(selections, options)
    : await withSource(options, source => checkCluster(source, selections, options))
  const showAll = usesFiles || selections.length > 0
  console.log(options.output === 'json' ? formatHealthJson(report) : formatHealthText(report, showAll))
  const scopeNotes = options.output === 'json' ? [] : formatScopeNotes(report)
  for (const line of [...formatSkipped(report), ...scopeNotes]) console.error(line)
  const states = new Set(report.items.map(({ health }) => health.state))
  if (states.has('degraded') || report.skipped.some(({ isMissing }) => isMissing)) throw new ExitError(1)
  if (states.has('unknown') || report.skipped.length > 0) throw new ExitError(3)
}

function toHealthItem(object: KubeObject): HealthItem {
  const { apiVersion, kind } = object
  const namespace = textAt(object, 'metadata', 'namespace')
  const name = textAt(object, 'metadata', 'name') || textAt(object, 'metadata', 'generateName')
  return { object: { apiVersion, kind, namespace, name }, health: healthOf(maskMessages(object)) }
}

async function checkFiles(
  selections: readonly ResourceSelection[],
  options: HealthOptions,
): Promise<HealthReport> {
  if (selections.length > 0 || options.snapshot.length > 0 || options.selector)
    throw new UsageError('-f and -k cannot be combined with a resource type, -l or --snapshot.')
  const builtInResources = getBuiltInResources()
  const items = (await readInputObjects(options)).map(input => {
    const { object } = input
    const error = validateObjectType(textAt(object, 'apiVersion'), textAt(object, 'kind'), builtInResources)
    if (error !== null) throw inputError(input, error.message, error.field)
    return toHealthItem(object as KubeObject)
  })
  return { items, skipped: [] }
}

async function checkCluster(
  source: OpenedSource,
  selections: readonly ResourceSelection[],
  options: HealthOptions,
): Promise<HealthReport> {
  const targets =
    selections.length === 0
      ? getKindsWithHealth(source, options).flatMap(resource => resolveTargets(source, resource, [], options))
      : selections.flatMap(({ type, names }) =>
          requireKind(source, type, findKinds).flatMap(resource =>
            resolveTargets(source, resource, names, options),
          ),
        )
  const reports = await mapConcurrent(targets, maxParallelReads, target => checkTarget(target, source.signal))
  const includesAllKinds = selections.length === 0 || selections.some(({ type }) => type === 'all')
  const skippedGroups = (includesAllKinds ? source.api.discovery.get().failures : []).map(
    ({ groupVersion, error }) => ({ resource: groupVersion, namespace: '', error, isMissing: false }),
  )
  const skippedTargets = reports.flatMap(({ skipped }) => skipped)
  const { session } = source.api
  const gaps = targets.map(({ resource, name }) =>
    name === undefined ? getSnapshotGap(session, resource) : undefined,
  )
  for (const error of new Set([session.state.get().snapshotError, ...gaps]))
    if (error) skippedTargets.push({ resource: 'some objects', namespace: '', error, isMissing: false })
  return {
    items: reports.flatMap(({ items }) => items),
    skipped: [...skippedTargets, ...skippedGroups],
    target: source.engine.getCommandTarget(source.entry.id),
    namespaces: [...new Set(targets.map(({ namespace }) => namespace))],
  }
}

/**
 * Includes cluster-scoped kinds only with -A. Skips kinds that cannot be watched, such as metrics, because
 * they are not stored objects.
 */
function getKindsWithHealth(
  { api }: OpenedSource,
  { allNamespaces }: HealthOptions,
): readonly ResourceInfo[] {
  const { resources } = api.discovery.get()
  return resources.filter(
    info =>
      info.preferred &&
      (info.namespaced || allNamespaces) &&
      info.verbs.includes('list') &&
      info.verbs.includes('watch') &&
      canHaveHealth(info),
  )
}

function resolveTargets(
  source: OpenedSource,
  resource: ResourceInfo,
  names: readonly string[],
  { namespace: namespaceFlags = [], allNamespaces, selector = '' }: HealthOptions,
): readonly GetTarget[] {
  const namespaces = namespaceFlags.length > 0 ? [...new Set(namespaceFlags)] : [defaultNamespace(source, '')]
  const scope = { namespaces, allNamespaces, names, labelSelector: selector, fieldSelector: '' }
  return expandTargets({ ...scope, entry: source.entry, api: source.api, resource }, 'check')
}

/** Keeps only each object's health. Kinds without a health status, such as Secrets, are read as metadata. */
async function checkTarget(target: GetTarget, signal: AbortSignal): Promise<HealthReport> {
  const { api, resource, namespace, name } = target
  const typeMeta = { apiVersion: apiVersionOf(resource), kind: resource.kind }
  const items: HealthItem[] = []
  try {
    const format = canHaveHealth(resource) ? 'objects' : 'table'
    for await (const page of readPages(target, { format, showWarnings: false }, signal))
      for (const row of page) {
        const metadata = { namespace: row.namespace, name: row.name }
        items.push(toHealthItem({ metadata, ...row.object, ...typeMeta }))
      }
    return { items, skipped: [] }
  } catch (error) {
    if (!isAppError(error) || signal.aborted) throw error
    const { body } = error
    if (body.status === 404 && api.session.state.get().snapshotError) return { items, skipped: [] }
    const label = resource.group === '' ? resource.resource : `${resource.resource}.${resource.group}`
    const isMissing = name !== undefined && (body.status === 404 || isNotInSnapshot(body))
    const skipped = [{ resource: label, namespace, error: body, isMissing }]
    if (body.status !== 403 || namespace !== '' || !resource.namespaced) return { items, skipped }
    // If listing across the cluster is forbidden, fall back to the namespaces that the user can read.
    const namespaceReports: HealthReport[] = []
    for (const namespace of await api.allowedNamespaces('list', resource, api.session.knownNamespaces()))
      namespaceReports.push(await checkTarget({ ...target, namespace }, signal))
    return { items: namespaceReports.flatMap(report => report.items), skipped }
  }
}
