/** The API server can report a parameter as missing although it exists. See kubernetes/kubernetes#133827. */

import type { Sources } from '#main/cluster/live/index.ts'
import type { BindingEntry, PolicyInventory } from '#shared/admission/inventory/policyInventory.ts'
import { type Denial, findDenials } from '#shared/admission/trace/denials.ts'
import type { Failure } from '#shared/kinds/index.ts'
import { getFieldManagers, itemsOf, type KubeObject, timeAt } from '#shared/kube/index.ts'
import type { CheckInput } from '#shared/policy/findings/checkInput.ts'
import { readParameters } from './policies.ts'

export interface ObservedError {
  readonly message: string
  /** Epoch milliseconds on the API server's clock. */
  readonly at: number
  /** Empty if unknown. */
  readonly namespace: string
}

interface ExistingParameter {
  readonly entry: BindingEntry
  readonly object: KubeObject
  readonly label: string
}

/** A working cache has a new object or binding within about a second. Timestamps have whole seconds. */
const cacheDelayMs = 5000

export function isMissingParameterError(message: string): boolean {
  return message.replaceAll(' ', '').includes('noparamsfoundforpolicybinding')
}

export function describeStaleCache(parameter: string): string {
  return `The API server did not find ${parameter}, which exists. If the error repeats, its parameter cache is stale, and the API server needs a restart.`
}

export function findExistingParameter(
  { attribution, namespace }: Denial,
  { bindings }: PolicyInventory,
  sources: Sources,
): ExistingParameter | null {
  const entry = bindings.find(
    ({ binding }) => binding.name === attribution.binding && attribution.phase.startsWith(binding.flavor),
  )
  if (entry?.params.type !== 'resolved') return null
  const { lookup } = entry.params
  const object = itemsOf(readParameters(sources, lookup, 'metadata')).find(
    ({ metadata }) => !lookup.perNamespace || metadata.namespace === namespace,
  )
  if (object === undefined) return null
  const name = [object.metadata.namespace, object.metadata.name].filter(Boolean).join('/')
  return { entry, object, label: `${lookup.resource.kind} ${name}` }
}

/** An error counts only if the parameter and the binding were already as they are now. */
export function findStaleCacheFailures(
  errors: readonly ObservedError[],
  input: CheckInput,
  sources: Sources,
): readonly Failure[] {
  const failures = new Map<string, Failure>()
  for (const { message, at, namespace } of errors) {
    const [denial] = findDenials(message)
    const parameter = denial && findExistingParameter({ ...denial, namespace }, input.policies, sources)
    // The time at which an object got the labels of a selector is unknown.
    if (!denial || !parameter?.entry.binding.paramRef?.name) continue
    const { ref, matchScope } = parameter.entry
    const kind = `${denial.attribution.kind}Binding`
    const objects = [
      parameter.object,
      input.getObject(kind, ref.name),
      input.getObject(denial.attribution.kind, denial.attribution.name),
    ]
    const times = objects.flatMap(object =>
      object
        ? [timeAt(object, 'metadata', 'creationTimestamp'), getFieldManagers(object)[0]?.writtenAt ?? 0]
        : [],
    )
    const id = `staleParameter|${kind}|/${ref.name}`
    if (at < Math.max(...times) + cacheDelayMs || failures.has(id)) continue
    failures.set(id, {
      id,
      code: 'staleParameter',
      state: 'degraded',
      effect: 'blocked',
      title: `A stale parameter cache makes policy ${denial.attribution.name} deny requests`,
      detail: describeStaleCache(parameter.label),
      responsibleObject: { kind, namespace: '', name: ref.name, ref },
      since: 0,
      errorKey: `policy|${denial.attribution.name}`,
      namespaces: matchScope?.isAllNamespaces === false ? matchScope.namespaces : null,
      evidence: [{ text: denial.message, observedAt: at }],
    })
  }
  return [...failures.values()]
}
