/** Kyverno and Gatekeeper as a catalog source, and their problems. Separate, so that the renderer does not load the engines. */
export { engineCluster, engineProblems } from './problems.ts'
export { withEnginePolicies } from './source.ts'
