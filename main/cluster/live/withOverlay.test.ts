import { expect, it, vi } from 'vitest'
import { itemsOf, type KubeObject } from '#shared/kube/index.ts'
import { Overlay } from '#shared/overlay/index.ts'
import type { Sources } from './sources.ts'
import { withOverlay } from './withOverlay.ts'

const crd: KubeObject = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'gadgets.example.com' },
  spec: {
    group: 'example.com',
    names: { kind: 'Gadget', plural: 'gadgets' },
    versions: [{ name: 'v1', served: true }],
  },
}
const gadget: KubeObject = { apiVersion: 'example.com/v1', kind: 'Gadget', metadata: { name: 'red' } }

it('serves the kind of a planned CRD through stacked overlays, without watching it', () => {
  const live: Sources = {
    servedApis: { resources: [], failedGroups: new Set() },
    read: vi.fn(),
    readKind: () => ({ state: 'notServed' }),
    now: 0,
  }
  const sources = [crd, gadget].reduce(
    (lower, after) => withOverlay(lower, new Overlay([{ before: null, after }])),
    live,
  )
  expect(sources.servedApis.resources.flatMap(info => itemsOf(sources.read({ info })))).toEqual([gadget])
  expect(itemsOf(sources.readKind('example.com', 'Gadget'))).toEqual([gadget])
  expect(live.read).not.toHaveBeenCalled()
})
