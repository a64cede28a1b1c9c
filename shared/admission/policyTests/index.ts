/**
 * Policy tests without a cluster. `readSuite` turns a Kyverno test, a gator suite or a native PolicyTest into cases,
 * and `writePolicyTest` writes a PolicyTest for a traced request. The caller reads files and runs Rego.
 */

export { readSuite } from './read.ts'
export { writePolicyTest } from './save.ts'
export { type BuiltIns, type CaseResult, type Suite, SuiteError, type Validation } from './suite.ts'
export { testRequest, testWorld } from './world.ts'
