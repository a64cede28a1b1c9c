import { createBirpc } from 'birpc'
import type { KindSchemaLike } from '../../shared/manifest/index.ts'
import { type Reading, readProblems, type TextForm } from './reading.ts'

const schemas = new Map<string, KindSchemaLike>()

const api = {
  setSchema: (key: string, schema: KindSchemaLike): void => void schemas.set(key, schema),
  read: (text: string, form: TextForm): Reading => readProblems(text, schemas, form),
}

export type ReaderApi = typeof api

createBirpc(api, {
  post: data => postMessage(data),
  on: listener => addEventListener('message', ({ data }) => listener(data)),
})
