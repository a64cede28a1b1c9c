import { listPages, resourcePath } from '#main/cluster/api/index.ts'
import { parseJson } from '#main/cluster/session/index.ts'
import {
  Decoder,
  isTable,
  listRequest,
  type ReceivedColumn,
  type ReceivedItem,
} from '#main/cluster/watch/index.ts'
import { AppError } from '#shared/errors/index.ts'
import { isMapping, quantityToNumber } from '#shared/kube/index.ts'
import { findAll, type JsonPath, JsonPathError } from '#shared/printing/jsonPath.ts'
import { pluralize } from '#shared/text/index.ts'
import { getResponseFormat } from './output.ts'
import { PageReader } from './pages.ts'
import type { GetOptions, GetTarget } from './target.ts'
import { hangingIndent } from './terminal.ts'

/** One object that `get` prints. */
export interface Row extends ReceivedItem {
  readonly target: GetTarget
  readonly columns: readonly ReceivedColumn[]
  readonly isDeleted?: boolean
}

const pageSize = 500

/** Reads all pages of a collection, or one object. @throws AppError */
export async function readRows(
  target: GetTarget,
  options: GetOptions,
  signal: AbortSignal,
): Promise<readonly Row[]> {
  const readOptions = {
    format: getResponseFormat(options.output),
    needsObjects: options.sortBy !== undefined,
    showWarnings: true,
  }
  const keepObjects = readOptions.format === 'objects' || readOptions.needsObjects
  const keepLabels = options.showLabels === true || options.labelColumns !== undefined
  const rows: Row[] = []
  for await (const page of readPages(target, readOptions, signal))
    for (const row of page) rows.push(keepObjects ? row : trimRow(row, keepLabels))
  return rows
}

/** Annotations and managed fields are most of a row's size, and a table prints neither. */
function trimRow(row: Row, keepLabels: boolean): Row {
  const { target, columns, namespace, name, created, deleting, cells } = row
  const labels = keepLabels ? row.object?.metadata.labels : undefined
  const object = row.object && labels ? { ...row.object, metadata: { name, labels } } : null
  return { target, columns, namespace, name, created, deleting, cells, object, uid: '', version: '' }
}

interface ReadOptions {
  readonly format: 'table' | 'objects'
  /** Whether Table rows come with full objects instead of metadata. */
  readonly needsObjects?: boolean
  readonly showWarnings: boolean
}

/** Yields a collection page by page, or one object. @throws AppError */
export async function* readPages(
  target: GetTarget,
  { format, needsObjects, showWarnings }: ReadOptions,
  signal: AbortSignal,
): AsyncGenerator<readonly Row[]> {
  const { api, resource, namespace, name } = target
  const decoder = new Decoder(format, target, resource.kind, {
    preserveBigInts: true,
    preserveMessages: true,
    keepRowObjects: true,
    allowBareRows: true,
  })
  const objectQuery = format === 'table' && needsObjects ? { includeObject: 'Object' } : {}
  let columns: readonly ReceivedColumn[] = []
  const reader = new PageReader(continueToken => {
    const source = { target, format, isNamespaced: resource.namespaced, signal }
    const baseRequest = listRequest(source, pageSize, continueToken)
    return api.session.request({
      ...baseRequest,
      whenThrottled: 'wait',
      ...(name === undefined
        ? { query: { ...baseRequest.query, ...objectQuery } }
        : {
            query: objectQuery,
            path: resourcePath(resource, { namespace, name }),
            purpose: `get ${resource.resource} ${name}`,
          }),
    })
  })
  const pages = listPages(async token => {
    const response = await reader.read(token, name === undefined)
    if (token === '' && showWarnings)
      for (const warning of response.warnings) console.error(`Warning: ${hangingIndent(warning)}`)
    const body = parseJson(response.text, decoder.parseJson)
    const isList = name === undefined || (isMapping(body) && isTable(body))
    const page = decoder.decodePage(isList ? body : { items: [body] })
    if (page === null || page.unnamedCount > 0)
      throw new AppError({
        kind: 'serverFault',
        message: `The API server sent an invalid response for ${resource.resource}.`,
        causes: page === null ? [] : [`No name was found for ${pluralize(page.unnamedCount, 'item')}.`],
      })
    return page
  })
  try {
    for await (const page of pages) {
      columns = page.columns ?? columns
      yield page.items.map(item => ({ ...item, target, columns }))
    }
  } finally {
    reader.close()
  }
}

/**
 * Sorts like kubectl: missing values first, quantities numerically, other strings lexically.
 * @throws JsonPathError
 */
export function sortRows(rows: readonly Row[], path: JsonPath | undefined): readonly Row[] {
  if (path === undefined || path.length === 0 || rows.length === 0) return rows
  const entries = rows.map(row => ({ row, key: findAll(path, row.object)[0] }))
  if (entries.every(({ key }) => key === undefined))
    throw new JsonPathError('no object has the --sort-by field')
  return entries.sort((a, b) => compareKeys(a.key, b.key)).map(({ row }) => row)
}

function compareKeys(a: unknown, b: unknown): number {
  if (a == null || b == null) return Number(a != null) - Number(b != null)
  if (typeof a === 'object' || typeof b === 'object')
    throw new JsonPathError('the --sort-by field must be a string or a number')
  const [left, right] = [a, b].map(key => (typeof key === 'string' ? quantityToNumber(key) : null))
  if (left != null && right != null) return left - right
  return Number(a > b) - Number(a < b)
}
