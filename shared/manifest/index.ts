/**
 * The one reader for manifests: YAML and JSON with the values that kubectl gives them, within `manifestLimits`.
 * `parseManifest` returns documents and diagnostics; `readObjects` and `readValues` stop at the first error.
 * `rangeOf` maps a path to its position, `editsFor` changes a value without touching
 * other lines, and `schemaProblems` validates a document against its schema.
 */

export { applyEdits } from './applyEdits.ts'
export { editsFor } from './edits.ts'
export { fillEmptyLabels } from './emptyLabels.ts'
export { decodeText, encodeText, type FileEncoding } from './encoding.ts'
export { Budget, LimitError, manifestLimits, tooDeep } from './limits.ts'
export { countLineFeeds, type LineGap } from './lines.ts'
export { expandLists, listItems, type ManifestObject } from './lists.ts'
export { type LocatedObject, readObjects, readValues } from './objects.ts'
export { notAnObject, parseManifest, parsePatch } from './parse.ts'
export { positionOf, rangeOf } from './place.ts'
export type { ManifestProblem, TextEdit } from './problems.ts'
export { type SchemaPlace, schemaAt } from './schema.ts'
export { problemsIn, schemaProblems } from './schemaProblems.ts'
export { type StringField, stringFields } from './stringFields.ts'
export { syntaxMessages } from './syntax/errors.ts'
export type { Anchors } from './syntax/nodes.ts'
export { findOversized } from './syntax/stream.ts'
