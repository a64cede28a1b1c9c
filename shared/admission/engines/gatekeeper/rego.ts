/** Builds OPA queries for a Rego template and interprets their results. */

import { findRequestNamespace, toRequestAttributes } from '#shared/admission/evaluation/evaluationContext.ts'
import { hiddenText } from '#shared/admission/evaluation/redaction.ts'
import { toGoJson } from '#shared/apiserver/go/index.ts'
import { getOrCreate, once } from '#shared/async/index.ts'
import { toRequestJson } from '#shared/cel/kubernetes/index.ts'
import type { JsonObject } from '#shared/kube/index.ts'
import type { CheckOutcome, EngineContext, RegoProgram, RegoResult } from '../model.ts'
import { notEvaluated, objectRequiredOutcome } from '../outcomes.ts'

/** A 128-bit fingerprint for cache keys. It is not cryptographic. */
function fingerprint(text: string): string {
  let [a, b, c, d] = [0x811c9dc5, 0x9e3779b9, 0x85ebca6b, 0xc2b2ae35]
  for (let index = 0; index < text.length; index += 1) {
    const code = text.charCodeAt(index)
    a = Math.imul(a ^ code, 0x01000193) ^ (d >>> 15)
    b = Math.imul(b ^ code, 0x5bd1e995) ^ (a >>> 13)
    c = Math.imul(c ^ code, 0x27d4eb2f) ^ (b >>> 16)
    d = Math.imul(d ^ code, 0x165667b1) ^ (c >>> 14)
  }
  return [a, b, c, d, text.length].map(part => (part >>> 0).toString(36)).join('.')
}

const inventoryKeys = new WeakMap<object, string>()
const noInventory = { json: '{}', hasSecrets: false }

export function createRegoRunner(
  program: RegoProgram,
  field: string,
): (parameters: JsonObject, context: EngineContext) => CheckOutcome {
  const source = [program.version, program.rego, ...program.libs].join('\n')
  const getProgramKey = once(() => fingerprint(source))
  const usesInventory = /\binventory\b/.test(source)
  const usesNamespace = source.includes('namespaceObject')
  return (parameters, context) => {
    const { request, cluster, installation } = context
    if (!request.isObjectKnown) return objectRequiredOutcome(field)
    const inventory = usesInventory ? installation.inventory() : noInventory
    if ('reason' in inventory) return notEvaluated(inventory.reason, field)
    const namespace = usesNamespace ? findRequestNamespace(request, cluster) : null
    if (namespace?.type === 'unknown' || namespace?.type === 'missing')
      return notEvaluated(`The template reads namespace ${request.namespace}, which is not loaded.`, field)
    const review = {
      ...toRequestJson(toRequestAttributes(request, request)),
      // Gatekeeper passes the old object as `object` for a deletion.
      object: request.object ?? request.oldObject,
      oldObject: request.oldObject,
      ...(namespace?.type === 'found' ? { namespaceObject: namespace.namespace } : {}),
    }
    const input = toGoJson({ review, parameters })
    const inventoryKey = getOrCreate(inventoryKeys, inventory, () => fingerprint(inventory.json))
    const batchKey = `${getProgramKey()} ${inventoryKey}`
    const query = {
      batchKey,
      key: `${batchKey} ${fingerprint(input)}`,
      program,
      input,
      inventory: inventory.json,
    }
    const result = context.rego?.(query)
    if (result === undefined)
      return {
        outcome: 'notEvaluated',
        field,
        remedy: 'runQuery',
        query,
        reason: 'The Rego template has not run yet.',
      }
    // Tests need no masking, because they use only their own files.
    const shouldMask =
      context.enforcementPoint !== 'test' && (request.kind.kind === 'Secret' || inventory.hasSecrets)
    return toOutcome(result, field, message => (shouldMask ? hiddenText : message))
  }
}

function toOutcome(result: RegoResult, field: string, mask: (message: string) => string): CheckOutcome {
  if (result.type === 'unavailable')
    return result.isOpaMissing
      ? {
          outcome: 'notEvaluated',
          field,
          remedy: 'installOpa',
          reason: `${result.reason} Install opa, or set its path in Settings.`,
        }
      : notEvaluated(result.reason, field)
  if (result.type === 'error')
    return {
      outcome: 'error',
      field,
      reason: `Evaluation failed: ${mask(result.message)}`,
      messages: [mask(result.message)],
    }
  const messages = result.messages.map(mask)
  const [first] = messages
  return first === undefined
    ? { outcome: 'pass', field, reason: 'The template reports no violations.' }
    : { outcome: 'fail', field, reason: first, messages }
}
