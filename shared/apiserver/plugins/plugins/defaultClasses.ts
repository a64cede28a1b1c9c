import { at, type GroupVersionKind, identityOf, isSet, type KubeObject, timeAt } from '#shared/kube/index.ts'
import { type AdmissionPlugin, defineWritePlugin } from '../admissionPlugin.ts'

interface DefaultClassConfig {
  readonly classKind: GroupVersionKind
  /** Annotations that mark a class as the default. */
  readonly defaultAnnotations: readonly string[]
  /** Field of `spec` that names the class. */
  readonly field: string
  /** Legacy annotation that can also name the class. */
  readonly legacyAnnotation: string
}

/** Source: kubernetes, plugin/pkg/admission/storage/storageclass/setdefault. */
export const defaultStorageClass: AdmissionPlugin = createDefaultClassPlugin('', 'persistentvolumeclaims', {
  classKind: { group: 'storage.k8s.io', version: 'v1', kind: 'StorageClass' },
  defaultAnnotations: [
    'storageclass.kubernetes.io/is-default-class',
    'storageclass.beta.kubernetes.io/is-default-class',
  ],
  field: 'storageClassName',
  legacyAnnotation: 'volume.beta.kubernetes.io/storage-class',
})

/** Source: kubernetes, plugin/pkg/admission/network/defaultingressclass. */
export const defaultIngressClass = createDefaultClassPlugin('networking.k8s.io', 'ingresses', {
  classKind: { group: 'networking.k8s.io', version: 'v1', kind: 'IngressClass' },
  defaultAnnotations: ['ingressclass.kubernetes.io/is-default-class'],
  field: 'ingressClassName',
  legacyAnnotation: 'kubernetes.io/ingress.class',
})

function createDefaultClassPlugin(group: string, resource: string, config: DefaultClassConfig) {
  const { classKind, defaultAnnotations, field, legacyAnnotation } = config
  const { kind } = classKind
  const createdAt = (item: KubeObject): number => timeAt(item.metadata, 'creationTimestamp')
  return defineWritePlugin(`Default${kind}`, run => {
    if (!run.isCreate(resource, group)) return run.result
    if (!run.request.isObjectKnown) return run.markNeedsObject(`the object’s ${kind}`)
    if (isSet(run.spec, field) || at(run.object.metadata, 'annotations', legacyAnnotation) !== undefined)
      return run.result
    const classes = run.list(classKind, '')
    if (classes === null) return run.result
    // The list is sorted by name, which breaks ties.
    const [newest] = classes
      .filter(item => defaultAnnotations.some(key => at(item.metadata, 'annotations', key) === 'true'))
      .sort((a, b) => createdAt(b) - createdAt(a))
    if (newest === undefined) return run.addStep('passed', `There is no default ${kind}.`)
    const { name } = identityOf(newest)
    run.patch('spec', { [field]: name })
    const details = { name, field: `metadata.annotations["${defaultAnnotations[0]}"]` }
    return run.addStep('mutated', `Sets the default ${kind}, ${name}.`, details)
  })
}
