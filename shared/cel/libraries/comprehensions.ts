import { types } from '../check/types.ts'
import { operators } from '../syntax/ast.ts'
import { insertEntry } from '../values/containers.ts'
import { isError, type MapValue, type Result, type Value } from '../values/value.ts'
import { globalFunction, type Library } from './define.ts'

const [K, V] = [types.param('K'), types.param('V')]
const mapKV = types.map(K, V)

function insertAll(map: MapValue, entries: MapValue): Result {
  let result = map
  for (const key of entries.keys()) {
    const inserted = insertEntry(result, key, entries.get(key) ?? null)
    if (isError(inserted)) return inserted
    result = inserted
  }
  return result
}

/** Internal functions that two-variable macros use to build maps. */
export const comprehensionLibrary: Library = {
  since: 32, // Kubernetes 1.32.
  functions: [
    globalFunction(operators.mapInsert, [mapKV, K, V], mapKV, (map: MapValue, key: Value, value: Value) =>
      insertEntry(map, key, value),
    ),
    globalFunction(operators.mapInsert, [mapKV, mapKV], mapKV, insertAll),
  ],
}
