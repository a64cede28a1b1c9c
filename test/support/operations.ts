import type { Target } from '#main/features/operations/targets.ts'
import type { KubeObject } from '#shared/kube/index.ts'

export function targetFixture(
  kind: string,
  fields: Readonly<Record<string, unknown>> = {},
  metadata: Partial<KubeObject['metadata']> & { readonly deletionTimestamp?: string } = {},
): Target {
  const fullMetadata = { name: 'one', namespace: 'n', uid: 'u', ...metadata }
  return {
    kind,
    ref: {
      resource: { group: '', version: 'v1', resource: `${kind.toLowerCase()}s` },
      namespace: fullMetadata.namespace,
      name: fullMetadata.name,
    },
    object: { apiVersion: 'v1', kind, metadata: fullMetadata, ...fields },
  }
}
