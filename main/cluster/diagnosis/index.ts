/**
 * Finds the problems of a cluster and their root causes. The code in `rules` is pure, and reads only a
 * `ClusterModel`. `watchDiagnosis` loads what the rules ask for, and runs them again.
 */

export { createProblemHandlers } from './handlers.ts'
export { stripErrorPrefix } from './rules/blockedRequests.ts'
export {
  createExplanation,
  type Explanation,
  explainMissing,
  idOfObject,
  type RuleContext,
  severityOf,
  toLink,
  toUnlinkedObject,
  worstOf,
} from './rules/causes.ts'
export { completeChain } from './rules/chains.ts'
export { explainCreateFailure } from './rules/creationCauses.ts'
export { Diagnosis, type DiagnosisInputs } from './rules/diagnosis.ts'
export { findViolatedLimits } from './rules/limitRanges.ts'
export { findMutations } from './rules/mutations.ts'
export { findNearMiss } from './rules/nearMiss.ts'
export { builtInFinalizers, isOperatorOf, operatorPattern } from './rules/operators.ts'
export { explainMissingKey, workloadOf } from './rules/podCauses.ts'
export { explainBackendPort } from './rules/portCauses.ts'
export { listProblems } from './rules/problems.ts'
export { parseQuotaError } from './rules/quotaErrors.ts'
export { extensionGroupPattern, getRequiredLinks } from './rules/requiredLinks.ts'
export { explainService } from './rules/rootCauses.ts'
export { explainUnscheduled } from './rules/schedulingCauses.ts'
export { type DiagnosisDependencies, type DiagnosisQuery, watchDiagnosis } from './watchDiagnosis.ts'
