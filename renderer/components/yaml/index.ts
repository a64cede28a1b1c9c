/**
 * YAML editing: shared CodeMirror extensions, the basic `YamlEditor`, and `ManifestEditor` with validation,
 * completion and documentation. This module is large, so import it lazily.
 */
export { completionStyles } from './look.ts'
export { ManifestEditor, type ManifestEditorHandle, type ManifestEditorProps } from './ManifestEditor.tsx'
export type { EditorProblem } from './manifestView.ts'
export type { SchemaLoader } from './reader.ts'
export type { TextForm } from './reading.ts'
export { TextEditor } from './textEditor.ts'
export { viewportDecorations } from './viewportDecorations.ts'
export { YamlEditor, type YamlEditorProps } from './YamlEditor.tsx'
export { baseYamlExtensions } from './yamlLook.ts'
