/** Describes what the storage or network plugin of a failing Pod's node lacks. An empty result means no evidence. */

import {
  type ClusterModel,
  type GraphResource,
  linkByName,
  nodeKind,
  nodeNameOf,
  podKind,
} from '#main/cluster/model/index.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import { getOrCreate } from '#shared/async/index.ts'
import { podSpecOf } from '#shared/kinds/index.ts'
import { at, itemsOf, type KubeObject } from '#shared/kube/index.ts'
import { listUntoleratedTaints, matchesNodeAffinity } from '#shared/scheduling/index.ts'
import { pluralize } from '#shared/text/index.ts'
import type { RuleContext } from './causes.ts'

/** The Pods of a node share one result. */
const results = new WeakMap<RuleContext, Map<string, string>>()
/** The DaemonSet controller adds tolerations for these taints. */
const builtInTaintPrefix = 'node.kubernetes.io/'

function findNode(pod: GraphResource, model: ClusterModel): GraphResource | undefined {
  return model.find(linkByName(model, nodeKind, '', nodeNameOf(pod))).resources[0]
}

export function describePluginError(pod: GraphResource, message: string, context: RuleContext): string {
  const { model } = context
  const [error, driver, first, last = ''] =
    /driver name (\S+) not found in the list of registered CSI drivers|no IP addresses available in range set: ([\d.]+)-([\d.]+)|\bpod ?cidr\b/i.exec(
      message,
    ) ?? []
  const node = error && findNode(pod, model)
  if (!node) return ''
  return getOrCreate(
    getOrCreate(results, context, () => new Map<string, string>()),
    `${node.name}|${error}`,
    () => {
      if (driver !== undefined) return node.excerpt ? describeAbsentDriver(node.excerpt, driver, model) : ''
      return first === undefined
        ? describeMissingCidr(node, model)
        : describeFullRange(node, first, last, model)
    },
  )
}

/** No field links a CSI driver to its DaemonSet, which is recognized by its registrar and the driver's name. */
function describeAbsentDriver(node: KubeObject, driver: string, model: ClusterModel): string {
  const plugins = itemsOf(model.sources.readKind('apps', 'DaemonSet')).filter(item => {
    const spec = JSON.stringify(podSpecOf(item) ?? null)
    const isNamed = `-${item.metadata.name}-`.includes(
      `-${driver.replace(/^((csi|k8s)\.)+/, '').split('.')[0]}-`,
    )
    return spec.includes('kubelet-registration-path') && (isNamed || spec.includes(driver))
  })
  const toPod = (item: KubeObject): KubeObject => ({ ...item, spec: podSpecOf(item) })
  const matching = plugins.filter(item => matchesNodeAffinity(toPod(item), node))
  const taints = matching.map(item =>
    listUntoleratedTaints(toPod(item), node).filter(taint => !taint.startsWith(builtInTaintPrefix)),
  )
  const plugin = matching[0] ?? plugins[0]
  if (plugin === undefined || taints.some(({ length }) => length === 0)) return ''
  const name = `${plugin.metadata.namespace}/${plugin.metadata.name}`
  return taints[0] === undefined
    ? `DaemonSet ${name} appears to run the CSI driver, and its node selector or affinity excludes node ${node.metadata.name}.`
    : `DaemonSet ${name} appears to run the CSI driver, and has no toleration for ${formatNameList(taints[0])} on node ${node.metadata.name}.`
}

function describeFullRange(node: GraphResource, first: string, last: string, model: ClusterModel): string {
  const toNumber = (address: string): number =>
    address.split('.').reduce((sum, part) => sum * 256 + Number(part), 0)
  const size = toNumber(last) - toNumber(first) + 1
  const { resources, availability } = model.findReferrers(node, podKind)
  if (availability !== 'known') return ''
  const count = resources.filter(({ isFinished }) => !isFinished).length
  return count < size / 2
    ? `All ${size} Pod addresses of node ${node.name} are reserved, but Gatehouse found only ${pluralize(count, 'Pod')} there. If there are no others, the reservations have leaked. Check /var/lib/cni/networks on the node.`
    : ''
}

/** Network plugins are DaemonSets on the host network. Some assign addresses without a podCIDR. */
export function describeAgentCrash(pod: GraphResource, model: ClusterModel): string {
  if (pod.owners[0]?.kind.key !== 'apps/DaemonSet' || !usesHostNetwork(pod)) return ''
  const node = findNode(pod, model)
  return node === undefined ? '' : describeMissingCidr(node, model)
}

function usesHostNetwork(pod: GraphResource): boolean {
  return at(pod.networkSpec, 'hostNetwork') === true
}

function describeMissingCidr(node: GraphResource, model: ClusterModel): string {
  const hasCidr = ({ excerpt }: GraphResource): boolean => Boolean(at(excerpt, 'spec', 'podCIDR'))
  if (hasCidr(node) || !model.list(nodeKind, '').resources.some(hasCidr)) return ''
  const { resources, availability } = model.findReferrers(node, podKind)
  const hasPodNetwork = resources.some(item => item.pod?.isReady && !usesHostNetwork(item))
  return availability !== 'known' || hasPodNetwork
    ? ''
    : `Node ${node.name} has no podCIDR, unlike other nodes. The --cluster-cidr of kube-controller-manager is probably too small for another node.`
}
