import type { ContextId, ObjectRef } from '#shared/kube/index.ts'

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
  /** For the `kind` tab: the other context, and the kind as `apps/v1/deployments`. Empty if unset. */
  readonly other: ContextId
  readonly kind: string
  /** For the `manifests` tab: a file or folder on the machine that runs the engine. */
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
  const params = new URLSearchParams()
  if (tab !== defaultCompareParams.tab) params.set('tab', tab)
  for (const [name, side] of [
    ['before', before],
    ['after', after],
  ] as const) {
    if (side.context !== '') params.set(`${name}In`, side.context)
    if (side.ref !== null) params.set(name, formatRef(side.ref))
  }
  if (other !== '') params.set('other', other)
  if (kind !== '') params.set('kind', kind)
  if (path !== '') params.set('path', path)
  const text = params.toString()
  return text === '' ? '' : `?${text}`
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
    other: params.get('other') ?? '',
    kind: params.get('kind') ?? '',
    path: params.get('path') ?? '',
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
