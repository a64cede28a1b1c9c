/** Some policy libraries have one binding for each action, and a namespace label such as `POLICY: warn` selects one. */
import { getEngineResources } from '#shared/admission/engines/engine.ts'
import type { EngineObjects } from '#shared/admission/engines/model.ts'
import { readSelector } from '#shared/admission/model/selectors.ts'
import { at, getListError, itemsOf, type KubeObject, textAt } from '#shared/kube/index.ts'
import { admissionGroup } from '../audit/clusterState.ts'
import type { CatalogNamespace } from '../catalog/types.ts'
import type { ActionPair } from './denyCopy.ts'
import { findOriginal, listAll, nameLabel, setField, toChanges } from './objects.ts'
import type { Changes } from './types.ts'

/** Other values, such as `prod`, are likely to have a meaning outside admission. */
const denyValuePattern = /^(deny|enforced?)$/i
const replaceableValuePattern = /^(warn(ing)?|audit|dry-?run)?$/i

/**
 * Returns a function that moves a namespace to an existing Deny binding, if changing one label does only that.
 * @param pairs bindings that differ only in their actions and namespaces
 */
export function createLabelSwitch(
  pairs: readonly ActionPair[],
  source: EngineObjects,
): (namespace: CatalogNamespace) => Changes {
  const own = pairs.flatMap(({ original, copy }) => (copy === null ? [original] : [original, copy]))
  const labels = pairs
    .flatMap(
      ({ original }) =>
        readSelector(at(original, 'spec', 'matchResources', 'namespaceSelector')).requirements,
    )
    .flatMap(({ key, values }) => values.map(value => ({ key, value })))
    .filter(
      ({ key, value }) =>
        key !== nameLabel && denyValuePattern.test(value) && !mayBeUsedElsewhere(key, own, source),
    )
  return namespace => {
    const label = labels.find(
      ({ key, value }) =>
        replaceableValuePattern.test(textAt(namespace.labels, key)) &&
        pairs.some(pair => pair.denies({ ...namespace, labels: { ...namespace.labels, [key]: value } })),
    )
    if (label === undefined) return []
    const object = findOriginal(listAll(source, '', 'Namespace'), namespace.name)
    return toChanges(object, setField(object, ['metadata', 'labels', label.key], label.value))
  }
}

function mayBeUsedElsewhere(key: string, own: readonly KubeObject[], source: EngineObjects): boolean {
  const builtIn = source.servedApis.resources.filter(
    ({ group, kind }) => group === admissionGroup || kind.endsWith('NetworkPolicy'),
  )
  const isOwn = ({ kind, metadata }: KubeObject): boolean =>
    own.some(item => item.kind === kind && item.metadata.name === metadata.name)
  // Matches whole keys, so that `example.com/pss` is not found in `example.com/pss-seccomp`.
  const mentionsKey = ({ spec, specs, webhooks }: KubeObject): boolean =>
    JSON.stringify([spec, specs, webhooks])
      .split(/[^\w./-]+/)
      .some(word => `.${word}.`.includes(`.${key}.`))
  return [...builtIn, ...getEngineResources(source.servedApis)]
    .map(({ group, kind }) => source.objects({ group, version: '', kind, namespace: '', name: '' }))
    .some(
      list =>
        list.state === 'loading' ||
        getListError(list) !== null ||
        itemsOf(list).some(item => !isOwn(item) && mentionsKey(item)),
    )
}
