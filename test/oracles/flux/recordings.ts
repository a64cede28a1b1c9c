import { readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync, gzipSync } from 'node:zlib'

const pathOf = (name: string): string => join(import.meta.dirname, `../../cases/engines/flux-${name}.json.gz`)

export const readRecording = <Recording>(name: string): Recording =>
  JSON.parse(gunzipSync(readFileSync(pathOf(name))).toString())

export const writeRecording = (name: string, recording: unknown): void =>
  writeFileSync(pathOf(name), gzipSync(JSON.stringify(recording)))
