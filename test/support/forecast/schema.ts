/** Lists the fields of a manifest, set or not, from the API server's OpenAPI schema. */
import assert from 'node:assert/strict'
import { getOrCreate } from '#shared/async/index.ts'
import { at, fieldsOf, isMapping, type KubeObject, listAt, textAt } from '#shared/kube/index.ts'
import { type Api, retry } from '../platform/api.ts'

export class Schema {
  readonly #definitions: unknown
  readonly #node: unknown
  /** A JSON type, `Quantity` or `IntOrString`. */
  readonly type: string

  constructor(definitions: unknown, node: unknown) {
    const name =
      textAt(listAt(node, 'allOf')[0] ?? node, '$ref')
        .split('/')
        .at(-1) ?? ''
    this.#definitions = definitions
    this.#node = name ? at(definitions, name) : node
    this.type = textAt(this.#node, 'type') || name.replace(/.*\./, '')
  }

  get properties(): readonly string[] {
    return Object.keys(fieldsOf(at(this.#node, 'properties')))
  }

  get required(): readonly string[] {
    return listAt(this.#node, 'required').map(String)
  }

  get enumValues(): readonly unknown[] {
    return listAt(this.#node, 'enum')
  }

  get isMap(): boolean {
    return at(this.#node, 'additionalProperties') !== undefined
  }

  get isBase64(): boolean {
    return at(this.#node, 'format') === 'byte'
  }

  child(key: string): Schema {
    return new Schema(
      this.#definitions,
      at(this.#node, 'properties', key) ?? at(this.#node, 'items') ?? at(this.#node, 'additionalProperties'),
    )
  }
}

/** Every cluster of a run serves the same documents. */
const documents = new Map<string, Promise<unknown>>()

export async function loadSchema(api: Api, { apiVersion, kind }: KubeObject): Promise<Schema> {
  const path = `/openapi/v3/${apiVersion === 'v1' ? 'api' : 'apis'}/${apiVersion}`
  const definitions = at(
    await getOrCreate(documents, path, () => retry(() => api.send('GET', path))),
    'components',
    'schemas',
  )
  const root = Object.entries(fieldsOf(definitions)).find(([name]) => name.endsWith(`.${kind}`))
  assert(root, `${path} has no schema for ${kind}.`)
  return new Schema(definitions, root[1])
}

export interface Field {
  readonly path: readonly string[]
  readonly schema: Schema
  /** Undefined if the manifest does not set the field. */
  readonly value: unknown
  readonly isMapEntry: boolean
}

/** Includes one new entry for each list and map. */
export function listFields(
  schema: Schema,
  parent: unknown,
  parentPath: readonly string[] = [],
): readonly Field[] {
  if (!isMapping(parent) && !Array.isArray(parent)) return []
  const values = new Map<string, unknown>(Object.entries(parent))
  const newKeys = Array.isArray(parent)
    ? [String(parent.length)]
    : schema.isMap
      ? ['extra']
      : schema.properties
  return [...new Set([...values.keys(), ...newKeys])].flatMap(key => {
    const field = {
      path: [...parentPath, key],
      schema: schema.child(key),
      value: values.get(key),
      isMapEntry: schema.isMap,
    }
    return [field, ...listFields(field.schema, field.value, field.path)]
  })
}
