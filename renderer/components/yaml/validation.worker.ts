import { createBirpc } from 'birpc'
import type { CelEditorContext } from '#renderer/components/cel/targets.ts'
import type { SchemaSet } from '#shared/diff/index.ts'
import { type ValidationMode, type ValidationResult, validateManifest } from './validation.ts'

const schemas = new Map<string, SchemaSet | null>()
let cel: CelEditorContext | null = null

const api = {
  setSchema: (key: string, schema: SchemaSet | null): void => void schemas.set(key, schema),
  setCel: (celContext: CelEditorContext | null): void => {
    cel = celContext
  },
  validate: (text: string, mode: ValidationMode): ValidationResult =>
    validateManifest(text, schemas, mode, cel),
}

export type ValidatorApi = typeof api

createBirpc(api, {
  post: data => postMessage(data),
  on: listener => addEventListener('message', ({ data }) => listener(data)),
})
