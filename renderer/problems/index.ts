/** Root causes, problem counts and policy violations, shared by Overview, the map, Summary and the cluster switcher. */
export { useProblemBadge } from './badge.ts'
export { CauseNotice, ObjectName } from './CauseNotice.tsx'
export type { Gap } from './coverage.ts'
export { LinkedMessage } from './LinkedMessage.tsx'
export {
  type ProblemReport,
  ProblemWatchers,
  useForegroundProblems,
  useProblems,
} from './ProblemWatchers.tsx'
export { objectKey, type Problem } from './problemList.ts'
export { effectLooks, sourceLabel, ViolationLine, violationRef } from './ViolationLine.tsx'
