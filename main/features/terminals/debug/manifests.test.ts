import { expect, it } from 'vitest'
import type { DebugTarget } from '#shared/ipc/index.ts'
import { buildContainerPatch, buildNodeDebugPod, generateName, summarizeDebugPlan } from './manifests.ts'

type Target<Kind extends DebugTarget['kind']> = Extract<DebugTarget, { kind: Kind }>
const containerTarget: Target<'container'> = {
  kind: 'container',
  namespace: 'n',
  pod: 'p',
  target: 'main',
  image: 'busybox',
  command: [],
  profile: 'general',
}
const nodeTarget: Target<'node'> = {
  kind: 'node',
  namespace: 'n',
  node: 'worker-1',
  image: 'busybox',
  command: ['sh'],
  profile: 'general',
}
const restrictedContext = {
  runAsNonRoot: true,
  capabilities: { drop: ['ALL'] },
  allowPrivilegeEscalation: false,
  seccompProfile: { type: 'RuntimeDefault' },
}
const netadminContext = { capabilities: { add: ['NET_ADMIN', 'NET_RAW'] } }

it.each([
  ['general', { capabilities: { add: ['SYS_PTRACE'] } }],
  ['baseline', undefined],
  ['restricted', restrictedContext],
  ['netadmin', netadminContext],
  ['sysadmin', { privileged: true }],
] as const)("matches kubectl's %s profile for debug containers", (profile, expected) => {
  const patch = buildContainerPatch({ ...containerTarget, profile }, 'debugger-x', 'pod-uid') as {
    readonly spec: { readonly ephemeralContainers: readonly { readonly securityContext?: object }[] }
  }
  expect(patch.spec.ephemeralContainers[0]?.securityContext).toEqual(expected)
})

it.each([
  ['general', undefined, true, true],
  ['baseline', undefined, false, false],
  ['restricted', restrictedContext, false, false],
  ['netadmin', netadminContext, true, false],
  ['sysadmin', { privileged: true }, true, true],
] as const)(
  "matches kubectl's %s profile for node debug Pods",
  (profile, expectedSecurityContext, usesHostNamespaces, mountsHostRoot) => {
    const { spec } = buildNodeDebugPod({ ...nodeTarget, profile }, 'x') as unknown as {
      readonly spec: Readonly<Record<string, unknown>> & {
        readonly containers: readonly Record<string, unknown>[]
      }
    }
    const hostFlag = usesHostNamespaces ? true : undefined
    expect([spec.hostNetwork, spec.hostPID, spec.hostIPC]).toEqual([hostFlag, hostFlag, hostFlag])
    expect(spec.volumes).toEqual(
      mountsHostRoot ? [{ name: 'host-root', hostPath: { path: '/' } }] : undefined,
    )
    expect(spec.containers[0]).toEqual({
      name: 'debugger',
      image: 'busybox',
      stdin: true,
      tty: true,
      command: ['sh'],
      ...(expectedSecurityContext === undefined ? {} : { securityContext: expectedSecurityContext }),
      ...(mountsHostRoot ? { volumeMounts: [{ name: 'host-root', mountPath: '/host' }] } : {}),
    })
  },
)

it('pins a debug Pod to its node, tolerates all taints and never restarts it', () => {
  expect(buildNodeDebugPod(nodeTarget, 'x')).toMatchObject({
    metadata: { name: 'x', namespace: 'n' },
    spec: { nodeName: 'worker-1', restartPolicy: 'Never', tolerations: [{ operator: 'Exists' }] },
  })
})

it('includes the Pod UID and the target container in the patch', () => {
  expect(buildContainerPatch(containerTarget, 'debugger-x', 'pod-uid')).toMatchObject({
    metadata: { uid: 'pod-uid' },
    spec: {
      ephemeralContainers: [{ name: 'debugger-x', targetContainerName: 'main', stdin: true, tty: true }],
    },
  })
  expect(
    JSON.stringify(buildContainerPatch({ ...containerTarget, target: '' }, 'x', 'pod-uid')),
  ).not.toContain('targetContainerName')
})

it('describes the debug container or Pod and whether it can be removed', () => {
  expect(summarizeDebugPlan(containerTarget, 'debugger-x')).toBe(
    'Adds ephemeral container debugger-x with image busybox to Pod p in namespace n, sharing the process namespace of container main. Ephemeral containers cannot be removed: the entry stays in the Pod after the process exits.',
  )
  expect(summarizeDebugPlan(nodeTarget, 'node-debugger-x')).toBe(
    "Creates Pod node-debugger-x with image busybox on node worker-1, in namespace n. The Pod can access the node's network, PID and IPC namespaces, and the node's file system at /host. You will be asked whether to delete the Pod when you close the terminal.",
  )
})

it.each([
  'debugger',
  'node-debugger-worker',
  `node-debugger-${'a'.repeat(253)}`,
  `x-${'a'.repeat(243)}.${'b'.repeat(20)}`,
])('generates a unique, valid name from a prefix (case %#)', prefix => {
  const name = generateName(prefix, Math.random)
  expect(name).toMatch(/^[a-z][-a-z0-9.]*[a-z0-9]$/)
  expect(name).not.toMatch(/[-.]{2}/)
  expect(name.length).toBeLessThanOrEqual(253)
  expect(generateName(prefix, Math.random)).not.toBe(name)
})
