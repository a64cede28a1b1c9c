import { types } from '../check/types.ts'
import type { FunctionDefinition } from '../run/functions.ts'
import { oneTraversalCost } from './costs.ts'
import { globalFunction } from './define.ts'

/** Available only to mutating policies. */
export const jsonPatchFunctions: readonly FunctionDefinition[] = [
  globalFunction(
    'jsonpatch.escapeKey',
    [types.string],
    types.string,
    (key: string) => key.replaceAll('~', '~0').replaceAll('/', '~1'),
    oneTraversalCost,
  ),
]
