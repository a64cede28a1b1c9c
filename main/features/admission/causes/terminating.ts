/** Explains a request that was denied because its namespace or CRD is being deleted. */

import { formatNameList } from '#shared/admission/model/format.ts'
import type { DenialCause } from '#shared/ipc/index.ts'
import { finalizersOf } from '#shared/kinds/index.ts'
import { itemsOf } from '#shared/kube/index.ts'
import { toLookupResult } from './lookup.ts'
import {
  createKindResolver,
  type ErrorInput,
  findMentions,
  readMentions,
  toNamedTarget,
} from './namedObjects.ts'

const maxInstances = 5

/** Null unless the namespace is known to be terminating. */
export function findTerminatingNamespace({ sources, namespace }: ErrorInput): DenialCause | null {
  const info = createKindResolver(sources)('namespaces')
  const { lists, items } = readMentions(
    info && namespace ? [{ info, namespace: '', name: namespace }] : [],
    sources,
  )
  const targets = items
    .filter(({ object }) => object.metadata.deletionTimestamp)
    .map(item => toNamedTarget(item, 'The namespace is being deleted, and accepts no new objects.'))
  const cause = toLookupResult(`Namespace ${namespace}`, lists, targets)
  return cause.state === 'found' || cause.state === 'loading' ? cause : null
}

export function findTerminatingCrd(input: ErrorInput): DenialCause {
  const { sources } = input
  const resolve = createKindResolver(sources)
  const crdInfo = resolve('customresourcedefinitions')
  const crds = sources.readKind('apiextensions.k8s.io', 'CustomResourceDefinition', { format: 'metadata' })
  // Older API servers do not name the resource.
  const names = findMentions(input).map(({ info }) => `${info.resource}.${info.group}`)
  const lists = [crds]
  const targets = itemsOf(crds)
    .filter(
      ({ metadata }) => metadata.deletionTimestamp && (names.length === 0 || names.includes(metadata.name)),
    )
    .flatMap(crd => {
      const info = resolve(crd.metadata.name)
      if (!info || !crdInfo) return []
      const instances = sources.read({ info, format: 'metadata', allowPartial: true })
      lists.push(instances)
      return [
        toNamedTarget(
          { info: crdInfo, object: crd },
          'The CRD is being deleted, and waits until all its objects are gone.',
        ),
        ...itemsOf(instances)
          .filter(object => finalizersOf(object).length > 0)
          .slice(0, maxInstances)
          .map(object =>
            toNamedTarget({ info, object }, `Waits for finalizer ${formatNameList(finalizersOf(object))}.`),
          ),
      ]
    })
  const cause = toLookupResult('A terminating CRD', lists, targets)
  return cause.state === 'found' ? { ...cause, note: '' } : cause
}
