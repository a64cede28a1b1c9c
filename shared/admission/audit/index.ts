/**
 * An audit: what policies do with objects that exist, in the cluster as it is or with a draft applied to it;
 * the findings, their groups, and the files they are handed out as.
 */
export { CompiledPolicies } from '../trace/compiled.ts'
export { type AuditedAnswer, Auditor, allOf, named } from './auditor.ts'
export { compareFindings } from './compare.ts'
export {
  affectedNames,
  EngineAuditor,
  generatedPolicies,
  isEngineObject,
  withEngineKinds,
} from './engines.ts'
export { type AuditReport, auditCsv, auditJson, auditSarif, engineGaps, levelOf } from './files.ts'
export { compareResults, type ImpactGroup, ImpactTally, type ImpactType } from './impact.ts'
export { capText, isViolation, ruleLabel, sourceRule } from './labels.ts'
export { applyChanges, withChanges, withDraft, withPolicies } from './overlay.ts'
export { foldByOwner, isWorkloadKind, type OwnerOf, type OwnerRow, ownerDepth } from './owners.ts'
export { hasParamKind, usesParameter, versionsOf } from './parameters.ts'
export { type LevelChange, levelChangeOf, podSecurityImpact, podSecurityResources } from './podSecurity.ts'
export { compact, onlyReported, type Reported, readConstraint, readReport } from './reported.ts'
export { engineRuleResources, resourcesOf } from './scope.ts'
export { AuditTally, sumTotals } from './tally.ts'
export type {
  AuditChange,
  AuditEffect,
  AuditedObject,
  AuditFinding,
  AuditGroup,
  AuditRemarks,
  AuditTotals,
  EngineAudit,
  EngineReport,
  NotEvaluated,
  ObjectChange,
  PlannedChanges,
} from './types.ts'
