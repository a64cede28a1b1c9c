import { type JsonObject, objectsAt, textAt } from '#shared/kube/index.ts'
import { defineWritePlugin, isRequestFor } from '../admissionPlugin.ts'

const notReadyKey = 'node.kubernetes.io/not-ready'
const unreachableKey = 'node.kubernetes.io/unreachable'
/** Default of `--default-{not-ready,unreachable}-toleration-seconds`. */
const defaultSeconds = 300

/** Taints new nodes as not ready. Source: kubernetes, plugin/pkg/admission/nodetaint. */
export const taintNodes = defineWritePlugin('TaintNodesByCondition', run => {
  if (!run.isCreate('nodes')) return run.result
  if (!run.request.isObjectKnown) return run.markNeedsObject('the node’s taints')
  const taints = objectsAt(run.spec, 'taints')
  if (taints.some(({ key, effect }) => key === notReadyKey && effect === 'NoSchedule'))
    return run.addStep('passed', `The node already has the taint ${notReadyKey}.`)
  run.patch('spec', { taints: [...taints, { key: notReadyKey, effect: 'NoSchedule' }] })
  return run.addStep('mutated', `Adds the taint ${notReadyKey}:NoSchedule, which every new node gets.`)
})

/**
 * Lets Pods tolerate a not-ready or unreachable node for 300 seconds. Source: kubernetes,
 * plugin/pkg/admission/defaulttolerationseconds.
 */
export const defaultTolerationSeconds = defineWritePlugin('DefaultTolerationSeconds', run => {
  if (!isRequestFor(run.request, 'pods')) return run.result
  if (!run.request.isObjectKnown) return run.markNeedsObject('the Pod’s tolerations')
  const tolerations = objectsAt(run.spec, 'tolerations')
  const missingKeys = [notReadyKey, unreachableKey].filter(
    key => !tolerations.some(item => tolerates(item, key)),
  )
  if (missingKeys.length === 0)
    return run.addStep('passed', 'The Pod already tolerates the not-ready and unreachable taints.')
  run.patch('spec', { tolerations: [...tolerations, ...missingKeys.map(createToleration)] })
  const reason = `Adds tolerations for ${missingKeys.join(' and ')}, with a tolerationSeconds of ${defaultSeconds} s.`
  const assumption = `The default tolerationSeconds is assumed to be ${defaultSeconds}. API server flags can change this value.`
  run.updateResult({ assumptions: [assumption] })
  return run.addStep('mutated', reason)
})

const createToleration = (key: string): JsonObject => ({
  key,
  operator: 'Exists',
  effect: 'NoExecute',
  tolerationSeconds: defaultSeconds,
})

function tolerates(toleration: JsonObject, taintKey: string): boolean {
  const key = textAt(toleration, 'key')
  const effect = textAt(toleration, 'effect')
  return (key === taintKey || key === '') && (effect === 'NoExecute' || effect === '')
}
