import { type GraphResource, podKind, toLinkedObject } from '#main/cluster/model/index.ts'
import type { Explanation, RuleContext } from './causes.ts'

/** `Pod "NAME"`, `pod NAMESPACE/NAME` or `pod/NAME`. */
const podPattern = /\b[Pp]ods?[ /]["']?(?:([a-z\d-]+)\/)?([a-z\d](?:[a-z\d.-]*[a-z\d])?)/g
const podsByName = new WeakMap<RuleContext, ReadonlyMap<string, readonly GraphResource[]>>()

/** An object whose status message names a failing Pod has the cause of that Pod. */
export function explainNamedPod(
  resource: GraphResource,
  message: string,
  context: RuleContext,
): Explanation | null {
  for (const [, namespace = resource.namespace, name = ''] of message.matchAll(podPattern)) {
    const [pod, ...others] = findCandidates(name, context).filter(
      item => namespace === '' || item.namespace === namespace,
    )
    const explanation = pod !== undefined && others.length === 0 ? context.explain(pod) : null
    if (explanation !== null)
      return {
        ...explanation,
        chain: [toLinkedObject(resource), ...(explanation.chain ?? [explanation.cause.responsibleObject])],
      }
  }
  return null
}

function findCandidates(name: string, context: RuleContext): readonly GraphResource[] {
  const pods =
    podsByName.get(context) ??
    Map.groupBy(
      [...context.candidates].filter(({ kind }) => kind === podKind),
      pod => pod.name,
    )
  podsByName.set(context, pods)
  return pods.get(name) ?? []
}
