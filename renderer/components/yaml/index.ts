/**
 * YAML editing: shared CodeMirror extensions, the basic `YamlEditor`, and `ManifestEditor` with validation,
 * completion and documentation. This module is large, so import it lazily.
 */
export { completionStyles } from './appearance.ts'
export { baseYamlExtensions } from './baseExtensions.ts'
export { HintWidget } from './hintWidget.ts'
export { ManifestEditor, type ManifestEditorHandle, type ManifestEditorProps } from './ManifestEditor.tsx'
export type { EditorProblem } from './manifestView.ts'
export { TextEditor } from './textEditor.ts'
export { useTextEditor } from './useTextEditor.ts'
export type { ValidationMode } from './validation.ts'
export type { SchemaLoader } from './validator.ts'
export { viewportDecorations } from './viewportDecorations.ts'
export { YamlEditor, type YamlEditorProps } from './YamlEditor.tsx'
