import type { Buffer } from 'node:buffer'
import { type ApiClient, listPages, readUpTo } from '#main/cluster/api/index.ts'
import { listRequest, TimeSlicer } from '#main/cluster/watch/index.ts'
import { type AppError, appError } from '#shared/errors/index.ts'
import { at, listAt, type ResourceInfo, stringMapAt, textAt, tryParseJson } from '#shared/kube/index.ts'
import { decodeMetadataList, isProtobuf, type MetadataPage, type ObjectEntry } from './protobuf.ts'

const protobufMediaType =
  'application/vnd.kubernetes.protobuf;as=PartialObjectMetadataList;v=v1;g=meta.k8s.io'
/** JSON parsing blocks the event loop, so JSON pages are small. Protobuf is decoded incrementally. */
const jsonPageSize = 500
const protobufPageSize = 2000
const idleTimeoutMs = 20_000

/** Yields to the event loop periodically. All searches share it, so they share one time budget. */
export const timeSlicer: TimeSlicer = new TimeSlicer()

/** Lists the names and labels of one kind, page by page. @throws AppError */
export async function* listMetadata(
  api: ApiClient,
  resource: ResourceInfo,
  namespace: string,
  signal: AbortSignal,
): AsyncGenerator<readonly ObjectEntry[]> {
  const target = { resource, namespace, labelSelector: '', fieldSelector: '' }
  const listOptions = { target, format: 'metadata', isNamespaced: resource.namespaced, signal } as const
  let pageSize = jsonPageSize
  const pages = listPages(async continueToken => {
    const request = listRequest(listOptions, pageSize, continueToken)
    const response = await api.session.request({
      ...request,
      accept: `${protobufMediaType},${request.accept}`,
      whenThrottled: 'wait',
      idleTimeoutMs,
    })
    const body = await readUpTo(response.body, Number.POSITIVE_INFINITY)
    if (timeSlicer.shouldYield()) await timeSlicer.pause()
    if (isProtobuf(body)) pageSize = protobufPageSize
    return isProtobuf(body) ? decodeMetadataList(body) : decodeJsonList(body)
  })
  for await (const page of pages) {
    const entries: ObjectEntry[] = []
    for (const entry of page.entries) {
      if (entry.name !== '') entries.push(entry)
      if (entries.length % 64 === 0 && timeSlicer.shouldYield()) await timeSlicer.pause()
    }
    signal.throwIfAborted()
    yield entries
  }
}

function decodeJsonList(body: Buffer): MetadataPage {
  const list = tryParseJson(body.toString('utf8'))
  if (!textAt(list, 'kind').endsWith('List') && !Array.isArray(at(list, 'items'))) throw invalidListError()
  return {
    entries: listAt(list, 'items').map(item => ({
      name: textAt(item, 'metadata', 'name'),
      namespace: textAt(item, 'metadata', 'namespace'),
      labels: stringMapAt(item, 'metadata', 'labels') ?? {},
    })),
    continue: textAt(list, 'metadata', 'continue'),
  }
}

function invalidListError(): AppError {
  return appError('serverFault', 'The API server response is not a valid list.')
}
