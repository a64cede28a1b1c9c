/**
 * Finds the problems of a cluster and their root causes. The code in `rules` is pure, and reads only a
 * `ClusterModel`. `watchDiagnosis` loads what the rules ask for, and runs them again.
 */

export { createProblemHandlers } from './handlers.ts'
export { explainMissing, idOfObject, severityOf, toUnlinkedObject, worstOf } from './rules/causes.ts'
export { Diagnosis } from './rules/diagnosis.ts'
export { findBlockingPdbs } from './rules/drainBudgets.ts'
export { findBlockingWebhooks, matchesEvictions } from './rules/drainWebhooks.ts'
export { workloadOf } from './rules/podCauses.ts'
export { extensionGroupPattern } from './rules/requiredLinks.ts'
export { type DiagnosisDependencies, type DiagnosisQuery, watchDiagnosis } from './watchDiagnosis.ts'
