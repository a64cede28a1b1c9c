import { BuiltInKinds } from '#main/offline/simulator/catalog/builtInKinds.ts'
import { once } from '#shared/async/index.ts'
import { type KubeObject, parseApiVersion, textAt } from '#shared/kube/index.ts'

const getBuiltInKinds = once(() => new BuiltInKinds())

/** `group/Kind` of common cluster-scoped kinds, whose CRDs usually come from a chart. */
const clusterScopedPattern =
  /^(?:(?:constraints|templates|mutations|expansion)\.gatekeeper\.sh\/|(?:kyverno|cert-manager|external-secrets)\.io\/Cluster|policies\.kyverno\.io\/(?!Namespaced|PolicyException)|gateway\.networking\.k8s\.io\/GatewayClass$)/

/** Knows which kinds have a namespace, from Kubernetes and the repository's CRDs. */
export class Scopes {
  readonly #custom = new Map<string, boolean>()

  constructor(crds: readonly KubeObject[]) {
    for (const { spec } of crds)
      this.#custom.set(
        `${textAt(spec, 'group')}/${textAt(spec, 'names', 'kind')}`,
        textAt(spec, 'scope') !== 'Cluster',
      )
  }

  /** Undefined if the kind is unknown. */
  isNamespaced({ apiVersion, kind }: KubeObject): boolean | undefined {
    const { group } = parseApiVersion(apiVersion)
    const builtIn =
      getBuiltInKinds().findInAnyVersion(group, kind) ?? getBuiltInKinds().findUnserved(group, kind)
    const groupKind = `${group}/${kind}`
    return (
      builtIn?.namespaced ??
      this.#custom.get(groupKind) ??
      (clusterScopedPattern.test(groupKind) ? false : undefined)
    )
  }

  /** Fills in a missing namespace, and removes that of a cluster-scoped object, as the API server does. */
  withNamespace(object: KubeObject, fallback: string): KubeObject {
    const { namespace, ...metadata } = object.metadata
    if (this.isNamespaced(object) === false) return namespace === undefined ? object : { ...object, metadata }
    return namespace ? object : { ...object, metadata: { ...metadata, namespace: fallback } }
  }
}
