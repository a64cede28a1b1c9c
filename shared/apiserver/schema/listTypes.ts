import { toGoJson } from '#shared/apiserver/go/index.ts'
import { isMapping, ownValue } from '#shared/kube/index.ts'
import { duplicate, type FieldProblem, invalid } from './problem.ts'
import { checkCollections, type StructuralSchema } from './structuralSchema.ts'

/** Finds duplicates in lists of type `set` or `map`. Source: `schema/listtype/validation.go`. */
export const validateListTypes = (object: unknown, root: StructuralSchema): readonly FieldProblem[] =>
  checkCollections(object, root, (value, schema, path) =>
    Array.isArray(value) ? validateList(value, schema, path) : [],
  )

export function validateList(
  list: readonly unknown[],
  schema: StructuralSchema,
  path: string,
): readonly FieldProblem[] {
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
    const text = toGoJson(element)
    const count = counts.get(text) ?? 0
    counts.set(text, count + 1)
    return count === 1 ? [index] : []
  })
}
