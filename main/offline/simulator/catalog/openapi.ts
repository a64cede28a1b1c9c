import { createHash } from 'node:crypto'
import { at, fieldsOf, listAt } from '#shared/kube/index.ts'
import { readOpenApiDocument } from '../schemas.ts'
import { unpack } from '../store/index.ts'
import { toText } from '../tables/index.ts'
import type { Catalog } from './catalog.ts'

/** Bundled documents are gzipped, and generated ones are plain JSON. `hash` identifies the content. */
export type OpenApiDocument =
  | { readonly format: 'gzip'; readonly bytes: Buffer; readonly hash: string }
  | { readonly format: 'json'; readonly text: string; readonly hash: string }

/** The document of `api/v1` or `apis/GROUP/VERSION`, or null when it is not served. */
export function getOpenApiDocument(catalog: Catalog, path: string): OpenApiDocument | null {
  if (!listGroupVersionPaths(catalog).includes(path)) return null
  const bytes = readOpenApiDocument(path)
  if (bytes !== null) return { format: 'gzip', bytes, hash: computeHash(bytes) }
  const [, group = '', version = ''] = path.split('/')
  const body = JSON.stringify(buildCrdDocument(catalog, group, version))
  return { format: 'json', text: body, hash: computeHash(body) }
}

/** Cached because building an index reads every CRD. */
const indexCache = new WeakMap<Catalog, { readonly revision: string; readonly index: object }>()

/** Returns the `/openapi/v3` index. Each URL includes a hash of its document. */
export function getOpenApiIndex(catalog: Catalog): object {
  const revision = catalog.crdRevision
  const cached = indexCache.get(catalog)
  if (cached?.revision === revision) return cached.index
  const index = buildIndex(catalog)
  indexCache.set(catalog, { revision, index })
  return index
}

function buildIndex(catalog: Catalog): object {
  const entries = listGroupVersionPaths(catalog).flatMap(path => {
    const document = getOpenApiDocument(catalog, path)
    return document === null
      ? []
      : [[path, { serverRelativeURL: `/openapi/v3/${path}?hash=${document.hash}` }] as const]
  })
  return { paths: Object.fromEntries(entries) }
}

function listGroupVersionPaths(catalog: Catalog): readonly string[] {
  return catalog.groups.flatMap(({ metadata, versions }) =>
    versions.map(({ version }) =>
      (metadata.name ?? '') === '' ? `api/${version}` : `apis/${metadata.name}/${version}`,
    ),
  )
}

function computeHash(content: Buffer | string): string {
  return createHash('sha512').update(content).digest('hex').toUpperCase()
}

function buildCrdDocument(catalog: Catalog, group: string, version: string): object {
  const schemas: Record<string, unknown> = {}
  const paths: Record<string, unknown> = {}
  const reversedGroup = group.split('.').reverse().join('.')
  for (const stored of catalog.getCrds(group)) {
    const crd = unpack(stored)
    const versionSpec = listAt(crd, 'spec', 'versions').find(entry => at(entry, 'name') === version)
    if (versionSpec === undefined) continue
    const kind = toText(at(crd, 'spec', 'names', 'kind'))
    const path = `/apis/${group}/${version}${at(crd, 'spec', 'scope') === 'Namespaced' ? '/namespaces/{namespace}' : ''}`
    paths[`${path}/${toText(at(crd, 'spec', 'names', 'plural'))}`] = {
      get: {
        'x-kubernetes-action': 'list',
        'x-kubernetes-group-version-kind': { group, version, kind },
        responses: { 200: { description: 'OK' } },
      },
    }
    schemas[`${reversedGroup}.${version}.${kind}`] = {
      ...fieldsOf(at(versionSpec, 'schema', 'openAPIV3Schema')),
      properties: {
        ...fieldsOf(at(versionSpec, 'schema', 'openAPIV3Schema', 'properties')),
        apiVersion: { type: 'string' },
        kind: { type: 'string' },
        metadata: { type: 'object' },
      },
      'x-kubernetes-group-version-kind': [{ group, version, kind }],
    }
  }
  return {
    openapi: '3.0.0',
    info: { title: 'Kubernetes CRD Swagger', version: 'v0.1.0' },
    paths,
    components: { schemas },
  }
}
