import { createExplanation, type Explanation } from '#main/cluster/diagnosis/index.ts'
import { safeSysctls } from '#shared/apiserver/plugins/podSecurity/baseline.ts'
import { kinds } from '#shared/kinds/index.ts'
import { at, isSet, type KubeObject, listAt, quantityToNumber, textAt } from '#shared/kube/index.ts'
import type { ClusterSide } from './clusterSide.ts'
import { labelOf, listAddedItems, type Workload } from './workloads.ts'

const minMemoryBytes = 2 ** 20

/** Finds settings that the API server accepts and the kubelet rejects. Source: kubernetes, pkg/kubelet. */
export function findKubeletRejection(
  cluster: ClusterSide,
  { resource }: Workload,
  { spec }: KubeObject,
): Explanation | null {
  const settingOf = (container: unknown, field: string): unknown =>
    at(container, 'securityContext', field) ?? at(spec, 'securityContext', field)
  const root = [...listAt(spec, 'initContainers'), ...listAt(spec, 'containers')].find(
    item => settingOf(item, 'runAsNonRoot') === true && settingOf(item, 'runAsUser') === 0,
  )
  if (root !== undefined)
    return createExplanation('start', resource, {
      title: `Container ${textAt(root, 'name')} has runAsNonRoot, but runAsUser is 0`,
    })
  const starved = listAddedItems(cluster, resource, 'containers').find(item => {
    const bytes = quantityToNumber(textAt(item, 'resources', 'limits', 'memory')) ?? 0
    return bytes > 0 && bytes < minMemoryBytes
  })
  if (starved !== undefined)
    return createExplanation('start', resource, {
      title: `Container ${textAt(starved, 'name')} has a memory limit of less than 1Mi`,
      detail: `The limit is ${textAt(starved, 'resources', 'limits', 'memory')}. A plain number means bytes, and the suffix m means thousandths of a byte.`,
    })
  for (const sysctl of listAddedItems(cluster, resource, 'securityContext', 'sysctls'))
    if (!Object.hasOwn(safeSysctls, textAt(sysctl, 'name').replaceAll('/', '.')))
      cluster.context.gaps.add(
        `New Pods of ${labelOf(resource)} start only if their kubelet allows the unsafe sysctl ${textAt(sysctl, 'name')}.`,
      )
  for (const gate of listAddedItems(cluster, resource, 'readinessGates'))
    cluster.context.gaps.add(
      `New Pods of ${labelOf(resource)} become ready only if a controller sets the condition ${textAt(gate, 'conditionType')}.`,
    )
  const os = textAt(spec, 'os', 'name')
  if (os === '' || isSet(spec, 'nodeSelector', 'kubernetes.io/os')) return null
  const systems = [...cluster.objects(kinds.node, '').values()].flatMap(
    ({ metadata }) => metadata.labels?.['kubernetes.io/os'] ?? [],
  )
  return systems.length === 0 || systems.includes(os)
    ? null
    : createExplanation('scheduling', resource, { title: `The Pods need ${os}, which no node runs` })
}
