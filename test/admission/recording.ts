import { mkdirSync, readFileSync, writeFileSync } from 'node:fs'
import { join } from 'node:path'
import type { KubeObject, ResourceInfo } from '#shared/kube/index.ts'
import type { Subject } from '#shared/rbac/request.ts'
import type { ScriptedResponse } from '../cluster/harness/index.ts'
import type { CaseRequest } from './case.ts'
import type { Observed } from './expectation.ts'

/** The API server's state before any test objects are written. */
export interface BaseState {
  readonly minor: number
  readonly user: Subject
  readonly resources: readonly ResourceInfo[]
  readonly objects: readonly KubeObject[]
  /** OpenAPI v3 documents, keyed by `apiVersion`. */
  readonly documents: Readonly<Record<string, unknown>>
}

/** A request, the state needed to simulate it, and the API server's actual response. */
export interface RecordedRequest {
  /** `case/variant/request`. */
  readonly id: string
  readonly request: CaseRequest
  /** The target object at the time of the request; null if it did not exist. */
  readonly stored: unknown
  /** Objects in addition to those in the base state. */
  readonly objects: readonly KubeObject[]
  readonly documents: Readonly<Record<string, unknown>>
  /** Scripted webhook responses, keyed by the last segment of the webhook's path. */
  readonly answers: Readonly<Record<string, ScriptedResponse>>
  /** The API server's actual response. */
  readonly seen: Observed
  /** When the request was sent, in milliseconds since the epoch. */
  readonly at: number
}

export interface Recording {
  readonly base: BaseState
  readonly requests: readonly RecordedRequest[]
}

const folder = join(import.meta.dirname, '../../test-results/admission')

/** Saves a recording so that it can be replayed without an API server. */
export function saveRecording(name: string, recording: Recording): void {
  mkdirSync(folder, { recursive: true })
  writeFileSync(join(folder, `${name}.json`), JSON.stringify(recording))
}

export function readRecording(name: string): Recording {
  return JSON.parse(readFileSync(join(folder, `${name}.json`), 'utf8')) as Recording
}
