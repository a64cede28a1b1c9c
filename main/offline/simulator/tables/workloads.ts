import { jobStatus } from '#shared/kinds/index.ts'
import { at, formatAge, type KubeObject, listAt } from '#shared/kube/index.ts'
import { toInteger, toText } from './cells.ts'
import { ageCell, objectAge } from './duration.ts'
import { booleanCell, containerCells, labelsCell, type Printer, selectorCell } from './print.ts'

const getTemplate = (object: KubeObject): unknown => at(object, 'spec', 'template')
const getStatusCount = (object: KubeObject, field: string): number => toInteger(at(object, 'status', field))

const printDeployment: Printer = (object, now) => [
  `${getStatusCount(object, 'readyReplicas')}/${toInteger(at(object, 'spec', 'replicas'))}`,
  getStatusCount(object, 'updatedReplicas'),
  getStatusCount(object, 'availableReplicas'),
  objectAge(object, now),
  ...containerCells(getTemplate(object)),
  selectorCell(at(object, 'spec', 'selector')),
]

const printReplicaSet: Printer = (object, now) => [
  toInteger(at(object, 'spec', 'replicas')),
  getStatusCount(object, 'replicas'),
  getStatusCount(object, 'readyReplicas'),
  objectAge(object, now),
  ...containerCells(getTemplate(object)),
  selectorCell(at(object, 'spec', 'selector')),
]

const printStatefulSet: Printer = (object, now) => [
  `${getStatusCount(object, 'readyReplicas')}/${toInteger(at(object, 'spec', 'replicas'))}`,
  objectAge(object, now),
  ...containerCells(getTemplate(object)),
]

const printDaemonSet: Printer = (object, now) => [
  getStatusCount(object, 'desiredNumberScheduled'),
  getStatusCount(object, 'currentNumberScheduled'),
  getStatusCount(object, 'numberReady'),
  getStatusCount(object, 'updatedNumberScheduled'),
  getStatusCount(object, 'numberAvailable'),
  labelsCell(at(getTemplate(object), 'spec', 'nodeSelector')),
  objectAge(object, now),
  ...containerCells(getTemplate(object)),
  selectorCell(at(object, 'spec', 'selector')),
]

function formatJobCompletions(job: KubeObject): string {
  const succeeded = getStatusCount(job, 'succeeded')
  const completions = at(job, 'spec', 'completions')
  if (typeof completions === 'number') return `${succeeded}/${completions}`
  const parallelism = toInteger(at(job, 'spec', 'parallelism'))
  return parallelism > 1 ? `${succeeded}/1 of ${parallelism}` : `${succeeded}/1`
}

function formatJobDuration(job: KubeObject, now: number): string {
  const startedAt = Date.parse(toText(at(job, 'status', 'startTime')))
  if (Number.isNaN(startedAt)) return ''
  const completedAt = Date.parse(toText(at(job, 'status', 'completionTime')))
  return formatAge((Number.isNaN(completedAt) ? now : completedAt) - startedAt)
}

const printJob: Printer = (object, now) => [
  jobStatus(object),
  formatJobCompletions(object),
  formatJobDuration(object, now),
  objectAge(object, now),
  ...containerCells(getTemplate(object)),
  selectorCell(at(object, 'spec', 'selector')),
]

const printCronJob: Printer = (object, now) => {
  const lastScheduleTime = at(object, 'status', 'lastScheduleTime')
  const jobSpec = at(object, 'spec', 'jobTemplate', 'spec')
  return [
    toText(at(object, 'spec', 'schedule')),
    toText(at(object, 'spec', 'timeZone'), '<none>'),
    booleanCell(at(object, 'spec', 'suspend')),
    listAt(object, 'status', 'active').length,
    lastScheduleTime === undefined ? '<none>' : ageCell(lastScheduleTime, now),
    objectAge(object, now),
    ...containerCells(at(jobSpec, 'template')),
    selectorCell(at(jobSpec, 'selector')),
  ]
}

const printControllerRevision: Printer = (object, now) => {
  const owner = (object.metadata.ownerReferences ?? []).find(({ controller }) => controller === true)
  const groupSuffix = owner?.apiVersion.includes('/') ? `.${owner.apiVersion.split('/')[0]}` : ''
  return [
    owner === undefined ? '<none>' : `${owner.kind.toLowerCase()}${groupSuffix}/${owner.name}`,
    typeof object.revision === 'bigint' ? String(object.revision) : toInteger(object.revision),
    objectAge(object, now),
  ]
}

const intOrStringCell = (value: unknown): string => toText(value, 'N/A')

const printDisruptionBudget: Printer = (object, now) => [
  intOrStringCell(at(object, 'spec', 'minAvailable')),
  intOrStringCell(at(object, 'spec', 'maxUnavailable')),
  getStatusCount(object, 'disruptionsAllowed'),
  objectAge(object, now),
]

const printPriorityClass: Printer = (object, now) => [
  toInteger(at(object, 'value')),
  at(object, 'globalDefault') === true,
  objectAge(object, now),
  toText(at(object, 'preemptionPolicy')),
]

export const workloadPrinters: Readonly<Record<string, Printer>> = {
  'apps/deployments': printDeployment,
  'apps/replicasets': printReplicaSet,
  'apps/statefulsets': printStatefulSet,
  'apps/daemonsets': printDaemonSet,
  'apps/controllerrevisions': printControllerRevision,
  'batch/jobs': printJob,
  'batch/cronjobs': printCronJob,
  'policy/poddisruptionbudgets': printDisruptionBudget,
  'scheduling.k8s.io/priorityclasses': printPriorityClass,
}
