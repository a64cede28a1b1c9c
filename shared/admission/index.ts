/**
 * Admission as a pure library: webhooks and policies read without trust from any served version,
 * their order, rules, selectors and parameters in words, what they reach, and what is wrong.
 * What may not be read is `unreadable` and never counts as absent.
 */
export {
  type Backend,
  type BackendEntry,
  type BackendHealth,
  type BackendInventory,
  backendHealth,
  backendOf,
} from './backendHealth.ts'
export type { ServicePath } from './call-path.ts'
export { celTokens, type Token } from './cel-tokens.ts'
export { type Certificate, type CertificateBundle, commonName, spanInWords } from './certificates.ts'
export { actsOn, requestLimitSeconds, secondsOf } from './chains.ts'
export type { MatchCondition } from './conditions.ts'
export type { RegoAnswer, RegoProgram, RegoQuery } from './engines/index.ts'
export { type EntryFinding, meaningOfFinding } from './findings/types.ts'
export type { ParamLookup, ParamResolution } from './params.ts'
export { podTemplatePath } from './podTemplates.ts'
export type { Policy } from './policies.ts'
export {
  type BindingEntry,
  type PolicyEntry,
  type PolicyInventory,
  type PolicySnapshot,
  policyInventory,
} from './policy-inventory.ts'
export type { Reach } from './reach.ts'
export type { Rule } from './rules.ts'
export { operations, patternInWords, readRules, resourceMatches } from './rules.ts'
export {
  describeRequirement,
  isEmptySelector,
  namespacesInWords,
  objectsInWords,
  readSelector,
  selectorMatches,
  selectorQuery,
} from './selectors.ts'
export type { Served } from './served.ts'
export type { Setting } from './setting.ts'
export { createsOnUpdate, scaleOf, subresourceKind } from './subresources.ts'
export {
  type Attribution,
  attributionOf,
  engineRuleKind,
  inWords,
  isBy,
  whoRefused,
  whoWarned,
} from './trace/attribution.ts'
export { causeOfStep, originSelection, originTitle, originType, withChildren } from './trace/children.ts'
export { type Denial, findDenials, isMalfunction } from './trace/denials.ts'
export { looksLikeError, maxErrorLength } from './trace/errorText.ts'
export {
  type PodOutlook,
  podCause,
  podHeadline,
  podOutlook,
  podResults,
  unmodeledKind,
} from './trace/headline.ts'
export type {
  ExpressionTrace,
  ObjectPath,
  Phase,
  PolicyOrigin,
  Trace,
  TraceRequest,
  TraceStatus,
  TraceStep,
  World,
} from './trace/index.ts'
export { findMentions } from './trace/mentions.ts'
// From its file: the page tells a trace and does not make one.
export { openRefusal, templateStepKind, unknownMutators } from './trace/refusal.ts'
export { matchRules } from './trace/ruleMatch.ts'
export { complaintsOf, type TypeChecking, type TypeComplaint, type TypeWarning } from './type-checking.ts'
export {
  type WebhookEntry,
  type WebhookInventory,
  type WebhookSnapshot,
  webhookInventory,
} from './webhook-inventory.ts'
export type { WebhookPhase } from './webhooks.ts'
export { readWebhooks, type Webhook } from './webhooks.ts'
export { type MatrixRow, namesInWords, resourcesInWords, ruleMatrix, rulesInWords } from './words.ts'
