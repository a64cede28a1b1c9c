import { podSpecOf } from '#shared/kinds/index.ts'
import { at, isMapping, type KubeObject, listAt, numberAt, textAt, textsAt } from '#shared/kube/index.ts'
import {
  chip,
  code,
  type Fact,
  type FactPart,
  type Facts,
  type FactTable,
  fact,
  link,
  scalar,
  text,
} from './fact.ts'

const nodeKind = { group: '', kind: 'Node' }
const serviceAccountKind = { group: '', kind: 'ServiceAccount' }
const pvcKind = { group: '', kind: 'PersistentVolumeClaim' }
const configMapKind = { group: '', kind: 'ConfigMap' }
const secretKind = { group: '', kind: 'Secret' }

export function summarizePodDetails(pod: KubeObject): Facts {
  const namespace = pod.metadata.namespace ?? ''
  const nodeName = textAt(pod, 'spec', 'nodeName')
  return {
    facts: [
      ...fact('Phase', scalar(at(pod, 'status', 'phase'))),
      ...fact('Reason', scalar(at(pod, 'status', 'reason'))),
      ...fact('Message', scalar(at(pod, 'status', 'message'))),
      ...fact('Node', nodeName === '' ? null : link(nodeKind, '', nodeName)),
      ...fact('Pod IP', scalar(at(pod, 'status', 'podIP'))),
      ...describeServiceAccount(pod, namespace),
      ...fact('QoS class', scalar(at(pod, 'status', 'qosClass'))),
      ...fact('Priority class', scalar(at(pod, 'spec', 'priorityClassName'))),
      ...fact('Restart policy', scalar(at(pod, 'spec', 'restartPolicy'))),
    ],
    tables: [buildContainerTable(pod), ...buildVolumeTable(pod, namespace)],
  }
}

export function summarizeWorkload(object: KubeObject): Facts {
  const namespace = object.metadata.namespace ?? ''
  const desired = numberAt(object, 'spec', 'replicas') ?? numberAt(object, 'status', 'desiredNumberScheduled')
  const count = (term: string, ...names: readonly string[]): readonly Fact[] => {
    const value = names.map(name => numberAt(object, 'status', name)).find(number => number !== null)
    return value === undefined || value === null ? [] : fact(term, text(String(value)))
  }
  return {
    facts: [
      ...fact('Desired', desired === null ? null : text(String(desired))),
      ...count('Ready', 'readyReplicas', 'numberReady'),
      ...count('Up to date', 'updatedReplicas', 'updatedNumberScheduled'),
      ...count('Available', 'availableReplicas', 'numberAvailable'),
      ...fact('Paused', at(object, 'spec', 'paused') === true ? chip('paused', 'warning') : null),
      ...fact(
        'Strategy',
        scalar(at(object, 'spec', 'strategy', 'type') ?? at(object, 'spec', 'updateStrategy', 'type')),
      ),
      ...fact('Selector', ...toLabelParts(textsAt(object, 'spec', 'selector', 'matchLabels'))),
      ...describeServiceAccount(object, namespace),
    ],
    tables: [buildContainerTable(object), ...buildVolumeTable(object, namespace)],
  }
}

export function summarizeJob(job: KubeObject): Facts {
  const { facts, tables } = summarizeWorkload(job)
  const counts = ['active', 'succeeded', 'failed'].flatMap(name => {
    const count = numberAt(job, 'status', name)
    return count === null ? [] : fact(name[0]?.toUpperCase() + name.slice(1), text(String(count)))
  })
  return {
    facts: [...fact('Completions', scalar(at(job, 'spec', 'completions'))), ...counts, ...facts],
    tables,
  }
}

export function summarizeCronJob(job: KubeObject): Facts {
  const last = Date.parse(textAt(job, 'status', 'lastScheduleTime'))
  return {
    facts: [
      ...fact('Schedule', scalar(at(job, 'spec', 'schedule')), scalar(at(job, 'spec', 'timeZone'))),
      ...fact('Last schedule', Number.isNaN(last) ? null : { type: 'time', timestamp: last }),
      ...fact('Concurrency policy', scalar(at(job, 'spec', 'concurrencyPolicy'))),
      ...describeServiceAccount(job, job.metadata.namespace ?? ''),
    ],
    tables: [buildContainerTable(job)],
  }
}

function describeServiceAccount(object: KubeObject, namespace: string): readonly Fact[] {
  const name = textAt(podSpecOf(object), 'serviceAccountName')
  return fact('Service account', name === '' ? null : link(serviceAccountKind, namespace, name))
}

export function toLabelParts(labels: Readonly<Record<string, string>> | null): readonly FactPart[] {
  return Object.entries(labels ?? {}).map(([key, value]) => code(`${key}=${value}`))
}

function buildContainerTable(object: KubeObject): FactTable {
  const spec = podSpecOf(object)
  const isPod = object.kind === 'Pod'
  const rows = ['initContainers', 'containers', 'ephemeralContainers'].flatMap(list =>
    listAt(spec, list).map(container => {
      const status = findContainerStatus(object, textAt(container, 'name'))
      return [
        [
          code(textAt(container, 'name')),
          ...(list === 'containers' ? [] : [chip(list === 'initContainers' ? 'init' : 'ephemeral')]),
        ],
        ...(isPod ? [[toStateChip(status)], [text(String(numberAt(status, 'restartCount') ?? 0))]] : []),
        [code(textAt(container, 'image'))],
        [text(formatPorts(container))],
        [text(formatResources(container, 'requests'))],
        [text(formatResources(container, 'limits'))],
      ]
    }),
  )
  const state = isPod ? ['State', 'Restarts'] : []
  return { title: 'Containers', columns: ['Name', ...state, 'Image', 'Ports', 'Requests', 'Limits'], rows }
}

function findContainerStatus(pod: KubeObject, name: string): unknown {
  return ['initContainerStatuses', 'containerStatuses', 'ephemeralContainerStatuses']
    .flatMap(list => listAt(pod, 'status', list))
    .find(status => textAt(status, 'name') === name)
}

function toStateChip(status: unknown): FactPart {
  const waiting = textAt(status, 'state', 'waiting', 'reason')
  if (waiting !== '') return chip(waiting, waiting === 'ContainerCreating' ? 'warning' : 'bad')
  const exitCode = numberAt(status, 'state', 'terminated', 'exitCode')
  if (exitCode !== null)
    return chip(
      textAt(status, 'state', 'terminated', 'reason') || `exit ${exitCode}`,
      exitCode === 0 ? null : 'bad',
    )
  if (at(status, 'state', 'running') === undefined) return chip('not started')
  return at(status, 'ready') === true ? chip('running', 'good') : chip('not ready', 'warning')
}

function formatPorts(container: unknown): string {
  return listAt(container, 'ports')
    .map(port => {
      const protocol = textAt(port, 'protocol')
      return `${numberAt(port, 'containerPort') ?? '?'}${protocol === '' || protocol === 'TCP' ? '' : `/${protocol}`}`
    })
    .join(', ')
}

function formatResources(container: unknown, part: string): string {
  const resources = at(container, 'resources', part)
  if (!isMapping(resources)) return ''
  return Object.entries(resources)
    .map(([name, quantity]) => `${name} ${String(quantity)}`)
    .join(', ')
}

function buildVolumeTable(object: KubeObject, namespace: string): readonly FactTable[] {
  const rows = listAt(podSpecOf(object), 'volumes').map(volume => {
    const type = isMapping(volume) ? (Object.keys(volume).find(key => key !== 'name') ?? '') : ''
    return [[code(textAt(volume, 'name'))], [text(type)], describeVolumeSource(volume, namespace)]
  })
  return rows.length === 0 ? [] : [{ title: 'Volumes', columns: ['Name', 'Type', 'Source'], rows }]
}

function describeVolumeSource(volume: unknown, namespace: string): readonly FactPart[] {
  const sources = [
    { kind: configMapKind, name: textAt(volume, 'configMap', 'name') },
    { kind: secretKind, name: textAt(volume, 'secret', 'secretName') },
    { kind: pvcKind, name: textAt(volume, 'persistentVolumeClaim', 'claimName') },
  ]
  const links = sources.filter(({ name }) => name !== '').map(({ kind, name }) => link(kind, namespace, name))
  const path = textAt(volume, 'hostPath', 'path') || textAt(volume, 'csi', 'driver')
  return path === '' ? links : [code(path)]
}
