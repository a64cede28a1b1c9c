import { type Sources, trackLoadingKinds } from '#main/cluster/live/index.ts'
import {
  buildPolicyInventory,
  type PolicyInventory,
  type PolicySnapshot,
} from '#shared/admission/inventory/policyInventory.ts'
import type { ParamLookup } from '#shared/admission/model/params.ts'
import { formatSelectorQuery } from '#shared/admission/model/selectors.ts'
import type { ObjectListState } from '#shared/kube/index.ts'
import { admissionGroup } from '#shared/policy/audit/clusterState.ts'

export const policyKinds = ['ValidatingAdmissionPolicy', 'MutatingAdmissionPolicy']
export const bindingKinds = policyKinds.map(kind => `${kind}Binding`)
export const webhookKinds = ['ValidatingWebhookConfiguration', 'MutatingWebhookConfiguration']

export const isAdmissionKind = (kind: string): boolean =>
  [...policyKinds, ...bindingKinds, ...webhookKinds].includes(kind)

/** Builds the policy inventory. Reads only the parameter objects that bindings reference. */
export function readPolicies(sources: Sources): PolicyInventory {
  return trackLoadingKinds(sources, tracked => buildPolicyInventory(readPolicySnapshot(tracked)))
}

export function readPolicySnapshot(sources: Sources): PolicySnapshot {
  return {
    policies: {
      validating: sources.readKind(admissionGroup, 'ValidatingAdmissionPolicy'),
      mutating: sources.readKind(admissionGroup, 'MutatingAdmissionPolicy'),
    },
    bindings: {
      validating: sources.readKind(admissionGroup, 'ValidatingAdmissionPolicyBinding'),
      mutating: sources.readKind(admissionGroup, 'MutatingAdmissionPolicyBinding'),
    },
    namespaces: sources.readKind('', 'Namespace', { format: 'metadata' }),
    servedApis: sources.servedApis,
    // Metadata is enough to check that a parameter exists, and avoids reading Secret values.
    parameters: lookup => readParameters(sources, lookup, 'metadata'),
  }
}

export function readParameters(
  sources: Sources,
  lookup: ParamLookup,
  format: 'metadata' | 'object',
): ObjectListState {
  return sources.read({
    info: lookup.resource,
    namespace: lookup.namespace,
    labelSelector: lookup.selector === null ? '' : (formatSelectorQuery(lookup.selector) ?? ''),
    fieldSelector: lookup.name === '' ? '' : `metadata.name=${lookup.name}`,
    ...(format === 'metadata' && { format }),
  })
}
