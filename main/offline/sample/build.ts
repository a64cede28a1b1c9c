import { SnapshotStore } from '#main/offline/simulator/store/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { addApplications } from './applications.ts'
import { addBaseObjects } from './baseObjects.ts'
import { SampleBuilder } from './builder.ts'
import { addCrds } from './crds.ts'
import { addEnginePolicies } from './enginePolicies.ts'
import { addFlowControl } from './flowControl.ts'
import { addIncidents } from './incidents.ts'
import { getStoredResource } from './kinds.ts'
import { addMutatingPolicies } from './mutatingPolicies.ts'
import { addPayments } from './payments.ts'
import { addPlatform } from './platform.ts'
import { addPolicyEngines } from './policyEngines.ts'
import { addShop } from './shop.ts'
import { addSigningRequests } from './signingRequests.ts'
import { addUpgradeExamples } from './upgrades.ts'
import { addValidatingPolicies } from './validatingPolicies.ts'
import { addWebhooks } from './webhooks.ts'

/** All objects of the sample cluster as they are at `now` (milliseconds since the epoch). */
export function sampleObjects(now: number): readonly KubeObject[] {
  const builder = new SampleBuilder(now)
  addBaseObjects(builder)
  addCrds(builder)
  addPlatform(builder)
  addShop(builder)
  addPayments(builder)
  addApplications(builder)
  addSigningRequests(builder)
  addWebhooks(builder)
  addValidatingPolicies(builder)
  addMutatingPolicies(builder)
  addIncidents(builder)
  addPolicyEngines(builder)
  addEnginePolicies(builder)
  addFlowControl(builder)
  addUpgradeExamples(builder)
  return builder.objects
}

export function createSampleStore(now: number): SnapshotStore {
  const store = new SnapshotStore({ firstVersion: 481_516 })
  for (const object of sampleObjects(now)) store.load(getStoredResource(object), object)
  return store
}
