import { stringOf } from '#shared/kube/index.ts'
import { DecodeError, type Fields } from '../read.ts'
import { getTemplateLabels } from './pods.ts'
import {
  copyMap,
  type DefaultingRule,
  defaultedByParent,
  dropAnnotations,
  ensureChild,
  getChild,
  getChildren,
  isEmpty,
  setDefault,
} from './rule.ts'

/** An object without labels inherits its template's labels. */
function inheritTemplateLabels(fields: Fields): void {
  const labels = getTemplateLabels(getChild(fields, 'spec'))
  if (labels === undefined || !isEmpty(getChild(getChild(fields, 'metadata'), 'labels'))) return
  ensureChild(fields, 'metadata').labels = copyMap(labels)
}

/** Defaults `rollingUpdate` only for the RollingUpdate strategy. Explicit values are preserved. */
const rollingUpdateRule = (defaults: Readonly<Record<string, string | number>>): DefaultingRule => ({
  overrides: ['rollingUpdate'],
  apply: fields => {
    const isRolling = fields.type === 'RollingUpdate'
    const update = isRolling ? ensureChild(fields, 'rollingUpdate') : getChild(fields, 'rollingUpdate')
    if (update === undefined) return
    // These are not pointers in the API server's Go type, so they become 0 with other strategies.
    for (const [name, value] of Object.entries(defaults)) setDefault(update, name, isRolling ? value : 0)
  },
})

const statefulSetUpdateRule: DefaultingRule = {
  overrides: ['rollingUpdate', 'type'],
  apply: fields => {
    if (fields.type === undefined) {
      fields.type = 'RollingUpdate'
      ensureChild(fields, 'rollingUpdate')
    }
    const update = getChild(fields, 'rollingUpdate')
    if (update !== undefined) setDefault(update, 'partition', 0)
  },
}

/** Normalizes an annotation that the API server's internal Go type stores as an int64. */
function normalizeInt64(annotation: string): string {
  const number = /^[+-]?0{0,99}\d{1,19}$/.test(annotation) ? BigInt(annotation.replace('+', '')) : null
  if (number === null || BigInt.asIntN(64, number) !== number) {
    throw new DecodeError(`strconv.ParseInt: parsing ${JSON.stringify(annotation)}: invalid syntax`)
  }
  return `${number}`
}

const rollbackAnnotation = 'deprecated.deployment.rollback.to'
const deploymentRule: DefaultingRule = {
  apply: fields => {
    const annotations = getChild(getChild(fields, 'metadata'), 'annotations')
    if (annotations?.[rollbackAnnotation] === undefined) return
    const revision = stringOf(annotations[rollbackAnnotation])
    if (revision === '') dropAnnotations(fields, [rollbackAnnotation])
    else annotations[rollbackAnnotation] = normalizeInt64(revision)
  },
}

const generationAnnotation = 'deprecated.daemonset.template.generation'
const daemonSetRule: DefaultingRule = {
  apply: fields => {
    const annotations = ensureChild(ensureChild(fields, 'metadata'), 'annotations')
    const value = annotations[generationAnnotation]
    annotations[generationAnnotation] = value === undefined ? '0' : normalizeInt64(stringOf(value))
  },
}

const statefulSetSpecRule: DefaultingRule = {
  apply: fields => {
    for (const claim of getChildren(fields, 'volumeClaimTemplates')) {
      claim.apiVersion = 'v1'
      claim.kind = 'PersistentVolumeClaim'
    }
  },
}

const maxInt32 = 2 ** 31 - 1

const jobRule: DefaultingRule = {
  apply: fields => {
    const spec = ensureChild(fields, 'spec')
    if (spec.completions === undefined && spec.parallelism === undefined) spec.completions = 1
    setDefault(spec, 'parallelism', 1)
    setDefault(spec, 'backoffLimit', spec.backoffLimitPerIndex === undefined ? 6 : maxInt32)
    inheritTemplateLabels(fields)
    setDefault(spec, 'completionMode', 'NonIndexed')
    setDefault(spec, 'suspend', false)
    setDefault(
      spec,
      'podReplacementPolicy',
      spec.podFailurePolicy === undefined ? 'TerminatingOrFailed' : 'Failed',
    )
    setDefault(spec, 'manualSelector', false)
  },
}

const replicationControllerRule: DefaultingRule = {
  apply: fields => {
    const spec = ensureChild(fields, 'spec')
    const labels = getTemplateLabels(spec)
    if (labels !== undefined && isEmpty(getChild(spec, 'selector'))) spec.selector = copyMap(labels)
    inheritTemplateLabels(fields)
  },
}

export const workloadRules: readonly (readonly [string, DefaultingRule])[] = [
  ['Deployment', deploymentRule],
  ['DaemonSet', daemonSetRule],
  ['DeploymentStrategy', rollingUpdateRule({ maxUnavailable: '25%', maxSurge: '25%' })],
  ['RollingUpdateDeployment', defaultedByParent('maxUnavailable', 'maxSurge')],
  ['DaemonSetUpdateStrategy', rollingUpdateRule({ maxUnavailable: 1, maxSurge: 0 })],
  ['RollingUpdateDaemonSet', defaultedByParent('maxUnavailable', 'maxSurge')],
  ['StatefulSetUpdateStrategy', statefulSetUpdateRule],
  ['RollingUpdateStatefulSetStrategy', defaultedByParent('partition')],
  ['StatefulSetSpec', statefulSetSpecRule],
  ['Job', jobRule],
  ['ReplicationController', replicationControllerRule],
]
