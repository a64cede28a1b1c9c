import { method } from './define.ts'
import { contextId, objectRef, z } from './schemas.ts'

export const promotion = {
  /**
   * Copies a CRD, or a policy with its bindings, exceptions and parameters, into a draft for `target`. Writes to
   * neither cluster. `object` can also be a binding or a constraint, which stands for its policy.
   * @throws AppError if the CRD or policy cannot be read
   */
  'promotion.openDraft': method<{ readonly id: string }>()(
    z.strictObject({ context: contextId, object: objectRef, target: contextId }),
  ),
}
