/**
 * Validation of a CustomResourceDefinition: its name, and whether its CEL rules compile and fit the cost budget
 * (`definitionProblems`). Source: apiextensions-apiserver, pkg/apis/apiextensions/validation.
 */
export { definitionProblems } from './problems.ts'
