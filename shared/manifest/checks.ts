import type { LineIndex } from './lines.ts'
import type { ProblemList } from './problems.ts'
import { invalidOctal, yaml11Boolean, yaml11Octal } from './scalars.ts'
import { syntaxMessages } from './syntax/errors.ts'
import {
  findEntry,
  getMergeSources,
  type MapEntry,
  type MapNode,
  type ScalarNode,
  type TreeNode,
} from './tree.ts'

interface CheckContext {
  readonly problems: ProblemList
  readonly lines: LineIndex
  readonly text: string
  isTemplate: boolean
}

/**
 * Checks that apply to any document: duplicate keys, and scalars that YAML versions read differently.
 * Returns false for an unrendered template, where further checks would only mislead.
 */
export function checkTree(root: TreeNode, text: string, lines: LineIndex, problems: ProblemList): boolean {
  const context = { problems, lines, text, isTemplate: false }
  checkNode(root, context)
  const separatorIndex = text.slice(root.from, root.to).search(/[\u0085\u2028\u2029]/)
  if (separatorIndex >= 0)
    problems.add(
      'warning',
      'Kubernetes reads this Unicode line separator as a line break in YAML. Escape it inside double quotes.',
      { from: root.from + separatorIndex, to: root.from + separatorIndex + 1 },
    )
  return !context.isTemplate
}

function checkNode(node: TreeNode | null, context: CheckContext): void {
  if (node === null || node.type === 'alias') return
  if (node.type === 'scalar') checkScalar(node, context)
  else if (node.type === 'map') checkMap(node, context)
  else for (const { value } of node.items) checkNode(value, context)
}

function checkMap(node: MapNode, context: CheckContext): void {
  if (node.isFlow && context.text.startsWith('{{', node.contentFrom)) {
    context.isTemplate = true
    context.problems.add('error', syntaxMessages.template, node)
    return
  }
  const seen = new Map<string, MapEntry>()
  for (const entry of node.entries) {
    if (entry.isMerge) checkMerge(entry, context)
    else checkKey(entry, seen, context)
    checkNode(entry.value, context)
  }
}

function checkKey(entry: MapEntry, seen: Map<string, MapEntry>, { problems, lines }: CheckContext): void {
  const { key, name } = entry
  if (name === null) {
    problems.add('error', 'A key must be a string, not a mapping, a list or null.', key)
    return
  }
  const first = seen.get(name)
  if (first === undefined) seen.set(name, entry)
  else
    problems.add(
      'error',
      `Duplicate key "${name}" on lines ${lines.at(first.from).line} and ${lines.at(entry.from).line}. Remove one of the keys. If they belong to different objects, separate the objects with ---.`,
      key,
    )
  if (key.type !== 'scalar' || key.style !== 'plain' || key.tag !== null) return
  if (name.startsWith('\u00a0')) problems.add('error', syntaxMessages.noBreakSpace, key)
  if (name.startsWith('\ufeff')) problems.add('error', syntaxMessages.byteOrderMark, key)
  if (typeof key.value === 'boolean' && yaml11Boolean.test(key.text))
    problems.add(
      'warning',
      `Kubernetes reads the key ${key.text} as "${name}" (YAML 1.1). Quote the key.`,
      key,
      createQuoteFix(key),
    )
}

function checkMerge(entry: MapEntry, { problems }: CheckContext): void {
  for (const source of getMergeSources(entry)) {
    const target = source?.type === 'alias' ? source.target : source
    if (target?.type !== 'map')
      problems.add(
        'error',
        'Only a mapping or a list of mappings can be merged with <<.',
        source ?? entry.key,
      )
  }
}

function checkScalar(node: ScalarNode, { problems }: CheckContext): void {
  const { text, value } = node
  if (typeof value === 'string') return
  if (typeof value === 'number' && !Number.isFinite(value))
    problems.add('error', `${text} is not a valid JSON number. Quote it to make it a string.`, node)
  if (node.tag !== null) return
  if (yaml11Boolean.test(text))
    problems.add(
      'note',
      `Kubernetes reads ${text} as ${value} (YAML 1.1). Write ${value} for a boolean, or "${text}" for a string.`,
      node,
      createQuoteFix(node),
    )
  else if (invalidOctal.test(text))
    problems.add(
      'warning',
      `${text} is not a valid octal number, so Kubernetes reads it as ${value}. Write ${value}, or quote it.`,
      node,
      createQuoteFix(node),
    )
  else if (yaml11Octal.test(text))
    problems.add(
      'note',
      `Kubernetes reads ${text} as ${value} (octal in YAML 1.1). YAML 1.2 tools read it as ${Number(text.replaceAll('_', ''))}.`,
      node,
    )
}

function createQuoteFix(node: ScalarNode) {
  return {
    title: 'Add quotes',
    edits: [{ from: node.contentFrom, to: node.to, insert: `"${node.text}"` }],
  }
}

/** Validates an object's apiVersion, kind, name, namespace, labels and annotations. */
export function checkObject(root: MapNode, problems: ProblemList): void {
  const startRange = { from: root.from, to: root.from + 1 }
  for (const name of ['apiVersion', 'kind'] as const) {
    const entry = findEntry(root, name)
    const value = entry?.value ?? null
    if (entry === null) problems.add('error', `The field ${name} is missing.`, startRange)
    else if (
      value?.type !== 'alias' &&
      (value?.type !== 'scalar' || typeof value.value !== 'string' || value.value === '')
    )
      problems.add('error', `The field ${name} must be a string.`, value ?? entry.key)
  }
  const metadata = findEntry(root, 'metadata')?.value
  for (const name of ['name', 'namespace']) {
    const value = metadata?.type === 'map' ? findEntry(metadata, name)?.value : null
    if (value?.type === 'scalar' && value.value !== null && typeof value.value !== 'string')
      problems.add(
        'error',
        `metadata.${name} must be a string. Quote the value: "${value.text}".`,
        value,
        createQuoteFix(value),
      )
  }
  const apiVersion = findEntry(root, 'apiVersion')?.value
  const isBuiltIn =
    apiVersion?.type === 'scalar' && /^(?:[a-z0-9]+\/)?v\d[a-z0-9]*$|\.k8s\.io\//.test(apiVersion.text)
  checkMetadata(root, isBuiltIn ? 'error' : 'warning', problems, true)
}

/** Recursively checks metadata, including that of embedded templates. */
function checkMetadata(
  node: MapNode,
  severity: 'error' | 'warning',
  problems: ProblemList,
  isRoot: boolean,
): void {
  for (const { name, value } of node.entries) {
    if (value === null) continue
    if (name === 'metadata' && value.type === 'map')
      for (const field of ['labels', 'annotations'] as const)
        checkStringMap(findEntry(value, field)?.value ?? null, field, isRoot ? 'error' : severity, problems)
    else if (value.type === 'map') checkMetadata(value, severity, problems, false)
    else if (value.type === 'list')
      for (const item of value.items)
        if (item.value?.type === 'map') checkMetadata(item.value, severity, problems, false)
  }
}

function checkStringMap(
  node: TreeNode | null,
  field: 'labels' | 'annotations',
  severity: 'error' | 'warning',
  problems: ProblemList,
): void {
  if (node?.type !== 'map') return
  const noun = field === 'labels' ? 'label' : 'annotation'
  for (const { key, name, value, isMerge } of node.entries) {
    if (isMerge || name === null) continue
    if (name === '') problems.add('error', `The ${noun} key must not be empty.`, key)
    const resolved = value?.type === 'alias' ? value.target : value
    if (resolved === null || (resolved.type === 'scalar' && resolved.value === null))
      problems.add(
        'note',
        `The ${noun} ${name} has no value: the API server stores an empty string.`,
        value ?? key,
      )
    else if (resolved.type !== 'scalar')
      problems.add(
        severity,
        `The ${noun} ${name} must be a string, not a ${resolved.type === 'map' ? 'mapping' : 'list'}.`,
        value ?? key,
      )
    else if (typeof resolved.value !== 'string')
      problems.add(
        severity,
        `The ${noun} ${name} must be a string, but ${resolved.text} is read as a ${typeof resolved.value === 'boolean' ? 'boolean' : 'number'}. Quote the value: "${resolved.text}".`,
        value ?? key,
        value?.type === 'scalar' ? createQuoteFix(value) : undefined,
      )
  }
}
