/** Help for writing policies: templates, and the wording of CEL errors. */
export { issueInWords } from './issues.ts'
export { type PolicyTemplate, policyTemplates, templateManifest } from './templates.ts'
