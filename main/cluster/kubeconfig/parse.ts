import { LineCounter, parseDocument, YAMLMap, type Document as YamlDocument } from 'yaml'
import type { AppErrorBody } from '#shared/errors/index.ts'
import { at, isMapping, listOf } from '#shared/kube/index.ts'
import { liftBlobs, restoreBlobs } from './blobs.ts'
import { replaceBareCr } from './decode.ts'
import { readRegular } from './regular.ts'
import { scalarText } from './scalars.ts'
import { atOnce, type Steps } from './turns.ts'
import type { NamedEntry, ParsedKubeconfig, Tree } from './types.ts'
import { pasteMistake, yamlWords } from './yamlWords.ts'

/** Allows normal use of anchors while preventing alias bombs. */
const maximumAliases = 100

/**
 * Parses a YAML or JSON kubeconfig. Never throws: errors are returned in `problem`, with line and column.
 * Messages omit the file name, which the UI shows, and never quote the content, which has credentials.
 */
export function parseKubeconfig(text: string): ParsedKubeconfig {
  return atOnce(parsing(text))
}

/** Incremental version of `parseKubeconfig`, for large files. */
export function* parsing(text: string): Steps<ParsedKubeconfig> {
  if (controlCharacter.test(text)) return { ...empty, isKubeconfig: false, problem: noText }
  const outcome = yield* readTree(replaceBareCr(text))
  if ('problem' in outcome) return { ...empty, ...outcome, isKubeconfig: looksLikeKubeconfig(text) }
  const { root } = outcome.tree
  if (root === null || root === '') return { ...empty, isKubeconfig: false }
  if (!isMapping(root)) return { ...empty, isKubeconfig: false, problem: notOne }
  const isKubeconfig = ['contexts', 'clusters', 'users'].some(name => Object.hasOwn(root, name))
  const entries = (list: string, field: string) => namedEntries(outcome.tree, list, field)
  return {
    currentContext: scalarText(root['current-context']),
    contexts: entries('contexts', 'context'),
    clusters: entries('clusters', 'cluster'),
    users: entries('users', 'user'),
    isKubeconfig,
    ...(outcome.warning && { problem: outcome.warning }),
    ...(isKubeconfig || scalarText(root.kind) === 'Config' ? {} : { problem: notOne }),
  }
}

const empty = { currentContext: '', contexts: [], clusters: [], users: [] }

/** Control characters that are invalid in both YAML and JSON. */
const controlCharacter = /[\0-\x08\x0e-\x1f]/

const noText: AppErrorBody = {
  kind: 'badConfig',
  message: 'Not a kubeconfig: the file is binary.',
}
const notOne: AppErrorBody = {
  kind: 'badConfig',
  message: 'Not a kubeconfig: it has no contexts, clusters or users.',
}

function looksLikeKubeconfig(text: string): boolean {
  return /^["']?(contexts|clusters|users|current-context)["']?\s*:/m.test(text)
}

function namedEntries({ root, lineOf }: Tree, list: string, field: string): readonly NamedEntry[] {
  return listOf(at(root, list))
    .filter(isMapping)
    .map(item => ({ name: nameOf(item), fields: item[field], line: lineOf(item) }))
}

/** Uses the name verbatim, because `null` is a valid context name. */
function nameOf(item: Readonly<Record<string, unknown>>): string {
  const name = at(item, 'name')
  return typeof name === 'string' ? name : scalarText(name)
}

type Outcome = { readonly tree: Tree; readonly warning?: AppErrorBody } | { readonly problem: AppErrorBody }

function* readTree(text: string): Steps<Outcome> {
  const { text: short, blobs } = liftBlobs(text)
  yield
  const tree = yield* readRegular(short)
  yield
  if (tree !== null) return { tree: { root: restoreBlobs(tree.root, blobs), lineOf: tree.lineOf } }
  const lineCounter = new LineCounter()
  const document = parseDocument(short, {
    schema: 'failsafe',
    merge: true,
    lineCounter,
    keepSourceTokens: false,
    // As in kubectl, the last duplicate key wins.
    uniqueKeys: false,
    prettyErrors: false,
  })
  const error = document.errors.find(({ code }) => code !== 'MULTIPLE_DOCS')
  if (error !== undefined) {
    const { line, col } = lineCounter.linePos(error.pos[0])
    const isTab = short[error.pos[0]] === '\t'
    return {
      problem: unreadable(
        line,
        col,
        pasteMistake(short.split('\n')[line - 1] ?? '') ?? yamlWords(isTab ? 'TAB_AS_INDENT' : error.code),
      ),
    }
  }
  try {
    const root: unknown = document.toJS({ maxAliasCount: maximumAliases })
    const lines = linesOfItems(document, root, lineCounter)
    restoreBlobs(root, blobs)
    return {
      tree: { root, lineOf: mapping => lines.get(mapping) ?? 0 },
      ...ignoredDocuments(short, document, lineCounter),
    }
  } catch (error) {
    return { problem: unexpandable(error) }
  }
}

/** Like kubectl, only the first YAML document is read. Warns if a later document has content. */
function ignoredDocuments(
  text: string,
  { errors }: YamlDocument,
  lines: LineCounter,
): { readonly warning?: AppErrorBody } {
  const start = errors.find(({ code }) => code === 'MULTIPLE_DOCS')?.pos[0]
  if (
    start === undefined ||
    text
      .slice(start)
      .replace(/^---|^\.\.\.|#.*/gm, '')
      .trim() === ''
  )
    return {}
  const message = `Line ${lines.linePos(start).line}: only the first YAML document is read. Move the other documents to separate files.`
  return { warning: { kind: 'badConfig', message } }
}

function unreadable(line: number, column: number, reason: string): AppErrorBody {
  return { kind: 'badConfig', message: `Line ${line}, column ${column}: ${reason}.` }
}

/** The parser throws a `ReferenceError` for both excessive and unresolved aliases, so check the message. */
function unexpandable(error: unknown): AppErrorBody {
  const isBomb = error instanceof Error && error.message.startsWith('Excessive alias count')
  const reason = isBomb
    ? 'the result would be too large'
    : 'an alias has no anchor before it, or an anchor contains itself'
  return { kind: 'badConfig', message: `Cannot expand the YAML aliases: ${reason}.` }
}

/** Maps each context, cluster and user entry to its line number. */
function linesOfItems(
  document: YamlDocument,
  root: unknown,
  lineCounter: LineCounter,
): ReadonlyMap<unknown, number> {
  const lines = new Map<unknown, number>()
  for (const list of ['contexts', 'clusters', 'users']) {
    listOf(at(root, list)).forEach((item, index) => {
      const node = document.getIn([list, index])
      if (node instanceof YAMLMap && node.range) lines.set(item, lineCounter.linePos(node.range[0]).line)
    })
  }
  return lines
}
