/** Help for writing policies: templates, and the wording of CEL errors. */
export { describeIssue } from './issues.ts'
export { type PolicyTemplate, policyTemplates, templateManifest } from './templates.ts'
