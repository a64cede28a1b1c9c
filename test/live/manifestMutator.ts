import { isMapping, type Json, type JsonObject } from '#shared/kube/index.ts'
import { createRandom } from './celRandom.ts'

/** Generates random single-field mutations of manifests, without knowledge of any schema. */

type Path = readonly (string | number)[]

interface Field {
  readonly path: Path
  readonly value: Json
}

export interface Mutation {
  readonly description: string
  readonly object: JsonObject
}

const childrenOf = (value: Json): readonly (readonly [string | number, Json])[] =>
  Array.isArray(value) ? [...value.entries()] : isMapping(value) ? Object.entries(value as JsonObject) : []

export function listFields(value: Json, path: Path = []): readonly Field[] {
  return childrenOf(value).flatMap(([key, child]) => [
    { path: [...path, key], value: child },
    ...listFields(child, [...path, key]),
  ])
}

/** Replaces the value at a path. `undefined` removes it. */
export function replaceAt(
  value: Json,
  [key, ...rest]: Path,
  replacement: Json | undefined,
): Json | undefined {
  if (key === undefined) return replacement
  const children = childrenOf(value).flatMap(([name, child]) => {
    const result = name === key ? replaceAt(child, rest, replacement) : child
    return result === undefined ? [] : [[name, result] as const]
  })
  return Array.isArray(value) ? children.map(([, child]) => child) : Object.fromEntries(children)
}

const badNumbers = [-1, 0, 1, 2, 101, 1000, 70_000, 2_000_000_000]

const badTexts = (text: string): readonly string[] => [
  '',
  text.toUpperCase(),
  text.toLowerCase(),
  text.slice(1),
  text.slice(0, -1),
  `${text}x`,
  `${text}0`,
  `${text} `,
  `-${text}`,
  `${text}_1`,
  `${text}.`,
  `/${text}`,
  `../${text}`,
  `${text}:1`,
  `${text} ${text}`,
  text.padEnd(20, 'a'),
  text.padEnd(64, 'a'),
  text.padEnd(260, 'a'),
  'Unknown',
  '0',
  '0.5',
  '150%',
  '*',
]

const fieldName = (path: Path): string => String(path.findLast(key => typeof key === 'string'))

/** Excludes the type, fields that appear in the request URL and server-managed fields. */
function isEditable({ path: [top, second] }: Field, isUpdate: boolean): boolean {
  if (top !== 'metadata') return top !== 'apiVersion' && top !== 'kind' && top !== 'status'
  return second === 'labels' || second === 'annotations' || (second === 'name' && !isUpdate)
}

export class ManifestMutator {
  readonly #random: () => number
  readonly #fieldsByName: ReadonlyMap<string, readonly Field[]>

  constructor(seed: number, manifests: readonly JsonObject[]) {
    this.#random = createRandom(seed)
    const fields = manifests
      .flatMap(manifest => listFields(manifest))
      .filter(field => isEditable(field, true))
    this.#fieldsByName = Map.groupBy(fields, ({ path }) => fieldName(path))
  }

  pick<T>(list: readonly T[]): T {
    return list[Math.floor(this.#random() * list.length)] as T
  }

  mutate(manifest: JsonObject, isUpdate: boolean): Mutation {
    const field = this.pick(listFields(manifest).filter(candidate => isEditable(candidate, isUpdate)))
    const replacement = this.pick([undefined, ...this.#replacements(field), ...this.#replacements(field)])
    return {
      description: `${field.path.join('.')} = ${JSON.stringify(replacement)?.slice(0, 160) ?? '(removed)'}`,
      object: replaceAt(manifest, field.path, replacement) as JsonObject,
    }
  }

  #replacements({ path, value }: Field): readonly Json[] {
    const similarValues = (this.#fieldsByName.get(fieldName(path)) ?? [])
      .map(field => field.value)
      .filter(other => typeof other === typeof value && Array.isArray(other) === Array.isArray(value))
    const other = this.pick(similarValues) ?? value
    if (typeof value === 'boolean') return [!value]
    if (typeof value === 'number') return [this.pick(badNumbers), this.pick([...badNumbers, other])]
    if (typeof value === 'string') return [this.pick(badTexts(value)), this.pick(badTexts(value)), other]
    if (Array.isArray(value)) return value.length === 0 ? [] : [[], [...value, this.pick(value)]]
    const fields = childrenOf(value)
    if (fields.length === 0) return []
    const [keyToRename] = this.pick(fields)
    const misspelledKey = this.pick(badTexts(String(keyToRename)))
    return [
      {},
      Object.fromEntries(fields.map(([name, child]) => [name === keyToRename ? misspelledKey : name, child])),
      // Add a field from a similar object.
      Object.fromEntries([
        ...fields,
        ...(childrenOf(other).length > 0 ? [this.pick(childrenOf(other))] : []),
      ]),
    ]
  }
}
