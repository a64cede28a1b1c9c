import { at, fieldsOf, type KubeObject, listAt, type ObjectRef, textAt } from '#shared/kube/index.ts'

const resource = { group: '', version: 'v1', resource: 'configmaps' }

/** The ConfigMaps that the `context` entries of a policy's rules read. Names can contain variables. */
export function findContextConfigMaps(policy: KubeObject): readonly ObjectRef[] {
  return listAt(policy, 'spec', 'rules')
    .flatMap(listContextEntries)
    .map(entry => at(entry, 'configMap'))
    .map(item => ({
      resource,
      namespace: textAt(item, 'namespace') || 'default',
      name: textAt(item, 'name'),
    }))
    .filter(({ name }) => name !== '')
}

function listContextEntries(rule: unknown): readonly unknown[] {
  const loops = [rule, ...Object.values(fieldsOf(rule))].flatMap(item => listAt(item, 'foreach'))
  return [...listAt(rule, 'context'), ...loops.flatMap(listContextEntries)]
}
