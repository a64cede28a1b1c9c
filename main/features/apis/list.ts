import type { Sources } from '#main/cluster/live/index.ts'
import type { ApiEntry, ApiList } from '#shared/ipc/index.ts'
import { crdRef, getCrdVersions, healthOf, managedBy } from '#shared/kinds/index.ts'
import {
  isSet,
  itemsOf,
  type KubeObject,
  type ObjectListState,
  type Resource,
  textAt,
  toSourceLoadState,
} from '#shared/kube/index.ts'

const apiServiceResource = { group: 'apiregistration.k8s.io', version: 'v1', resource: 'apiservices' }

export const readCrds = (sources: Sources): ObjectListState =>
  sources.readKind('apiextensions.k8s.io', 'CustomResourceDefinition')

export function readApis(sources: Sources): ApiList {
  const crds = readCrds(sources)
  const apiServices = sources.readKind(apiServiceResource.group, 'APIService')
  return {
    sources: [
      toSourceLoadState('CustomResourceDefinition', crds),
      toSourceLoadState('APIService', apiServices),
    ],
    entries: [...itemsOf(crds), ...itemsOf(apiServices)].map(toEntry),
  }
}

/** Reading a deprecated version sets the API server's deprecation metric. The storage version needs no conversion. */
export function chooseResource(crd: KubeObject): Resource | null {
  const { served, deprecated, storage } = getCrdVersions(crd)
  const candidates = [storage, ...served].filter(name => served.includes(name))
  const version = candidates.find(name => !deprecated.includes(name)) ?? candidates[0]
  if (version === undefined) return null
  return { group: textAt(crd, 'spec', 'group'), version, resource: textAt(crd, 'spec', 'names', 'plural') }
}

function toEntry(object: KubeObject): ApiEntry {
  const { name } = object.metadata
  const isCrd = object.kind !== 'APIService'
  const versions = getCrdVersions(object)
  return {
    type: isCrd ? 'CRD' : 'APIService',
    ref: isCrd ? crdRef(name) : { resource: apiServiceResource, namespace: '', name },
    versions: isCrd ? versions : { ...versions, served: [textAt(object, 'spec', 'version')] },
    resource: chooseResource(object),
    hasBackend:
      isSet(object, 'spec', 'service') || textAt(object, 'spec', 'conversion', 'strategy') === 'Webhook',
    health: healthOf(object),
    owner: managedBy(object),
    releaseNamespace: textAt(object, 'metadata', 'annotations', 'meta.helm.sh/release-namespace'),
  }
}
