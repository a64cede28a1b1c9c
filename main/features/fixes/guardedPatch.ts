import type { FixOperation } from '#shared/admission/findings/types.ts'
import { formatPointer, isEqual, isMapping, type KubeObject, ownValue } from '#shared/kube/index.ts'

/** The fields that tell a list item from its neighbors. */
const identityFields = ['name', 'key', 'port', 'host', 'path']

/** A JSON patch that fails if a value that it replaces has changed, or if a list item has moved. */
export function createGuardedPatch(before: KubeObject, after: KubeObject): readonly FixOperation[] {
  const operations = [...listOperations(before, after, [])]
  const tests = new Map(operations.filter(({ op }) => op === 'test').map(item => [item.path, item]))
  return [...tests.values(), ...operations.filter(({ op }) => op !== 'test')]
}

function* listOperations(
  before: unknown,
  after: unknown,
  path: readonly (string | number)[],
): Generator<FixOperation> {
  if (isEqual(before, after)) return
  if (isMapping(before) && isMapping(after)) {
    const identity = typeof path.at(-1) === 'number' && identityFields.find(field => field in before)
    if (identity) yield { op: 'test', path: formatPointer([...path, identity]), value: before[identity] }
    for (const field of Object.keys({ ...before, ...after }))
      yield* listOperations(ownValue(before, field), ownValue(after, field), [...path, field])
  } else if (Array.isArray(before) && Array.isArray(after) && before.length === after.length) {
    for (const [index, item] of before.entries()) yield* listOperations(item, after[index], [...path, index])
  } else {
    const pointer = formatPointer(path)
    // The API server lets a test for null pass if the field is absent.
    yield { op: 'test', path: pointer, value: before ?? null }
    if (after === undefined) yield { op: 'remove', path: pointer }
    else yield { op: before === undefined ? 'add' : 'replace', path: pointer, value: after }
  }
}
