import { appError } from '#shared/errors/index.ts'
import type { LinkedObject } from '#shared/kinds/index.ts'
import {
  formatPath,
  type KubeObject,
  objectsAt,
  readOwnedFields,
  textAt,
  timeAt,
  tryParseJsonExact,
} from '#shared/kube/index.ts'

export interface Page<Item> {
  readonly items: readonly Item[]
  /** The number of objects in the response. */
  readonly count: number
  readonly continue: string
}

export interface Write {
  readonly manager: string
  /** 0 for the scale subresource, whose entries have no time. */
  readonly time: number
  /** All the fields that the manager owns. The write changed at least one of them. */
  readonly fields: readonly string[]
}

export const keyOf = ({ kind, namespace, name }: LinkedObject): string => `${kind}/${namespace}/${name}`
export const createdAt = (object: KubeObject): number => timeAt(object, 'metadata', 'creationTimestamp')

export function mapPage<Item>(body: Uint8Array, map: (object: KubeObject) => readonly Item[]): Page<Item> {
  const list = tryParseJsonExact(new TextDecoder().decode(body))
  if (!textAt(list, 'kind').endsWith('List')) throw appError('serverFault', 'The response is not a list.')
  const objects = objectsAt(list, 'items').filter(item => textAt(item, 'metadata', 'name') !== '')
  const items = objects.flatMap(object => map(object as unknown as KubeObject))
  return { items, count: objects.length, continue: textAt(list, 'metadata', 'continue') }
}

/** The last write of each field manager, oldest first. Leaves out status updates. */
export function readWrites(object: KubeObject): readonly Write[] {
  const writes = readOwnedFields(object).flatMap(({ owner: { manager, time, subresource }, paths }) => {
    if (subresource === 'status') return []
    const parents = new Set(paths.flatMap(path => path.map((_, end) => formatPath(path.slice(0, end)))))
    return { manager, time: time ?? 0, fields: paths.map(formatPath).filter(path => !parents.has(path)) }
  })
  return writes.sort((a, b) => a.time - b.time || b.fields.length - a.fields.length)
}

/** Undefined if the creator has written again since. The two times can fall in different seconds. */
export function findCreation(object: KubeObject, writes: readonly Write[]): Write | undefined {
  const creators = writes.filter(({ manager }) => !/^kubectl-(label|annotate|patch|edit|set)$/.test(manager))
  return creators.find(({ time }) => Math.abs(time - createdAt(object)) <= 1000)
}
