import type { Command } from 'commander'
import type { ApiClient } from '#main/cluster/api/index.ts'
import type { MapGroup, MapNode, ResourceMap } from '#shared/ipc/index.ts'
import { healthLabel } from '#shared/kinds/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { ExitError, UsageError } from './exit.ts'
import { addSourceCommand, outputOption } from './flags.ts'
import { printIncomplete } from './incomplete.ts'
import { findKind, requireKind } from './kinds.ts'
import { defaultNamespace } from './namespace.ts'
import { objectReference } from './objectReference.ts'
import { readStream } from './readStream.ts'
import { type OpenedSource, type SourceOptions, withSource } from './session.ts'
import { parseSelections } from './target.ts'
import { oneLine } from './terminal.ts'

interface TreeOptions extends SourceOptions {
  readonly namespace?: string
  readonly output: 'text' | 'json'
}

export function addTree(program: Command): void {
  addSourceCommand(program, 'tree')
    .description('show an object with its owners, children and references')
    .argument('<object...>', 'KIND/NAME or KIND NAME')
    .option('-n, --namespace <namespace>', "namespace of the object (default: the context's namespace)")
    .addOption(outputOption('text', 'json'))
    .action(async (args: readonly string[], options: TreeOptions) => {
      const [selection, ...others] = parseSelections(args, 'tree')
      const [name, ...otherNames] = selection?.names ?? []
      if (selection === undefined || name === undefined || others.length + otherNames.length > 0)
        throw new UsageError('Specify one object, as KIND/NAME or KIND NAME.')
      const exitCode = await withSource(options, source => printTree(source, selection.type, name, options))
      if (exitCode !== 0) throw new ExitError(exitCode)
    })
}

/** Returns the exit code: 0 for success, 1 if the object does not exist, 3 if loading failed. */
async function printTree(
  source: OpenedSource,
  kindName: string,
  name: string,
  options: TreeOptions,
): Promise<0 | 1 | 3> {
  const { api } = source
  const { group, version, resource, kind, namespaced } = requireKind(source, kindName, findKind)
  const namespace = namespaced ? defaultNamespace(source, options.namespace ?? '') : ''
  const ref = { resource: { group, version, resource }, namespace, name }
  const scope = { type: 'object', ref, isFlat: true } as const
  const mapOptions = {
    groupBy: 'application' as const,
    expanded: [],
    collapsed: [],
    find: '',
    problemsOnly: false,
    group: '',
  }
  const map = await readStream(source, 'graph.map', { scope, options: mapOptions })
  const [tree] = map.groups
  const focusNode = tree?.nodes.find(node => node.isFocused)
  const gaps = collectGaps(map)
  if (tree !== undefined && focusNode?.type === 'object')
    console.log(
      options.output === 'json'
        ? formatTreeJson(tree, api, map.notices, gaps)
        : formatTreeText(tree, focusNode),
    )
  else if (focusNode?.type === 'missing')
    console.error(oneLine(`error: ${kind} ${name} not found${namespace && ` in namespace ${namespace}`}.`))
  else console.error(oneLine(`error: Could not read ${kind} ${name}.`))
  for (const notice of map.notices) console.error(`warning: ${oneLine(notice)}`)
  printIncomplete(gaps)
  return focusNode?.type === 'missing' ? 1 : focusNode?.type === 'object' && map.complete ? 0 : 3
}

function collectGaps({ unreadable, complete, groups }: ResourceMap): readonly string[] {
  const omitted = groups[0]?.omitted ?? 0
  return [
    ...new Set(unreadable.map(({ error }) => error.message)),
    ...(complete ? [] : ['Timed out before all related objects were loaded.']),
    ...(omitted === 0 ? [] : [`The tree is too large. It omits ${pluralize(omitted, 'object')}.`]),
  ]
}

function formatTreeJson(
  { nodes, edges }: MapGroup,
  api: ApiClient,
  warnings: readonly string[],
  incomplete: readonly string[],
): string {
  const items = nodes.map(node => ({
    id: node.id,
    object: objectReference(api, node.object ?? { kind: node.kind, namespace: '', name: '', ref: null }),
    health: node.health.state ?? 'none',
    reason: healthLabel(node.health),
    sync: node.sync,
    worstBelow: node.descendantHealth ?? 'none', // The released JSON name for the worst descendant health.
    exists: node.type === 'unknown' ? null : node.type === 'object',
    cause: node.cause && { code: node.cause.code, title: node.cause.title, detail: node.cause.detail },
  }))
  return JSON.stringify({ version: 1, nodes: items, edges, warnings, incomplete }, null, 2)
}

/** Formats the root cause, then the tree. Each object is expanded only at its first occurrence. */
function formatTreeText({ nodes, edges }: MapGroup, focusNode: MapNode): string {
  const byId = new Map(nodes.map(node => [node.id, node]))
  const outgoing = Map.groupBy(edges, edge => edge.from)
  const childIds = new Set(edges.map(edge => edge.to))
  const { cause } = focusNode
  const lines = cause === null ? [] : [cause.title, ...cause.detail.split('\n').filter(Boolean), '']
  const printed = new Set<string>()
  const print = (node: MapNode, prefix: string, indent: string): void => {
    const isRepeated = printed.has(node.id)
    printed.add(node.id)
    lines.push(`${prefix}${formatNode(node, focusNode)}${isRepeated ? '  (see above)' : formatStatus(node)}`)
    const childEdges = isRepeated ? [] : (outgoing.get(node.id) ?? [])
    for (const [index, { to, label }] of childEdges.entries()) {
      const child = byId.get(to)
      const isLast = index === childEdges.length - 1
      const branch = `${isLast ? '└─' : '├─'} ${label === 'owns' ? '' : `${label} `}`
      if (child !== undefined) print(child, indent + branch, indent + (isLast ? '   ' : '│  '))
    }
  }
  let root = focusNode
  for (const seen = new Set<MapNode>(); !seen.has(root); ) {
    seen.add(root)
    root = byId.get(edges.find(({ to, label }) => to === root.id && label === 'owns')?.from ?? '') ?? root
  }
  for (const node of [root, ...nodes.filter(({ id }) => !childIds.has(id)), ...nodes])
    if (!printed.has(node.id)) print(node, '', '')
  return lines.map(oneLine).join('\n')
}

function formatNode({ kind, title, object }: MapNode, focusNode: MapNode): string {
  const namespace = object?.namespace ?? ''
  return `${kind}/${title}${namespace === '' || namespace === focusNode.object?.namespace ? '' : ` -n ${namespace}`}`
}

function formatStatus({ health, sync }: MapNode): string {
  const label = healthLabel(health)
  const status = health.state === null ? label : `${health.state}${label && ` (${label})`}`
  return [status, sync !== label && sync].map(text => (text ? `  ${text}` : '')).join('')
}
