/**
 * Policy engines. `readEngines` reads Kyverno's and Gatekeeper's objects into one model, `evaluateEngines` matches
 * and evaluates a request, and `engineResponse` predicts a webhook's response. Rego runs elsewhere: a result carries
 * its `query` until the `rego` option supplies the answer. `enginesOf` recognizes the products behind webhooks.
 */
export {
  collectingQueries,
  engineOfWebhook,
  engineResources,
  engineResponse,
  evaluateEngines,
  isServedBy,
  namespaceConditions,
  policyEngines,
  readEngines,
} from './engine.ts'
export { enginesOf } from './engines.ts'
export type * from './model.ts'
export { generatedOrigin, mayBeGenerated, originOf } from './origins.ts'
export { failedExpression } from './ruleMatch.ts'
export type { Engine, EngineObject, EngineSource } from './types.ts'
