import { createHash } from 'node:crypto'
import type { KubeObject } from '#shared/kube/index.ts'
import { getNodeIp, type SampleBuilder } from './builder.ts'
import { withManagerEntries } from './managedFields.ts'
import { makeObject, minuteMs, ownerReference, stableSuffix, toTimestamp } from './objects.ts'

export interface ContainerOptions {
  readonly name: string
  readonly image: string
  readonly port?: number
  readonly env?: Readonly<Record<string, string>>
  /** Secret whose keys become environment variables. */
  readonly secret?: string
  readonly args?: readonly string[]
  readonly cpu?: string
  readonly memory?: string
  /** If false, the container has no limits, which violates some sample policies. */
  readonly hasLimits?: boolean
}

export type PodState =
  | { readonly type: 'running'; readonly restarts?: number; readonly lastRestartAgeMs?: number }
  | { readonly type: 'crashLooping'; readonly restarts: number; readonly lastRestartAgeMs: number }
  | { readonly type: 'imagePullBackOff' }
  | { readonly type: 'completed'; readonly durationMs: number }

const defaultState: PodState = { type: 'running' }

export interface PodOptions {
  readonly name: string
  readonly createdAt: number
  readonly owner: KubeObject
  readonly labels: Readonly<Record<string, string>>
  readonly spec: Readonly<Record<string, unknown>>
  readonly container: ContainerOptions
  readonly state?: PodState | undefined
  readonly node?: string
}

export function makePodSpec(
  container: ContainerOptions,
  overrides: Readonly<Record<string, unknown>> = {},
): Record<string, unknown> {
  const { args, port, secret, env, cpu = '100m', memory = '128Mi', hasLimits = true } = container
  return {
    containers: [
      {
        name: container.name,
        image: container.image,
        ...(args === undefined ? {} : { args }),
        ...(port === undefined ? {} : { ports: [{ name: 'http', containerPort: port, protocol: 'TCP' }] }),
        ...(secret === undefined ? {} : { envFrom: [{ secretRef: { name: secret } }] }),
        ...(env === undefined ? {} : { env: Object.entries(env).map(([name, value]) => ({ name, value })) }),
        resources: { requests: { cpu, memory }, ...(hasLimits ? { limits: { memory } } : {}) },
        ...(port === undefined
          ? {}
          : {
              readinessProbe: {
                httpGet: { path: '/healthz', port: 'http', scheme: 'HTTP' },
                timeoutSeconds: 1,
                periodSeconds: 10,
                successThreshold: 1,
                failureThreshold: 3,
              },
            }),
        terminationMessagePath: '/dev/termination-log',
        terminationMessagePolicy: 'File',
        imagePullPolicy: 'IfNotPresent',
        securityContext: {
          allowPrivilegeEscalation: false,
          capabilities: { drop: ['ALL'] },
          runAsNonRoot: true,
          seccompProfile: { type: 'RuntimeDefault' },
        },
      },
    ],
    restartPolicy: 'Always',
    terminationGracePeriodSeconds: 30,
    dnsPolicy: 'ClusterFirst',
    serviceAccountName: 'default',
    serviceAccount: 'default',
    securityContext: {},
    schedulerName: 'default-scheduler',
    ...overrides,
  }
}

const containerId = (...parts: readonly string[]): string =>
  `containerd://${createHash('sha256').update(parts.join('|')).digest('hex')}`

function makeTerminatedState(
  container: ContainerOptions,
  exitCode: number,
  finishedAt: number,
  durationMs: number,
  id: string,
): object {
  return {
    terminated: {
      exitCode,
      reason: exitCode === 0 ? 'Completed' : 'Error',
      startedAt: toTimestamp(finishedAt - durationMs),
      finishedAt: toTimestamp(finishedAt),
      containerID: containerId(container.name, id),
    },
  }
}

export function makeContainerStatus(
  pod: KubeObject,
  container: ContainerOptions,
  state: PodState,
  now: number,
): object {
  const { name, namespace = '', uid = '' } = pod.metadata
  const createdAt = Date.parse(pod.metadata.creationTimestamp ?? '')
  const common = {
    name: container.name,
    image: container.image,
    imageID: `${container.image.split(':')[0]}@sha256:${createHash('sha256').update(container.image).digest('hex')}`,
  }
  const makeStatus = (currentState: object, restartCount = 0, lastState = {}): object => {
    const isRunning = state.type === 'running'
    return { ...common, ready: isRunning, started: isRunning, restartCount, state: currentState, lastState }
  }
  switch (state.type) {
    case 'running': {
      const { restarts = 0, lastRestartAgeMs = 0 } = state
      const lastState =
        restarts === 0
          ? {}
          : makeTerminatedState(container, 137, now - lastRestartAgeMs, 40 * minuteMs, `${uid}${restarts}`)
      const running = {
        startedAt: toTimestamp(restarts === 0 ? createdAt + 4000 : now - lastRestartAgeMs + 1000),
      }
      return {
        ...makeStatus({ running }, restarts, lastState),
        containerID: containerId(uid, String(restarts)),
      }
    }
    case 'crashLooping': {
      const { restarts, lastRestartAgeMs } = state
      const message = `back-off 5m0s restarting failed container=${container.name} pod=${name}_${namespace}(${uid})`
      const waiting = { reason: 'CrashLoopBackOff', message }
      const lastState = makeTerminatedState(container, 1, now - lastRestartAgeMs, 2000, `${uid}${restarts}`)
      return {
        ...makeStatus({ waiting }, restarts, lastState),
        containerID: containerId(uid, String(restarts)),
      }
    }
    case 'imagePullBackOff': {
      const message = `Back-off pulling image "${container.image}": ErrImagePull: failed to pull and unpack image "${container.image}": not found`
      return { ...makeStatus({ waiting: { reason: 'ImagePullBackOff', message } }), imageID: '' }
    }
    case 'completed': {
      const completed = makeTerminatedState(container, 0, createdAt + state.durationMs, state.durationMs, uid)
      return { ...makeStatus(completed), containerID: containerId(uid) }
    }
  }
}

export function makePodConditions(
  createdAt: number,
  isReady: boolean,
  readySince: number,
  unreadyReason = 'ContainersNotReady',
): readonly object[] {
  const condition = (type: string, isTrue: boolean, time: number): object => ({
    type,
    status: isTrue ? 'True' : 'False',
    lastTransitionTime: toTimestamp(time),
    ...(isTrue ? {} : { reason: unreadyReason, message: 'containers with unready status' }),
  })
  return [
    condition('PodReadyToStartContainers', true, createdAt + 2000),
    condition('Initialized', true, createdAt),
    condition('Ready', isReady, readySince),
    condition('ContainersReady', isReady, readySince),
    condition('PodScheduled', true, createdAt),
  ]
}

function makePodStatus(
  pod: KubeObject,
  options: PodOptions,
  node: string,
  podIp: string,
  now: number,
): object {
  const { state = defaultState, container, createdAt } = options
  const isReady = state.type === 'running'
  const readySince =
    state.type === 'running' && state.restarts !== undefined
      ? now - (state.lastRestartAgeMs ?? 0)
      : createdAt + 8000
  const unreadyReason = state.type === 'completed' ? 'PodCompleted' : undefined
  const phases = {
    running: 'Running',
    crashLooping: 'Running',
    imagePullBackOff: 'Pending',
    completed: 'Succeeded',
  }
  return {
    phase: phases[state.type],
    conditions: makePodConditions(createdAt, isReady, readySince, unreadyReason),
    hostIP: getNodeIp(node),
    hostIPs: [{ ip: getNodeIp(node) }],
    podIP: podIp,
    podIPs: [{ ip: podIp }],
    startTime: toTimestamp(createdAt),
    containerStatuses: [makeContainerStatus(pod, container, state, now)],
    qosClass: 'Burstable',
  }
}

/** Creates a Pod with the fields that its controller and the kubelet would set. */
export function makePod(builder: SampleBuilder, options: PodOptions): KubeObject {
  const { name, createdAt, owner, labels, spec, state = defaultState } = options
  const node = options.node ?? builder.allocateNode()
  const podIp = spec.hostNetwork === true ? getNodeIp(node) : builder.allocatePodIp(node)
  const base = makeObject('Pod', owner.metadata.namespace ?? '', name, createdAt, {
    labels,
    owner,
    generation: 1,
    spec: { ...spec, nodeName: node },
  })
  const pod = {
    ...base,
    metadata: { ...base.metadata, generateName: name.slice(0, name.lastIndexOf('-') + 1) },
  }
  const status = makePodStatus(pod, options, node, podIp, builder.now)
  const statusUpdatedAt =
    state.type === 'crashLooping' ? builder.now - state.lastRestartAgeMs : createdAt + 8000
  return withManagerEntries({ ...pod, status }, [
    {
      manager: 'kube-controller-manager',
      time: createdAt,
      fields: { metadata: { labels, ownerReferences: [ownerReference(owner)] }, spec },
    },
    { manager: 'kubelet', subresource: 'status', time: statusUpdatedAt, fields: { status } },
  ])
}

export function podName(owner: KubeObject, index: number): string {
  return `${owner.metadata.name}-${stableSuffix(5, owner.metadata.uid ?? '', String(index))}`
}
