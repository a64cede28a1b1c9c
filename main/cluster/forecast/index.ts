/** Predicts what a change or an outage breaks, by running the diagnosis on the cluster as it would be. */

export type { AdmissionSession, OpenAdmissionSession } from './admissionSession.ts'
export { checkFix, createForecastHandlers, forecastDrains, watchChangeForecast } from './handlers.ts'
export type {
  AdmissionAnswer,
  AdmissionQuestion,
  ControllerRequest,
  FoundFailures,
  PodDryRunAnswer,
  RequiredWebhook,
  Side,
} from './rules/admission.ts'
export { matchesEvictions } from './rules/drainWebhooks.ts'
export { getCreatedSecretName } from './rules/expected.ts'
export type { FixForecast } from './rules/fix.ts'
export { dataOf } from './rules/references.ts'
export type { ForecastDependencies } from './watchForecast.ts'
