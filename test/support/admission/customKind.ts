import { readCustomKind } from '#shared/apiserver/schema/crd.ts'
import type { CustomKind } from '#shared/apiserver/schema/customResource.ts'
import type { JsonObject } from '#shared/kube/index.ts'

/** Creates a CRD for `Thing` in the group `example.com`. */
export function createThingCrd(schema: unknown, overrides: Readonly<Record<string, unknown>> = {}): object {
  return {
    spec: {
      group: 'example.com',
      scope: 'Namespaced',
      names: { kind: 'Thing' },
      versions: [{ name: 'v1', schema: { openAPIV3Schema: schema }, subresources: { status: {} } }],
      ...overrides,
    },
  }
}

/** Creates a kind whose `spec` has these properties. `overrides` extends the `spec` schema. */
export function createThingKind(
  properties: unknown,
  overrides: Readonly<Record<string, unknown>> = {},
): CustomKind {
  const schema = { type: 'object', properties: { spec: { type: 'object', properties, ...overrides } } }
  const customKind = readCustomKind(createThingCrd(schema), 'v1')
  if (customKind === null) throw new Error('CRD has no version v1')
  return customKind
}

export const createThing = (spec: unknown, metadata: object = {}): JsonObject =>
  ({
    apiVersion: 'example.com/v1',
    kind: 'Thing',
    metadata: { name: 't', namespace: 'n', ...metadata },
    spec,
  }) as unknown as JsonObject
