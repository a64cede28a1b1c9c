import { goJson, maxJsonDepth } from '#shared/apiserver/go/index.ts'
import { isMapping, ownValue } from '#shared/kube/index.ts'
import { duplicate, type FieldProblem, invalid } from './problem.ts'
import type { Structural } from './structural.ts'

/** Finds duplicates in lists of type `set` or `map`. Source: `schema/listtype/validation.go`. */
export function validateListTypes(
  value: unknown,
  schema: Structural | null,
  path = '',
  depth = 0,
): readonly FieldProblem[] {
  if (schema === null || depth > maxJsonDepth) return []
  if (Array.isArray(value)) {
    const errors = [...validateList(value, schema, path)]
    for (const [index, element] of value.entries())
      errors.push(...validateListTypes(element, schema.items, `${path}[${index}]`, depth + 1))
    return errors
  }
  if (!isMapping(value)) return []
  const errors: FieldProblem[] = []
  for (const [name, field] of Object.entries(value)) {
    if (schema.additional)
      errors.push(...validateListTypes(field, schema.additional, `${path}[${name}]`, depth + 1))
    const property = schema.properties.get(name)
    const childPath = path === '' ? name : `${path}.${name}`
    if (property !== undefined) errors.push(...validateListTypes(field, property, childPath, depth + 1))
  }
  return errors
}

function validateList(list: readonly unknown[], schema: Structural, path: string): readonly FieldProblem[] {
  if (schema.listType === 'set')
    return findDuplicateIndexes(list).map(index => duplicate(`${path}[${index}]`, list[index]))
  if (schema.listType !== 'map') return []
  const invalidIndex = list.findIndex(element => element !== null && !isMapping(element))
  if (invalidIndex >= 0)
    return [
      invalid(
        `${path}[${invalidIndex}]`,
        list[invalidIndex],
        'must be an object for an array of list-type map',
      ),
    ]
  const keys = list.map(element => {
    const key: Record<string, unknown> = Object.create(null)
    for (const name of schema.listKeys)
      if (isMapping(element) && Object.hasOwn(element, name)) key[name] = ownValue(element, name)
    return key
  })
  return findDuplicateIndexes(keys).map(index => duplicate(`${path}[${index}]`, keys[index]))
}

/** Reports only the second occurrence of each value. */
function findDuplicateIndexes(list: readonly unknown[]): readonly number[] {
  const counts = new Map<string, number>()
  return list.flatMap((element, index) => {
    const text = goJson(element)
    const count = counts.get(text) ?? 0
    counts.set(text, count + 1)
    return count === 1 ? [index] : []
  })
}
