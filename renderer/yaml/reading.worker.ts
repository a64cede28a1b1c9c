import { createBirpc } from 'birpc'
import type { SchemaSet } from '../../shared/diff/index.ts'
import { type Reading, readProblems, type TextForm } from './reading.ts'

const schemas = new Map<string, SchemaSet>()

const api = {
  setSchema: (key: string, schema: SchemaSet): void => void schemas.set(key, schema),
  read: (text: string, form: TextForm): Reading => readProblems(text, schemas, form),
}

export type ReaderApi = typeof api

createBirpc(api, {
  post: data => postMessage(data),
  on: listener => addEventListener('message', ({ data }) => listener(data)),
})
