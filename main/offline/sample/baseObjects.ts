import type { KubeObject } from '#shared/kube/index.ts'
import { getNodeIp, nodeNames, type SampleBuilder } from './builder.ts'
import { withDefaultManagers } from './managedFields.ts'
import { addService } from './networking.ts'
import { dayMs, hourMs, makeObject, minuteMs, toMicroTime, toTimestamp } from './objects.ts'
import { addDaemonSet } from './stateful.ts'
import { addDeployment, selectorOf } from './workloads.ts'

/** Adds namespaces, nodes, storage classes and the standard kube-system workloads. */
export function addBaseObjects(builder: SampleBuilder): void {
  addNamespaces(builder)
  for (const node of nodeNames) addNode(builder, node)
  addStorageClasses(builder)
  addPriorityClasses(builder)
  addSystemWorkloads(builder)
  addIngressClass(builder)
}

function addNamespaces(builder: SampleBuilder): void {
  const namespaces: readonly (readonly [string, string, string])[] = [
    ['default', '', ''],
    ['kube-system', '', ''],
    ['kube-public', '', ''],
    ['kube-node-lease', '', ''],
    ['cert-manager', 'platform', 'restricted'],
    ['platform', 'platform', 'baseline'],
    ['shop', 'shop', 'restricted'],
    ['payments', 'payments', 'restricted'],
  ]
  for (const [name, team, podSecurityLevel] of namespaces) {
    const createdAt = builder.ago((team === '' ? 412 : 398) * dayMs)
    const labels = {
      'kubernetes.io/metadata.name': name,
      ...(team === ''
        ? {}
        : { team, environment: 'production', 'pod-security.kubernetes.io/enforce': podSecurityLevel }),
    }
    const object = makeObject('Namespace', '', name, createdAt, {
      labels,
      ...(team === '' ? {} : { annotations: { 'lanternfish.example/owner': `${team}@lanternfish.example` } }),
      spec: { finalizers: ['kubernetes'] },
      status: { phase: 'Active' },
    })
    builder.apply(object, { manager: team === '' ? 'kube-apiserver' : 'argocd-controller' })
    const serviceAccount = makeObject('ServiceAccount', name, 'default', createdAt + 1000)
    builder.add(serviceAccount)
  }
  const quota = {
    hard: { pods: '60', 'requests.cpu': '12', 'requests.memory': '24Gi', 'limits.memory': '48Gi' },
    used: { pods: '9', 'requests.cpu': '1450m', 'requests.memory': '2560Mi', 'limits.memory': '4Gi' },
  }
  const object = makeObject('ResourceQuota', 'payments', 'team-quota', builder.ago(398 * dayMs), {
    spec: { hard: quota.hard },
    status: quota,
  })
  builder.apply(object, { controller: 'kube-controller-manager', statusTime: builder.ago(3 * hourMs) })
}

function makeNodeConditions(builder: SampleBuilder, createdAt: number): readonly object[] {
  const condition = (type: string, status: string, reason: string, message: string): object => ({
    type,
    status,
    lastHeartbeatTime: toTimestamp(builder.ago(2 * minuteMs)),
    lastTransitionTime: toTimestamp(createdAt + minuteMs),
    reason,
    message,
  })
  return [
    condition(
      'MemoryPressure',
      'False',
      'KubeletHasSufficientMemory',
      'kubelet has sufficient memory available',
    ),
    condition('DiskPressure', 'False', 'KubeletHasNoDiskPressure', 'kubelet has no disk pressure'),
    condition('PIDPressure', 'False', 'KubeletHasSufficientPID', 'kubelet has sufficient PID available'),
    condition('Ready', 'True', 'KubeletReady', 'kubelet is posting ready status'),
  ]
}

function addNode(builder: SampleBuilder, name: string): void {
  const createdAt = builder.ago((name === 'mill-b1' ? 96 : 412) * dayMs)
  const zone = name.includes('-a') ? 'lisbon-a' : 'lisbon-b'
  const capacity = { cpu: '8', memory: '32780Mi', pods: '110', 'ephemeral-storage': '203056560Ki' }
  const status = {
    addresses: [
      { type: 'InternalIP', address: getNodeIp(name) },
      { type: 'Hostname', address: name },
    ],
    capacity,
    allocatable: { ...capacity, cpu: '7800m', memory: '31200Mi' },
    conditions: makeNodeConditions(builder, createdAt),
    daemonEndpoints: { kubeletEndpoint: { Port: 10250 } },
    nodeInfo: {
      architecture: 'amd64',
      bootID: 'c9a5d4c1-0b1e-4a55-9d0f-1f5d7f2f7a10',
      containerRuntimeVersion: 'containerd://2.1.4',
      kernelVersion: '6.12.41',
      kubeProxyVersion: '',
      kubeletVersion: name === 'mill-b1' ? 'v1.36.3' : 'v1.36.1',
      machineID: 'a1c96ac04aa14cb9a0ac0c30e3aebd3a',
      operatingSystem: 'linux',
      osImage: 'Debian GNU/Linux 13 (trixie)',
      systemUUID: 'a1c96ac0-4aa1-4cb9-a0ac-0c30e3aebd3a',
    },
  }
  const labels = {
    'kubernetes.io/arch': 'amd64',
    'kubernetes.io/hostname': name,
    'kubernetes.io/os': 'linux',
    'topology.kubernetes.io/region': 'lisbon',
    'topology.kubernetes.io/zone': zone,
    [`node-role.kubernetes.io/${name === 'mill-a1' ? 'control-plane' : 'worker'}`]: '',
  }
  const podCIDR = `10.42.${nodeNames.indexOf(name as (typeof nodeNames)[number]) + 1}.0/24`
  const taints =
    name === 'mill-b1'
      ? { taints: [{ key: 'maintenance', value: 'planned', effect: 'PreferNoSchedule' }] }
      : {}
  const node = makeObject('Node', '', name, createdAt, {
    labels,
    spec: { podCIDR, podCIDRs: [podCIDR], ...taints },
    status,
  })
  builder.apply(node, { manager: 'kubelet', controller: 'kubelet', statusTime: builder.ago(2 * minuteMs) })
  builder.add(makeNodeLease(builder.now, node.metadata.name, createdAt, node.metadata.uid ?? ''))
}

/** Creates a node's heartbeat Lease, renewed at `now`. */
function makeNodeLease(now: number, name: string, createdAt: number, uid: string): KubeObject {
  const lease = makeObject('Lease', 'kube-node-lease', name, createdAt, {
    spec: { holderIdentity: name, leaseDurationSeconds: 40, renewTime: toMicroTime(now) },
  })
  const metadata = { ...lease.metadata, ownerReferences: [{ apiVersion: 'v1', kind: 'Node', name, uid }] }
  return withDefaultManagers({ ...lease, metadata }, { manager: 'kubelet', time: now })
}

function addStorageClasses(builder: SampleBuilder): void {
  const createdAt = builder.ago(410 * dayMs)
  for (const name of ['block-ssd', 'block-archive']) {
    const isDefault = name === 'block-ssd'
    const object = makeObject('StorageClass', '', name, createdAt, {
      ...(isDefault ? { annotations: { 'storageclass.kubernetes.io/is-default-class': 'true' } } : {}),
      provisioner: 'block.csi.lanternfish.example',
      parameters: { tier: isDefault ? 'ssd' : 'hdd' },
      reclaimPolicy: isDefault ? 'Delete' : 'Retain',
      allowVolumeExpansion: isDefault,
      volumeBindingMode: 'WaitForFirstConsumer',
    })
    builder.apply(object, { manager: 'kubectl-client-side-apply' })
  }
}

function addPriorityClasses(builder: SampleBuilder): void {
  const createdAt = builder.ago(400 * dayMs)
  const classes = [
    ['system-cluster-critical', 2_000_000_000, ''],
    ['customer-facing', 100_000, 'For customer-facing workloads.'],
  ] as const
  for (const [name, value, description] of classes) {
    const object = makeObject('PriorityClass', '', name, createdAt, {
      value,
      globalDefault: false,
      ...(description === '' ? {} : { description }),
      preemptionPolicy: 'PreemptLowerPriority',
    })
    builder.apply(object, { manager: 'kubectl-client-side-apply' })
  }
}

function addIngressClass(builder: SampleBuilder): void {
  const createdAt = builder.ago(398 * dayMs)
  builder.create('IngressClass', '', 'edge', createdAt, {
    generation: 1,
    annotations: { 'ingressclass.kubernetes.io/is-default-class': 'true' },
    spec: { controller: 'lanternfish.example/edge' },
  })
}

function addSystemWorkloads(builder: SampleBuilder): void {
  const common = {
    namespace: 'kube-system',
    team: 'kube-system',
    ageMs: 412 * dayMs,
    manager: 'kubectl-client-side-apply',
  }
  const dns = {
    ...common,
    name: 'coredns',
    replicas: 2,
    image: 'registry.k8s.io/coredns/coredns',
    imageTags: ['v1.11.3', 'v1.12.1'],
    container: { name: 'coredns', args: ['-conf', '/etc/coredns/Corefile'] },
    spec: { priorityClassName: 'system-cluster-critical', dnsPolicy: 'Default' },
  }
  addDeployment(builder, dns)
  addService(builder, { ...dns, name: 'kube-dns' }, { selector: selectorOf(dns), port: 53, portName: 'dns' })
  addDaemonSet(builder, {
    ...common,
    name: 'kube-proxy',
    image: 'registry.k8s.io/kube-proxy',
    imageTags: ['v1.36.1', 'v1.36.3'],
    container: { name: 'kube-proxy', hasLimits: false },
    spec: { hostNetwork: true, priorityClassName: 'system-cluster-critical' },
  })
  const config = makeObject('ConfigMap', 'kube-system', 'coredns', builder.ago(common.ageMs), {
    data: {
      Corefile:
        '.:53 {\n    errors\n    health\n    kubernetes cluster.local in-addr.arpa ip6.arpa\n    forward . /etc/resolv.conf\n    cache 30\n}\n',
    },
  })
  builder.apply(config, { manager: common.manager })
}
