import { kinds, podSpecOf } from '#shared/kinds/index.ts'
import { at, fieldsOf, type KubeObject, listAt, numberAt, stringMapAt, textAt } from '#shared/kube/index.ts'
import {
  chipPart,
  codePart,
  type Field,
  type FieldPart,
  optionalLink,
  type Summary,
  type SummaryTable,
  scalarPart,
  textPart,
  toField,
} from './summaryFields.ts'

export function summarizePodDetails(pod: KubeObject): Summary {
  const namespace = pod.metadata.namespace ?? ''
  return {
    fields: [
      ...toField('Phase', scalarPart(at(pod, 'status', 'phase'))),
      ...toField('Reason', scalarPart(at(pod, 'status', 'reason'))),
      ...toField('Message', scalarPart(at(pod, 'status', 'message'))),
      ...toField('Node', optionalLink(kinds.node, '', textAt(pod, 'spec', 'nodeName'))),
      ...toField('Pod IP', scalarPart(at(pod, 'status', 'podIP'))),
      ...describeServiceAccount(pod, namespace),
      ...toField('QoS class', scalarPart(at(pod, 'status', 'qosClass'))),
      ...toField('Priority class', scalarPart(at(pod, 'spec', 'priorityClassName'))),
      ...toField('Restart policy', scalarPart(at(pod, 'spec', 'restartPolicy'))),
    ],
    leadTable: buildContainerTable(pod),
    tables: buildVolumeTable(pod, namespace),
  }
}

export function summarizeWorkload(object: KubeObject): Summary {
  const namespace = object.metadata.namespace ?? ''
  const desired = numberAt(object, 'spec', 'replicas') ?? numberAt(object, 'status', 'desiredNumberScheduled')
  const describeCount = (label: string, ...names: readonly string[]): readonly Field[] => {
    const value = names.map(name => numberAt(object, 'status', name)).find(number => number !== null)
    return value === undefined || value === null ? [] : toField(label, textPart(String(value)))
  }
  return {
    fields: [
      ...toField('Desired', desired === null ? null : textPart(String(desired))),
      ...describeCount('Ready', 'readyReplicas', 'numberReady'),
      ...describeCount('Up to date', 'updatedReplicas', 'updatedNumberScheduled'),
      ...describeCount('Available', 'availableReplicas', 'numberAvailable'),
      ...toField('Paused', at(object, 'spec', 'paused') === true ? chipPart('paused', 'warning') : null),
      ...toField(
        'Strategy',
        scalarPart(at(object, 'spec', 'strategy', 'type') ?? at(object, 'spec', 'updateStrategy', 'type')),
      ),
      ...toField('Selector', ...toLabelParts(stringMapAt(object, 'spec', 'selector', 'matchLabels'))),
      ...describeServiceAccount(object, namespace),
    ],
    leadTable: buildContainerTable(object),
    tables: buildVolumeTable(object, namespace),
  }
}

export function summarizeJob(job: KubeObject): Summary {
  const { fields, ...tables } = summarizeWorkload(job)
  const counts = ['active', 'succeeded', 'failed'].flatMap(name => {
    const count = numberAt(job, 'status', name)
    return count === null ? [] : toField(name[0]?.toUpperCase() + name.slice(1), textPart(String(count)))
  })
  return {
    fields: [...toField('Completions', scalarPart(at(job, 'spec', 'completions'))), ...counts, ...fields],
    ...tables,
  }
}

export function summarizeCronJob(cronJob: KubeObject): Summary {
  const timestamp = Date.parse(textAt(cronJob, 'status', 'lastScheduleTime'))
  return {
    fields: [
      ...toField(
        'Schedule',
        scalarPart(at(cronJob, 'spec', 'schedule')),
        scalarPart(at(cronJob, 'spec', 'timeZone')),
      ),
      ...toField('Last schedule', Number.isNaN(timestamp) ? null : { type: 'time', timestamp }),
      ...toField('Concurrency policy', scalarPart(at(cronJob, 'spec', 'concurrencyPolicy'))),
      ...describeServiceAccount(cronJob, cronJob.metadata.namespace ?? ''),
    ],
    leadTable: buildContainerTable(cronJob),
    tables: [],
  }
}

function describeServiceAccount(object: KubeObject, namespace: string): readonly Field[] {
  const name = textAt(podSpecOf(object), 'serviceAccountName')
  return toField('Service account', optionalLink(kinds.serviceAccount, namespace, name))
}

export function toLabelParts(labels: Readonly<Record<string, string>> | null): readonly FieldPart[] {
  return Object.entries(labels ?? {}).map(([key, value]) => codePart(`${key}=${value}`))
}

function buildContainerTable(object: KubeObject): SummaryTable {
  const spec = podSpecOf(object)
  const isPod = object.kind === 'Pod'
  const rows = ['initContainers', 'containers', 'ephemeralContainers'].flatMap(fieldName =>
    listAt(spec, fieldName).map(container => {
      const status = findContainerStatus(object, textAt(container, 'name'))
      return [
        [
          codePart(textAt(container, 'name')),
          ...(fieldName === 'containers'
            ? []
            : [chipPart(fieldName === 'initContainers' ? 'init' : 'ephemeral')]),
        ],
        ...(isPod ? [[toStateChip(status)], [textPart(String(numberAt(status, 'restartCount') ?? 0))]] : []),
        [codePart(textAt(container, 'image'))],
        [textPart(formatPorts(container))],
        [textPart(formatResources(container, 'requests'))],
        [textPart(formatResources(container, 'limits'))],
      ]
    }),
  )
  const podColumns = isPod ? ['State', 'Restarts'] : []
  return {
    title: 'Containers',
    columns: ['Name', ...podColumns, 'Image', 'Ports', 'Requests', 'Limits'],
    rows,
  }
}

function findContainerStatus(pod: KubeObject, name: string): unknown {
  return ['initContainerStatuses', 'containerStatuses', 'ephemeralContainerStatuses']
    .flatMap(fieldName => listAt(pod, 'status', fieldName))
    .find(status => textAt(status, 'name') === name)
}

function toStateChip(status: unknown): FieldPart {
  const waitReason = textAt(status, 'state', 'waiting', 'reason')
  if (waitReason !== '') return chipPart(waitReason, waitReason === 'ContainerCreating' ? 'warning' : 'bad')
  const exitCode = numberAt(status, 'state', 'terminated', 'exitCode')
  if (exitCode !== null)
    return chipPart(
      textAt(status, 'state', 'terminated', 'reason') || `exit ${exitCode}`,
      exitCode === 0 ? null : 'bad',
    )
  if (at(status, 'state', 'running') === undefined) return chipPart('not started')
  return at(status, 'ready') === true ? chipPart('running', 'good') : chipPart('not ready', 'warning')
}

function formatPorts(container: unknown): string {
  return listAt(container, 'ports')
    .map(port => {
      const protocol = textAt(port, 'protocol')
      return `${numberAt(port, 'containerPort') ?? '?'}${protocol === '' || protocol === 'TCP' ? '' : `/${protocol}`}`
    })
    .join(', ')
}

function formatResources(container: unknown, requirement: string): string {
  const resources = at(container, 'resources', requirement)
  return Object.entries(fieldsOf(resources))
    .map(([name, quantity]) => `${name} ${String(quantity)}`)
    .join(', ')
}

function buildVolumeTable(object: KubeObject, namespace: string): readonly SummaryTable[] {
  const rows = listAt(podSpecOf(object), 'volumes').map(volume => {
    const type = Object.keys(fieldsOf(volume)).find(key => key !== 'name') ?? ''
    return [[codePart(textAt(volume, 'name'))], [textPart(type)], describeVolumeSource(volume, namespace)]
  })
  return rows.length === 0 ? [] : [{ title: 'Volumes', columns: ['Name', 'Type', 'Source'], rows }]
}

function describeVolumeSource(volume: unknown, namespace: string): readonly FieldPart[] {
  const links = [
    optionalLink(kinds.configMap, namespace, textAt(volume, 'configMap', 'name')),
    optionalLink(kinds.secret, namespace, textAt(volume, 'secret', 'secretName')),
    optionalLink(kinds.volumeClaim, namespace, textAt(volume, 'persistentVolumeClaim', 'claimName')),
  ].filter(link => link !== null)
  const pathOrDriver = textAt(volume, 'hostPath', 'path') || textAt(volume, 'csi', 'driver')
  return pathOrDriver === '' ? links : [codePart(pathOrDriver)]
}
