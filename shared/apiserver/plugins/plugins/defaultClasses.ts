import type { ClusterState } from '#shared/apiserver/request/types.ts'
import {
  checkIncomplete,
  compareNames,
  fieldsOf,
  type GroupVersionKind,
  identityOf,
  isSet,
  type JsonObject,
  type KubeObject,
  listObjects,
  objectOf,
  ownValue,
  stringOf,
} from '#shared/kube/index.ts'
import type { AdmissionPlugin, PluginResult } from '../admissionPlugin.ts'
import { updateField, withField } from '../json.ts'
import {
  dependsOnContent,
  isRequestFor,
  mutated,
  notApplicable,
  passed,
  unknownResult,
} from '../pluginResults.ts'

interface DefaultClassConfig {
  readonly plugin: string
  readonly classKind: GroupVersionKind
  /** Annotations that mark a class as the default. */
  readonly defaultAnnotations: readonly string[]
  /** Field of `spec` that names the class. */
  readonly field: string
  /** Legacy annotation that can also name the class. */
  readonly legacyAnnotation: string
  readonly label: string
}

/** Source: kubernetes, plugin/pkg/admission/storage/storageclass/setdefault. */
export const defaultStorageClass: AdmissionPlugin = createDefaultClassPlugin('', 'persistentvolumeclaims', {
  plugin: 'DefaultStorageClass',
  classKind: { group: 'storage.k8s.io', version: 'v1', kind: 'StorageClass' },
  defaultAnnotations: [
    'storageclass.kubernetes.io/is-default-class',
    'storageclass.beta.kubernetes.io/is-default-class',
  ],
  field: 'storageClassName',
  legacyAnnotation: 'volume.beta.kubernetes.io/storage-class',
  label: 'StorageClass',
})

/** Source: kubernetes, plugin/pkg/admission/network/defaultingressclass. */
export const defaultIngressClass: AdmissionPlugin = createDefaultClassPlugin(
  'networking.k8s.io',
  'ingresses',
  {
    plugin: 'DefaultIngressClass',
    classKind: { group: 'networking.k8s.io', version: 'v1', kind: 'IngressClass' },
    defaultAnnotations: ['ingressclass.kubernetes.io/is-default-class'],
    field: 'ingressClassName',
    legacyAnnotation: 'kubernetes.io/ingress.class',
    label: 'IngressClass',
  },
)

function createDefaultClassPlugin(
  group: string,
  resource: string,
  config: DefaultClassConfig,
): AdmissionPlugin {
  return {
    name: config.plugin,
    run: (request, object, cluster) => {
      if (request.operation !== 'CREATE' || !isRequestFor(request, group, resource) || object === null)
        return notApplicable(object)
      if (!request.isObjectKnown)
        return dependsOnContent(config.plugin, object, `The result depends on the object’s ${config.label}`)
      return setDefault(object, cluster, config)
    },
  }
}

function setDefault(object: JsonObject, cluster: ClusterState, config: DefaultClassConfig): PluginResult {
  const annotations = objectOf(ownValue(objectOf(ownValue(object, 'metadata')), 'annotations'))
  const hasClassName = isSet(objectOf(ownValue(object, 'spec')), config.field)
  if (hasClassName || ownValue(annotations, config.legacyAnnotation) !== undefined)
    return notApplicable(object)
  const list = listObjects(cluster, config.classKind, '')
  const missing = checkIncomplete(list)
  if (list.state === 'unknown' || missing !== null)
    return unknownResult(config.plugin, object, missing ?? { state: 'unknown', reason: '' })
  const name = findNewestDefault(list.items, config.defaultAnnotations)
  if (name === null) return passed(config.plugin, object, `There is no default ${config.label}.`)
  const field = `metadata.annotations["${config.defaultAnnotations[0]}"]`
  const updated = updateField(object, 'spec', spec => withField(spec, config.field, name))
  return mutated(config.plugin, updated, `Sets the default ${config.label}, ${name}.`, { name, field })
}

/** Picks the newest default class, breaking ties by name. */
function findNewestDefault(
  classes: readonly KubeObject[],
  defaultAnnotations: readonly string[],
): string | null {
  const defaults = classes.filter(item => {
    const annotations = fieldsOf(fieldsOf(item.metadata).annotations)
    return defaultAnnotations.some(key => ownValue(annotations, key) === 'true')
  })
  const createdAt = (item: KubeObject): number =>
    Date.parse(stringOf(fieldsOf(item.metadata).creationTimestamp)) || 0
  const [first] = defaults.toSorted(
    (a, b) => createdAt(b) - createdAt(a) || compareNames(identityOf(a).name, identityOf(b).name),
  )
  return first === undefined ? null : identityOf(first).name
}
