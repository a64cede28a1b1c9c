/** Root causes, problem counts and policy violations, shared by Overview, the map, Summary and the cluster switcher. */
export { useProblemBadge } from './badge.ts'
export { CauseNotice, ObjectName, objectKey } from './CauseNotice.tsx'
export { LinkedMessage } from './LinkedMessage.tsx'
export {
  ProblemWatchers,
  useForegroundProblems,
  useProblems,
} from './ProblemWatchers.tsx'
export { effectLooks, sourceLabel, ViolationLine, violationRef } from './ViolationLine.tsx'
export { statusLook, useWebhookStatuses, type WebhookStatuses } from './webhookStatus.ts'
