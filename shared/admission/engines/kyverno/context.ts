import { at, fieldsOf, type KubeObject, listAt, type ObjectRef, textAt } from '#shared/kube/index.ts'

const resource = { group: '', version: 'v1', resource: 'configmaps' }

/** The ConfigMaps that the `context` entries of a policy's rules read. Names can contain variables. */
export function findContextConfigMaps(policy: KubeObject): readonly ObjectRef[] {
  return listAt(policy, 'spec', 'rules')
    .flatMap(listContextEntries)
    .map(entry => at(entry, 'configMap'))
    .map(item => ({
      resource,
      namespace: textAt(item, 'namespace') || textAt(policy, 'metadata', 'namespace') || 'default',
      name: textAt(item, 'name'),
    }))
    .filter(({ name }) => name !== '')
}

/** Whether a rule of the policy may read the ConfigMap. A name with a variable can be any name. */
export const mayReadConfigMap = (policy: KubeObject, { metadata }: KubeObject): boolean =>
  findContextConfigMaps(policy).some(ref =>
    (['namespace', 'name'] as const).every(key => ref[key].includes('{{') || ref[key] === metadata[key]),
  )

function listContextEntries(rule: unknown): readonly unknown[] {
  const loops = [rule, ...Object.values(fieldsOf(rule))].flatMap(item => listAt(item, 'foreach'))
  return [...listAt(rule, 'context'), ...loops.flatMap(listContextEntries)]
}
