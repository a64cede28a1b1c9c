import { jobStatus } from '#shared/kinds/index.ts'
import { at, formatAge, type KubeObject, listAt } from '#shared/kube/index.ts'
import { integer, text } from './cells.ts'
import { age, ageCell } from './duration.ts'
import { booleanCell, containerCells, labelsCell, type Printer, selectorCell } from './print.ts'

const getTemplate = (object: KubeObject): unknown => at(object, 'spec', 'template')
const getStatusCount = (object: KubeObject, field: string): number => integer(at(object, 'status', field))

const printDeployment: Printer = (object, now) => [
  `${getStatusCount(object, 'readyReplicas')}/${integer(at(object, 'spec', 'replicas'))}`,
  getStatusCount(object, 'updatedReplicas'),
  getStatusCount(object, 'availableReplicas'),
  age(object, now),
  ...containerCells(getTemplate(object)),
  selectorCell(at(object, 'spec', 'selector')),
]

const printReplicaSet: Printer = (object, now) => [
  integer(at(object, 'spec', 'replicas')),
  getStatusCount(object, 'replicas'),
  getStatusCount(object, 'readyReplicas'),
  age(object, now),
  ...containerCells(getTemplate(object)),
  selectorCell(at(object, 'spec', 'selector')),
]

const printStatefulSet: Printer = (object, now) => [
  `${getStatusCount(object, 'readyReplicas')}/${integer(at(object, 'spec', 'replicas'))}`,
  age(object, now),
  ...containerCells(getTemplate(object)),
]

const printDaemonSet: Printer = (object, now) => [
  getStatusCount(object, 'desiredNumberScheduled'),
  getStatusCount(object, 'currentNumberScheduled'),
  getStatusCount(object, 'numberReady'),
  getStatusCount(object, 'updatedNumberScheduled'),
  getStatusCount(object, 'numberAvailable'),
  labelsCell(at(getTemplate(object), 'spec', 'nodeSelector')),
  age(object, now),
  ...containerCells(getTemplate(object)),
  selectorCell(at(object, 'spec', 'selector')),
]

function formatJobCompletions(job: KubeObject): string {
  const succeeded = getStatusCount(job, 'succeeded')
  const completions = at(job, 'spec', 'completions')
  if (typeof completions === 'number') return `${succeeded}/${completions}`
  const parallelism = integer(at(job, 'spec', 'parallelism'))
  return parallelism > 1 ? `${succeeded}/1 of ${parallelism}` : `${succeeded}/1`
}

function formatJobDuration(job: KubeObject, now: number): string {
  const startedAt = Date.parse(text(at(job, 'status', 'startTime')))
  if (Number.isNaN(startedAt)) return ''
  const completedAt = Date.parse(text(at(job, 'status', 'completionTime')))
  return formatAge((Number.isNaN(completedAt) ? now : completedAt) - startedAt)
}

const printJob: Printer = (object, now) => [
  jobStatus(object),
  formatJobCompletions(object),
  formatJobDuration(object, now),
  age(object, now),
  ...containerCells(getTemplate(object)),
  selectorCell(at(object, 'spec', 'selector')),
]

const printCronJob: Printer = (object, now) => {
  const lastScheduleTime = at(object, 'status', 'lastScheduleTime')
  const job = at(object, 'spec', 'jobTemplate', 'spec')
  return [
    text(at(object, 'spec', 'schedule')),
    text(at(object, 'spec', 'timeZone'), '<none>'),
    booleanCell(at(object, 'spec', 'suspend')),
    listAt(object, 'status', 'active').length,
    lastScheduleTime === undefined ? '<none>' : ageCell(lastScheduleTime, now),
    age(object, now),
    ...containerCells(at(job, 'template')),
    selectorCell(at(job, 'selector')),
  ]
}

const printControllerRevision: Printer = (object, now) => {
  const owner = (object.metadata.ownerReferences ?? []).find(({ controller }) => controller === true)
  const group = owner?.apiVersion.includes('/') ? `.${owner.apiVersion.split('/')[0]}` : ''
  return [
    owner === undefined ? '<none>' : `${owner.kind.toLowerCase()}${group}/${owner.name}`,
    typeof object.revision === 'bigint' ? String(object.revision) : integer(object.revision),
    age(object, now),
  ]
}

const intOrStringCell = (value: unknown): string => text(value, 'N/A')

const printDisruptionBudget: Printer = (object, now) => [
  intOrStringCell(at(object, 'spec', 'minAvailable')),
  intOrStringCell(at(object, 'spec', 'maxUnavailable')),
  getStatusCount(object, 'disruptionsAllowed'),
  age(object, now),
]

const printPriorityClass: Printer = (object, now) => [
  integer(at(object, 'value')),
  at(object, 'globalDefault') === true,
  age(object, now),
  text(at(object, 'preemptionPolicy')),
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
