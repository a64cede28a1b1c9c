/**
 * What is wrong or risky in how admission is set up, as findings: `findings` runs every check over
 * what is known of a cluster; the problems that the views of policies and webhooks show are findings
 * one to one. `ExpressionTrial` tries expressions on existing objects. Each check is explained in
 * `docs/findings.md`.
 */
export { ExpressionCache } from './cache.ts'
export { conditionsHold } from './called.ts'
export {
  type Expressions,
  type ExpressionTexts,
  type SeenExpressions,
  seen,
  textsOfPolicy,
  textsOfWebhook,
} from './expressions.ts'
export { findingsJson, findingsSarif, gapsOfFindings } from './files.ts'
export { checkSteps } from './find.ts'
export type { OptionalFindingId } from './ids.ts'
export type { Probe } from './probedRequest.ts'
export { type FindingSources, objectOfPolicy, objectOfWebhook, type Scene } from './scene.ts'
export { isEngineFinding } from './texts/engines.ts'
export { optionalTexts } from './texts/optional.ts'
export { ExpressionTrial, type Trial, type TrialSubject } from './trials.ts'
export {
  type Finding,
  type FindingObject,
  type FindingRow,
  type FindingSeverity,
  type FixDiff,
  foldFindings,
  severities,
} from './types.ts'
export type { FindingsView } from './view.ts'
