import type { ContextId, ObjectRef } from '#shared/kube/index.ts'
import { readStringParams, toQueryString } from './queryString.ts'

/** One side of a comparison of two objects. */
export interface ComparedObject {
  /** Empty means the view's context. */
  readonly context: ContextId
  /** Null until an object is selected. */
  readonly ref: ObjectRef | null
}

/** Route parameters of the compare view. */
export interface CompareParams {
  readonly tab: 'objects' | 'kind' | 'manifests'
  readonly before: ComparedObject
  readonly after: ComparedObject
  /** For the `kind` tab: the other context, and a resource such as `apps/v1/deployments`. Empty if unset. */
  readonly other: ContextId
  readonly kind: string
  /** For the `manifests` tab: a file or folder on the machine that runs Gatehouse. */
  readonly path: string
}

const emptySide: ComparedObject = { context: '', ref: null }
export const defaultCompareParams: CompareParams = {
  tab: 'objects',
  before: emptySide,
  after: emptySide,
  other: '',
  kind: '',
  path: '',
}

export function formatCompareParams({ tab, before, after, other, kind, path }: CompareParams): string {
  const formatSide = (name: string, { context, ref }: ComparedObject) => ({
    [`${name}In`]: context,
    [name]: ref && formatRef(ref),
  })
  const sides = { ...formatSide('before', before), ...formatSide('after', after) }
  return toQueryString({ tab: tab !== defaultCompareParams.tab && tab, ...sides, other, kind, path })
}

export function parseCompareParams(params: URLSearchParams): CompareParams {
  const tab = params.get('tab')
  const parseSide = (name: string): ComparedObject => ({
    context: params.get(`${name}In`) ?? '',
    ref: parseRef(params.get(name) ?? ''),
  })
  return {
    tab: tab === 'kind' || tab === 'manifests' ? tab : 'objects',
    before: parseSide('before'),
    after: parseSide('after'),
    ...readStringParams(params, 'other', 'kind', 'path'),
  }
}

/** Uses `|` as the separator because object names do not contain it. */
function formatRef({ resource: { group, version, resource }, namespace, name }: ObjectRef): string {
  return [group, version, resource, namespace, name].join('|')
}

function parseRef(text: string): ObjectRef | null {
  const [group = '', version = '', resource = '', namespace = '', ...rest] = text.split('|')
  const name = rest.join('|')
  return version === '' || resource === '' || name === ''
    ? null
    : { resource: { group, version, resource }, namespace, name }
}
