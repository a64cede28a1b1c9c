/** Raises or removes a memory limit, a quota or a bound of a LimitRange. */

import { findViolatedLimits, parseQuotaError } from '#main/cluster/diagnosis/index.ts'
import { withoutValue, withValue } from '#shared/diff/index.ts'
import {
  at,
  type FieldPath,
  type Fields,
  fieldsOf,
  formatPath,
  type KubeObject,
  numberAt,
  quantityToNumber,
  textAt,
} from '#shared/kube/index.ts'
import { formatQuantity } from '#shared/quantity/quantity.ts'
import { addResources, type ResourceList, resourceListAt } from '#shared/quantity/resourceList.ts'
import { type FixContext, labelOf, listContainers, mapMappings, type Proposal, toUpdate } from './proposal.ts'

/** Source: k8s.io/apiserver, pkg/admission/plugin/resourcequota. */
const unspecifiedPattern = /(?:must specify|;) (\S+) for:/g
const maxPods = 100
/** The default `maxSurge` of a Deployment. */
const surgeShare = 0.25

export function proposeHigherLimits(context: FixContext): readonly Proposal[] {
  const { problem, responsible, workloads } = context
  if (problem.code === 'memory')
    return workloads.flatMap(workload => proposeMemory(workload, problem.container?.name))
  if (responsible?.kind === 'LimitRange')
    return [proposeRemoval(responsible, findViolatedLimits(responsible, problem.detail))]
  if (responsible?.kind !== 'ResourceQuota') return []
  const unspecified = [...problem.detail.matchAll(unspecifiedPattern)].map(([, name = '']) => [
    'spec',
    'hard',
    name,
  ])
  return [...proposeQuota(context, responsible), proposeRemoval(responsible, unspecified)]
}

function proposeRemoval(object: KubeObject, paths: readonly FieldPath[]): Proposal {
  return {
    label: 'Remove limit',
    title: `Remove ${[...new Set(paths.map(formatPath))].join(', ')} from ${labelOf(object)}`,
    change: toUpdate(object, paths.reduce<unknown>(withoutValue, object)),
    weakens: true,
  }
}

function proposeMemory(workload: KubeObject, name: string | undefined): readonly Proposal[] {
  const container = listContainers(workload).find(item => at(item, 'name') === name)
  const limit = textAt(container, 'resources', 'limits', 'memory')
  const limits = resourceListAt({ limits: { memory: limit } }, 'limits')
  const { memory } = formatResources(addResources(limits, limits))
  if (limit === '' || memory === undefined) return []
  const after = mapMappings(workload, mapping =>
    mapping === container ? fieldsOf(withValue(mapping, ['resources', 'limits', 'memory'], memory)) : mapping,
  )
  const title = `Raise the memory limit of container ${name} in ${labelOf(workload)} from ${limit} to ${memory}`
  return [{ label: 'Raise limit', title, change: toUpdate(workload, after) }]
}

/** Makes room for the missing Pods, and for one rolling update. */
function proposeQuota({ problem, workloads }: FixContext, quota: KubeObject): readonly Proposal[] {
  const error = parseQuotaError(problem.detail)
  if (error === null) return []
  const desired = workloads.map(
    item => numberAt(item, 'spec', 'replicas') ?? numberAt(item, 'status', 'desiredNumberScheduled') ?? 1,
  )
  const existing = workloads.map(
    item => numberAt(item, 'status', 'replicas') ?? numberAt(item, 'status', 'currentNumberScheduled') ?? 0,
  )
  const missingCount = desired.reduce(
    (sum, count, index) => sum + Math.max(0, count - (existing[index] ?? 0)),
    0,
  )
  const podCount = missingCount + Math.ceil(surgeShare * Math.max(1, ...desired))
  if (podCount > maxPods) return []
  const values = formatResources(
    new Array<ResourceList>(podCount).fill(error.requested).reduce(addResources, error.used),
  )
  const hard = fieldsOf(at(quota, 'spec', 'hard'))
  // The error can be older than the quota's current limits.
  const raised = Object.entries(values).filter(
    ([name, value]) =>
      (quantityToNumber(String(value)) ?? 0) > (quantityToNumber(String(hard[name])) ?? Infinity),
  )
  return [
    {
      label: 'Raise quota',
      // A limit of zero is a ban.
      weakens: raised.some(([name]) => quantityToNumber(String(hard[name])) === 0),
      title: `Raise ${labelOf(quota)} to ${raised.map(pair => pair.join('=')).join(', ')}, with room for a rolling update`,
      change: toUpdate(quota, withValue(quota, ['spec', 'hard'], { ...hard, ...Object.fromEntries(raised) })),
    },
  ]
}

function formatResources(resources: ResourceList): Fields {
  return Object.fromEntries([...resources].map(([name, quantity]) => [name, formatQuantity(quantity)]))
}
