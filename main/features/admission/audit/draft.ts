import { isMapping, type KubeObject } from '#shared/kube/index.ts'
import { invalidManifest, type ManifestResult } from '../trace/manifest.ts'

export type Draft =
  | { readonly type: 'draft'; readonly objects: readonly KubeObject[] }
  | Extract<ManifestResult, { type: 'invalid' }>

/** Converts a manifest to a draft. Every object must have an apiVersion, kind and name. */
export function toDraft(manifest: ManifestResult): Draft {
  if (manifest.type === 'invalid') return manifest
  const objects: KubeObject[] = []
  for (const { object, line } of manifest.objects) {
    const { apiVersion, kind, metadata } = object
    const name = isMapping(metadata) ? metadata.name : undefined
    if (typeof apiVersion !== 'string' || typeof kind !== 'string')
      return invalidManifest('An object in the draft is missing apiVersion or kind.', line)
    if (typeof name !== 'string' || name === '')
      return invalidManifest('An object in the draft has no name.', line)
    objects.push(stripServerMetadata(object))
  }
  return objects.length > 0 ? { type: 'draft', objects } : invalidManifest('The draft contains no objects.')
}

/** Strips server-set metadata, so that the draft is not mistaken for the stored object. */
export function stripServerMetadata(object: Readonly<Record<string, unknown>>): KubeObject {
  const {
    uid: _uid,
    resourceVersion: _version,
    generation: _generation,
    managedFields: _fields,
    ...metadata
  } = object.metadata as Readonly<Record<string, unknown>>
  return { ...object, metadata } as unknown as KubeObject
}

/** Creates a binding for each unbound draft policy, so that it can be evaluated. */
export function createMissingBindings(
  draft: readonly KubeObject[],
  bindings: readonly KubeObject[],
): readonly KubeObject[] {
  const bindingKeys = new Set(
    [...bindings, ...draft.filter(({ kind }) => kind.endsWith('AdmissionPolicyBinding'))].map(
      ({ kind, spec }) => `${kind} ${isMapping(spec) ? String(spec.policyName) : ''}`,
    ),
  )
  return draft
    .filter(
      ({ kind, metadata }) =>
        /AdmissionPolicy$/.test(kind) && !bindingKeys.has(`${kind}Binding ${metadata.name}`),
    )
    .map(({ apiVersion, kind, metadata }) => ({
      apiVersion,
      kind: `${kind}Binding`,
      metadata: { name: `${metadata.name}-trial` },
      spec: {
        policyName: metadata.name,
        ...(kind.startsWith('Validating') ? { validationActions: ['Deny'] } : {}),
      },
    }))
}
