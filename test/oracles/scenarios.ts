/** Each scenario has its policies in `fixtures/NAME.yaml` and its recording in `test/cases/engines/NAME.json`. */
import type { EngineId } from '#shared/admission/engines/model.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { classicObjects, classicRequests } from './classicRequests.ts'
import { type OracleRequest, seededRequests, storedObjects } from './requests.ts'
import { storedWorkloads, subresourceRequests } from './subresourceRequests.ts'

export interface Scenario {
  readonly engine: EngineId
  /** The objects that exist before the policies. */
  readonly storedObjects: readonly KubeObject[]
  /** Whether the recording must wait for the controller to generate a native binding. */
  readonly generatesBinding?: boolean
  getRequests(seed: number): readonly OracleRequest[]
}

const seeded = { storedObjects, getRequests: seededRequests }
const subresources = { storedObjects: storedWorkloads, getRequests: subresourceRequests }

export const scenarios = {
  kyverno: { ...seeded, engine: 'kyverno', generatesBinding: true },
  'kyverno-classic': { engine: 'kyverno', storedObjects: classicObjects, getRequests: classicRequests },
  'kyverno-exceptions': { ...seeded, engine: 'kyverno' },
  'kyverno-subresources': { ...subresources, engine: 'kyverno' },
  gatekeeper: { ...seeded, engine: 'gatekeeper', generatesBinding: true },
  'gatekeeper-expansion': { ...seeded, engine: 'gatekeeper' },
  'gatekeeper-subresources': { ...subresources, engine: 'gatekeeper' },
} satisfies Record<string, Scenario>
