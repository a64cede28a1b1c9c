import { type Json, type JsonObject, objectOf, objectsAt, ownValue, textAt } from '#shared/kube/index.ts'
import type { AdmissionPlugin } from '../admissionPlugin.ts'
import { updateField, withField } from '../json.ts'
import { dependsOnContent, isRequestFor, mutated, notApplicable, passed } from '../pluginResults.ts'

const notReady = 'node.kubernetes.io/not-ready'
const unreachable = 'node.kubernetes.io/unreachable'
/** Default of `--default-{not-ready,unreachable}-toleration-seconds`. */
const defaultSeconds = 300

/** Taints new nodes as not ready. Source: kubernetes, plugin/pkg/admission/nodetaint. */
export const taintNodes: AdmissionPlugin = {
  name: 'TaintNodesByCondition',
  run: (request, object) => {
    const plugin = 'TaintNodesByCondition'
    if (request.operation !== 'CREATE' || !isRequestFor(request, '', 'nodes') || object === null)
      return notApplicable(object)
    if (!request.isObjectKnown)
      return dependsOnContent(plugin, object, 'The result depends on the node’s taints')
    const spec = objectOf(ownValue(object, 'spec'))
    const taints = objectsAt(spec, 'taints')
    if (taints.some(taint => textAt(taint, 'key') === notReady && textAt(taint, 'effect') === 'NoSchedule'))
      return passed(plugin, object, `The node already has the taint ${notReady}.`)
    const added = [...listAt(spec, 'taints'), { key: notReady, effect: 'NoSchedule' }]
    const tainted = updateField(object, 'spec', before => withField(before, 'taints', added))
    return mutated(plugin, tainted, `Adds the taint ${notReady}:NoSchedule, which every new node gets.`)
  },
}

/**
 * Lets Pods tolerate a not-ready or unreachable node for 300 seconds. Source: kubernetes,
 * plugin/pkg/admission/defaulttolerationseconds.
 */
export const defaultTolerationSeconds: AdmissionPlugin = {
  name: 'DefaultTolerationSeconds',
  run: (request, object) => {
    const plugin = 'DefaultTolerationSeconds'
    const isWrite = request.operation === 'CREATE' || request.operation === 'UPDATE'
    if (!isWrite || !isRequestFor(request, '', 'pods') || object === null) return notApplicable(object)
    if (!request.isObjectKnown)
      return dependsOnContent(plugin, object, 'The result depends on the Pod’s tolerations')
    const spec = objectOf(ownValue(object, 'spec'))
    const missing = [notReady, unreachable].filter(
      key => !objectsAt(spec, 'tolerations').some(toleration => tolerates(toleration, key)),
    )
    if (missing.length === 0)
      return passed(plugin, object, 'The Pod already tolerates the not-ready and unreachable taints.')
    const added: readonly Json[] = [...listAt(spec, 'tolerations'), ...missing.map(createToleration)]
    const updated = updateField(object, 'spec', before => withField(before, 'tolerations', added))
    const seconds = `${defaultSeconds} s`
    return {
      ...mutated(
        plugin,
        updated,
        `Adds tolerations for ${missing.join(' and ')}, with a tolerationSeconds of ${seconds}.`,
      ),
      assumptions: [
        `The default tolerationSeconds is assumed to be ${defaultSeconds}. API server flags can change this value.`,
      ],
    }
  },
}

const createToleration = (key: string): JsonObject => ({
  key,
  operator: 'Exists',
  effect: 'NoExecute',
  tolerationSeconds: defaultSeconds,
})

function tolerates(toleration: JsonObject, taint: string): boolean {
  const key = textAt(toleration, 'key')
  const effect = textAt(toleration, 'effect')
  return (key === taint || key === '') && (effect === 'NoExecute' || effect === '')
}

function listAt(object: JsonObject, name: string): readonly Json[] {
  const list = ownValue(object, name)
  return Array.isArray(list) ? list : []
}
