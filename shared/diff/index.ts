/**
 * Structural, schema-aware object diffs. `compare` builds a diff tree, pairing fields by name and list items
 * by key. `listChanges` flattens the tree into changes that `applyChanges` can replay, and `diffLines`
 * renders it as side-by-side YAML. `printYaml` prints an object like kubectl, in a form that is safe for both
 * YAML 1.1 and 1.2 parsers.
 */
export { measureCommonEnds } from './align.ts'
export { applyChanges } from './apply.ts'
export { type Change, listChanges } from './changes.ts'
export { compare, type DiffItem, type DiffNode } from './compare.ts'
export * from './comparison.ts'
export { type DefaultRule, getDefaultRules } from './defaults.ts'
export * from './fields.ts'
export { parseIgnorePath } from './ignore.ts'
export * from './lines.ts'
export { type MergeResult, mergeThreeWay } from './merge.ts'
export * from './mergeSchema.ts'
export { printForDiff, withoutServerFields, withoutServerMetadata } from './normalize.ts'
export { pairItems } from './pairing.ts'
export { unifiedDiff } from './unified.ts'
export { type LinePath, maxImplicitKeyLength, printYaml, type YamlLine, yamlLines } from './yaml.ts'
export { needsQuotes, toYamlSafeJson, yamlKey, yamlScalar } from './yamlScalar.ts'
