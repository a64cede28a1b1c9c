import { type DriftMatrix, type DriftSides, driftInclusions } from '#shared/drift/types.ts'
import { method, stateStream } from './define.ts'
import { contextId, noParams, z } from './schemas.ts'

/** Open contexts, starting with the reference. */
const contexts = z.array(contextId).min(2).max(100)
const include = z.array(z.enum(driftInclusions)).readonly().optional()

export const drift = {
  /** Items that are the same everywhere are only counted, unless `includeSame` is set. */
  'drift.matrix': stateStream<DriftMatrix>()(
    z.strictObject({
      contexts,
      include,
      includeSame: z.boolean(),
      namespace: z.string().max(253).optional(),
    }),
    noParams,
  ),
  /**
   * Both sides of each difference in a cell, in the order of `differences`, without the ignored fields and with
   * Secret values masked. For a cell that is the same, the one entry is the object itself.
   */
  'drift.sides': stateStream<readonly DriftSides[]>()(
    z.strictObject({ reference: contextId, context: contextId, include, item: z.string().max(2000) }),
    noParams,
  ),
  'drift.export': method<string>()(
    z.strictObject({ contexts, include, format: z.enum(['csv', 'markdown']) }),
  ),
}
