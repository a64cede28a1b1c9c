import { createBirpc } from 'birpc'
import type { CelSetup } from '#renderer/components/cel/targets.ts'
import type { SchemaSet } from '#shared/diff/index.ts'
import { type TextForm, type ValidationResult, validateManifest } from './validation.ts'

const schemas = new Map<string, SchemaSet | null>()
let cel: CelSetup | null = null

const api = {
  setSchema: (key: string, schema: SchemaSet | null): void => void schemas.set(key, schema),
  setCel: (setup: CelSetup | null): void => {
    cel = setup
  },
  validate: (text: string, form: TextForm): ValidationResult => validateManifest(text, schemas, form, cel),
}

export type ValidatorApi = typeof api

createBirpc(api, {
  post: data => postMessage(data),
  on: listener => addEventListener('message', ({ data }) => listener(data)),
})
