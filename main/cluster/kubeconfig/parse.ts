import { LineCounter, parseDocument, YAMLMap, type Document as YamlDocument } from 'yaml'
import { runSteps, type Steps } from '#shared/async/index.ts'
import type { AppErrorBody } from '#shared/errors/index.ts'
import { at, isMapping, listAt } from '#shared/kube/index.ts'
import { extractBlobs, restoreBlobs } from './blobs.ts'
import { replaceBareCr } from './decode.ts'
import { rawText, scalarText } from './scalars.ts'
import { parseSimpleYaml } from './simpleYaml.ts'
import type { NamedEntry, ParsedKubeconfig, YamlTree } from './types.ts'
import { describePasteError, describeYamlError } from './yamlErrors.ts'

/** Allows normal use of anchors while preventing alias bombs. */
const maxAliases = 100

/**
 * Parses a YAML or JSON kubeconfig. Never throws: errors are returned in `problem`, with line and column.
 * Messages omit the file name, which the UI shows, and never quote the content, which has credentials.
 */
export function parseKubeconfig(text: string): ParsedKubeconfig {
  return runSteps(parseKubeconfigSteps(text))
}

/** Incremental version of `parseKubeconfig`, for large files. */
export function* parseKubeconfigSteps(text: string): Steps<ParsedKubeconfig> {
  if (controlCharacter.test(text)) return { ...noEntries, isKubeconfig: false, problem: binaryFileError }
  const result = yield* readTree(replaceBareCr(text))
  if ('problem' in result) return { ...noEntries, ...result, isKubeconfig: looksLikeKubeconfig(text) }
  const { root } = result.tree
  if (root === null || root === '') return { ...noEntries, isKubeconfig: false }
  if (!isMapping(root)) return { ...noEntries, isKubeconfig: false, problem: notKubeconfigError }
  const isKubeconfig = ['contexts', 'clusters', 'users'].some(name => Object.hasOwn(root, name))
  const readEntries = (listKey: string, field: string) => namedEntries(result.tree, listKey, field)
  return {
    currentContext: scalarText(root['current-context']),
    contexts: readEntries('contexts', 'context'),
    clusters: readEntries('clusters', 'cluster'),
    users: readEntries('users', 'user'),
    isKubeconfig,
    ...(result.warning && { problem: result.warning }),
    ...(isKubeconfig || scalarText(root.kind) === 'Config' ? {} : { problem: notKubeconfigError }),
  }
}

export const noEntries = { currentContext: '', contexts: [], clusters: [], users: [] }

/** Control characters that are invalid in both YAML and JSON. */
const controlCharacter = /[\0-\x08\x0e-\x1f]/

const binaryFileError: AppErrorBody = {
  kind: 'badConfig',
  message: 'Not a kubeconfig: the file is binary.',
}
const notKubeconfigError: AppErrorBody = {
  kind: 'badConfig',
  message: 'Not a kubeconfig: it has no contexts, clusters or users.',
}

function looksLikeKubeconfig(text: string): boolean {
  return /^["']?(contexts|clusters|users|current-context)["']?\s*:/m.test(text)
}

function namedEntries({ root, lineOf }: YamlTree, listKey: string, field: string): readonly NamedEntry[] {
  return listAt(root, listKey)
    .filter(isMapping)
    .map(item => ({ name: rawText(at(item, 'name')), fields: item[field], line: lineOf(item) }))
}

type ParseResult =
  | { readonly tree: YamlTree; readonly warning?: AppErrorBody }
  | { readonly problem: AppErrorBody }

function* readTree(text: string): Steps<ParseResult> {
  const { text: stripped, blobs } = extractBlobs(text)
  yield
  const tree = yield* parseSimpleYaml(stripped)
  yield
  if (tree !== null) return { tree: { root: restoreBlobs(tree.root, blobs), lineOf: tree.lineOf } }
  const lineCounter = new LineCounter()
  const document = parseDocument(stripped, {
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
    const isTab = stripped[error.pos[0]] === '\t'
    const lineText = stripped.split('\n')[line - 1] ?? ''
    const reason = describePasteError(lineText) ?? describeYamlError(isTab ? 'TAB_AS_INDENT' : error.code)
    return { problem: { kind: 'badConfig', message: `Line ${line}, column ${col}: ${reason}.` } }
  }
  try {
    const root: unknown = document.toJS({ maxAliasCount: maxAliases })
    const lines = mapEntryLines(document, root, lineCounter)
    restoreBlobs(root, blobs)
    return {
      tree: { root, lineOf: mapping => lines.get(mapping) ?? 0 },
      ...checkExtraDocuments(stripped, document, lineCounter),
    }
  } catch (error) {
    return { problem: aliasError(error) }
  }
}

/** Like kubectl, only the first YAML document is read. Warns if a later document has content. */
function checkExtraDocuments(
  text: string,
  { errors }: YamlDocument,
  lineCounter: LineCounter,
): { readonly warning?: AppErrorBody } {
  const start = errors.find(({ code }) => code === 'MULTIPLE_DOCS')?.pos[0]
  if (start === undefined) return {}
  const content = text.slice(start).replace(/^---|^\.\.\.|#.*/gm, '')
  if (content.trim() === '') return {}
  const message = `Line ${lineCounter.linePos(start).line}: only the first YAML document is read. Move the other documents to separate files.`
  return { warning: { kind: 'badConfig', message } }
}

/** The parser throws a `ReferenceError` for both excessive and unresolved aliases, so check the message. */
function aliasError(error: unknown): AppErrorBody {
  const isAliasBomb = error instanceof Error && error.message.startsWith('Excessive alias count')
  const reason = isAliasBomb
    ? 'the result would be too large'
    : 'an alias has no anchor before it, or an anchor contains itself'
  return { kind: 'badConfig', message: `Cannot expand the YAML aliases: ${reason}.` }
}

/** Maps each context, cluster and user entry to its line number. */
function mapEntryLines(
  document: YamlDocument,
  root: unknown,
  lineCounter: LineCounter,
): ReadonlyMap<unknown, number> {
  const lines = new Map<unknown, number>()
  for (const listKey of ['contexts', 'clusters', 'users']) {
    listAt(root, listKey).forEach((item, index) => {
      const node = document.getIn([listKey, index])
      if (node instanceof YAMLMap && node.range) lines.set(item, lineCounter.linePos(node.range[0]).line)
    })
  }
  return lines
}
