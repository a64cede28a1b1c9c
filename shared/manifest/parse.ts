import { formatPath, type KubeObject } from '#shared/kube/index.ts'
import { checkObject, checkTree } from './checks.ts'
import { fillEmptyLabels } from './emptyLabels.ts'
import { LimitError, LimitTracker } from './limits.ts'
import { type LineGap, LineIndex } from './lines.ts'
import { asKubeObject, listItems } from './lists.ts'
import { type ManifestProblem, ProblemList } from './problems.ts'
import type { Anchors } from './syntax/nodes.ts'
import { parseStream } from './syntax/stream.ts'
import { nearestNode, type TreeDocument, type TreeNode } from './tree.ts'
import { ValueReader } from './values.ts'

export interface ManifestDocument {
  readonly index: number
  /** UTF-16 offsets, including the document's `---` line. */
  readonly from: number
  readonly to: number
  /** The value, if it has an apiVersion and a kind. Lists are not expanded: see `expandLists`. */
  readonly object: KubeObject | null
  /** Undefined if the document cannot be read. */
  readonly value: unknown
  /** The document is blank or null. */
  readonly isEmpty: boolean
}

export interface ParsedManifest {
  readonly documents: readonly ManifestDocument[]
  readonly problems: readonly ManifestProblem[]
  /** Keys and values read, for applying the size limit across files. */
  readonly nodeCount: number
}

/** A text with its syntax trees. */
export interface ParsedText {
  readonly text: string
  readonly lines: LineIndex
  readonly trees: readonly TreeDocument[]
  readonly manifest: ParsedManifest
}

/** Caches the last two texts, because an edit parses both the old and the new text. */
let cache: readonly ParsedText[] = []
/** A larger text is evicted before the next one is parsed, so two large trees never coexist. */
const maxRetainedNodes = 200_000

export function parseTextCached(text: string): ParsedText {
  const cached = cache.find(parsed => parsed.text === text)
  if (cached !== undefined) return cached
  cache = cache.slice(0, 1).filter(({ manifest }) => manifest.nodeCount <= maxRetainedNodes)
  const parsed = parseText(text, 'objects')
  cache = [parsed, ...cache]
  return parsed
}

/** The documents of a text as kubectl reads them, with errors, warnings and notes. Never throws for bad input. */
export function parseManifest(text: string): ParsedManifest {
  return parseTextCached(text).manifest
}

/**
 * Like `parseManifest`, but any value is allowed, and a null label stays null so that a patch can remove it.
 * @param budget shared to apply the size limits to several texts together
 */
export function parsePatch(text: string, budget?: LimitTracker): ParsedManifest {
  return parseText(text, 'values', undefined, budget).manifest
}

/** Describes a text that was extracted from a larger file. */
export interface FragmentOptions {
  readonly firstLine: number
  readonly gap?: LineGap | undefined
  /** Shared between the items of one List. */
  readonly anchors: Anchors
}

/** Uncached. With `objects`, also checks that every document is a Kubernetes object. */
export function parseText(
  text: string,
  mode: 'objects' | 'values',
  fragment?: FragmentOptions,
  budget: LimitTracker = new LimitTracker(),
): ParsedText {
  const lines = new LineIndex(text, fragment?.firstLine, fragment?.gap)
  const problems = new ProblemList(lines)
  const readValue = (root: TreeNode | null): unknown => {
    if (root === null) return null
    const value = new ValueReader(budget).read(root, problems)
    const isValid = checkTree(root, text, lines, problems)
    if (mode === 'values' || value === null || value === undefined) return value
    if (isValid) checkObjects(root, value, problems)
    return fillEmptyLabels(value)
  }
  const trees: TreeDocument[] = []
  const documents: ManifestDocument[] = []
  try {
    for (const tree of parseStream(text, lines, problems, fragment?.anchors)) {
      const { index, from, to, root, hasParseError } = tree
      const value = hasParseError ? undefined : readValue(root)
      trees.push(tree)
      documents.push({ index, from, to, object: asKubeObject(value), value, isEmpty: value === null })
    }
  } catch (error) {
    if (!(error instanceof LimitError)) throw error
    const wholeText = { index: 0, from: 0, to: text.length }
    problems.add('error', error.message, { from: 0, to: 0 })
    trees.splice(0, trees.length, { ...wholeText, root: null, hasParseError: true })
    documents.splice(0, documents.length, { ...wholeText, object: null, value: undefined, isEmpty: false })
  }
  return {
    text,
    lines,
    trees,
    manifest: { documents, problems: problems.getAll(), nodeCount: budget.nodeCount },
  }
}

export const notAnObjectMessage =
  'Expected a Kubernetes object with apiVersion and kind, but found a list or a scalar.'

function checkObjects(root: TreeNode, value: unknown, problems: ProblemList): void {
  if (root.type === 'map') checkObject(root, problems)
  else problems.add('error', notAnObjectMessage, { from: root.from, to: root.from + 1 })
  for (const { path, value: item } of listItems(value)) {
    if (path.length === 0 || asKubeObject(item) !== null) continue
    const { from } = nearestNode(root, path)
    const message = `${formatPath(path)} is not a Kubernetes object. Add apiVersion and kind.`
    problems.add('error', message, { from, to: from + 1 })
  }
}
