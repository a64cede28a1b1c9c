/** The images of a workload, and whether its Pods run them. */

import { type GroupKind, hasStatus, podSpecOf } from '#shared/kinds/index.ts'
import { at, type Fields, fieldsOf, type KubeObject, listAt, numberAt, textAt } from '#shared/kube/index.ts'
import { toOriginMetadata } from './origin.ts'
import { contentOf, type Part } from './part.ts'
import type { WorkloadStatus, WorkloadVersion } from './types.ts'

export const workloadKinds: readonly GroupKind[] = [
  ...['Deployment', 'StatefulSet', 'DaemonSet'].map(kind => ({ group: 'apps', kind })),
  { group: 'batch', kind: 'CronJob' },
]

const containerFields = ['containers', 'initContainers'] as const
const shortDigestLength = 12

/** Keeps only what drift needs, because a cluster can have thousands of workloads. */
export function reduceWorkload(workload: KubeObject): KubeObject {
  const { apiVersion, kind } = workload
  const images = containerFields.flatMap(field => {
    const entries = listAt(podSpecOf(workload), field).map(container => [
      textAt(container, 'name'),
      normalizeImage(textAt(container, 'image')),
    ])
    return entries.length > 0 ? [[field, Object.fromEntries(entries)]] : []
  })
  const metadata = toOriginMetadata(workload)
  return { apiVersion, kind, metadata, images: Object.fromEntries(images), rollout: readStatus(workload) }
}

/** Applies the defaults of container runtimes: Docker Hub, its `library` namespace and the `latest` tag. */
function normalizeImage(image: string): string {
  const short = image.replace(/^(index\.)?docker\.io\//, '').replace(/^library\/(?=[^/]+$)/, '')
  return short === '' || short.slice(short.lastIndexOf('/') + 1).includes(':') ? short : `${short}:latest`
}

/** Health does not answer this: a paused or partitioned rollout can be healthy and still have old Pods. */
function readStatus(workload: KubeObject): WorkloadStatus {
  if (workload.kind === 'CronJob') return at(workload, 'spec', 'suspend') === true ? 'suspended' : 'current'
  if (!hasStatus(workload)) return 'noStatus'
  const count = (field: string): number => numberAt(workload, 'status', field) ?? 0
  const [desired, existing, updated, ready] =
    workload.kind === 'DaemonSet'
      ? [
          count('desiredNumberScheduled'),
          count('currentNumberScheduled'),
          count('updatedNumberScheduled'),
          count('numberReady'),
        ]
      : [
          numberAt(workload, 'spec', 'replicas') ?? 1,
          count('replicas'),
          count('updatedReplicas'),
          count('readyReplicas'),
        ]
  const isObserved = count('observedGeneration') >= (numberAt(workload, 'metadata', 'generation') ?? 0)
  if (!isObserved || updated < existing) return 'rollingOut'
  if (desired === 0) return 'scaledToZero'
  return ready === 0 ? 'notReady' : 'current'
}

/** The tag and the start of the digest. */
function versionOf(image: string): string {
  const [name = '', digest] = image.split('@')
  const tag = name.slice(name.lastIndexOf('/') + 1).split(':')[1] ?? ''
  return digest === undefined
    ? tag
    : `${tag}@${digest.slice(digest.indexOf(':') + 1).slice(0, shortDigestLength)}`
}

export const toImages = (reduced: KubeObject): Fields => fieldsOf(reduced.images)

export function toWorkloadVersion(reduced: KubeObject): WorkloadVersion {
  const [main = [], init = []] = containerFields.map(field =>
    Object.values(fieldsOf(toImages(reduced)[field])).map(String),
  )
  return {
    status: reduced.rollout as WorkloadStatus,
    tags: [...new Set(main.map(versionOf))],
    images: [...new Set([...main, ...init])],
  }
}

/** One phrase for each container whose image differs. */
export function describeImages(reference: Part, part: Part, referenceName: string): string {
  const contents = [contentOf(reference), contentOf(part)]
  const phrases = containerFields.flatMap(field => {
    const sides = contents.map(content => fieldsOf(content[field]))
    return [...new Set(sides.flatMap(Object.keys))].flatMap(name => {
      const [expected, actual] = sides.map(side => textAt(side, name))
      const container = `${field === 'containers' ? 'container' : 'init container'} ${name}`
      if (expected === actual) return []
      if (!actual) return `lacks ${container}`
      if (!expected) return `extra ${container} (${actual})`
      return `${container}: ${actual} here, ${expected} in ${referenceName}`
    })
  })
  return phrases.join('; ') || 'different containers'
}
