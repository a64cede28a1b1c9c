/** RBAC: the authorizer, questions about all subjects, escalation paths, and flow control. */
export * from './authorize.ts'
export * from './bindingChecks.ts'
export * from './changes.ts'
export * from './escalation.ts'
export { type AccountUse, escalationRules } from './escalationRules.ts'
export * from './flowControl.ts'
export * from './heldRules.ts'
export {
  AccessModel,
  type Binding,
  findGrant,
  type Grant,
  type RbacRef,
  type SubjectGrants,
} from './model.ts'
export * from './permissions.ts'
export * from './roleRule.ts'
export * from './scope.ts'
export * from './subjects.ts'
