/** CEL inside YAML: where the expressions are, and their completion. The editor and the Playground share it. */
export type { CompletionSources } from './completion.ts'
export { completeCel, placeAtCursor } from './completionSource.ts'
export { type ExpressionPlace, expressionPlaces, issueRange, wholePlace } from './places.ts'
