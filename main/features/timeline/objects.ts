import { appError } from '#shared/errors/index.ts'
import type { LinkedObject } from '#shared/kinds/index.ts'
import { type KubeObject, objectsAt, textAt, tryParseJsonExact } from '#shared/kube/index.ts'

export interface Page<Item> {
  readonly items: readonly Item[]
  /** The number of objects in the response. */
  readonly count: number
  readonly continue: string
}

export const keyOf = ({ kind, namespace, name }: LinkedObject): string => `${kind}/${namespace}/${name}`

export function mapPage<Item>(body: Uint8Array, map: (object: KubeObject) => readonly Item[]): Page<Item> {
  const list = tryParseJsonExact(new TextDecoder().decode(body))
  if (!textAt(list, 'kind').endsWith('List')) throw appError('serverFault', 'The response is not a list.')
  const objects = objectsAt(list, 'items').filter(item => textAt(item, 'metadata', 'name') !== '')
  const items = objects.flatMap(object => map(object as unknown as KubeObject))
  return { items, count: objects.length, continue: textAt(list, 'metadata', 'continue') }
}
