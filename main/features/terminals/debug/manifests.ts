import type { V1Container, V1ObjectMeta, V1Pod, V1PodSpec, V1SecurityContext } from '@kubernetes/client-node'
import type { DebugTarget } from '#shared/ipc/index.ts'

type Profile = DebugTarget['profile']
type Target<Kind extends DebugTarget['kind']> = Extract<DebugTarget, { kind: Kind }>

interface ProfileSettings {
  readonly containerSecurity: V1SecurityContext | null
  readonly nodePodSecurity: V1SecurityContext | null
  readonly useHostNamespaces: boolean
  readonly mountHostRoot: boolean
}

/** Debug profiles, except the deprecated `legacy`. Source: k8s.io/kubectl 1.36, pkg/cmd/debug/profiles.go. */
const profiles: Readonly<Record<Profile, ProfileSettings>> = {
  general: {
    containerSecurity: { capabilities: { add: ['SYS_PTRACE'] } },
    nodePodSecurity: null,
    useHostNamespaces: true,
    mountHostRoot: true,
  },
  baseline: createProfile(null),
  restricted: createProfile({
    runAsNonRoot: true,
    capabilities: { drop: ['ALL'] },
    allowPrivilegeEscalation: false,
    seccompProfile: { type: 'RuntimeDefault' },
  }),
  netadmin: {
    ...createProfile({ capabilities: { add: ['NET_ADMIN', 'NET_RAW'] } }),
    useHostNamespaces: true,
  },
  sysadmin: { ...createProfile({ privileged: true }), useHostNamespaces: true, mountHostRoot: true },
}

function createProfile(security: V1SecurityContext | null): ProfileSettings {
  return {
    containerSecurity: security,
    nodePodSecurity: security,
    useHostNamespaces: false,
    mountHostRoot: false,
  }
}

/** Builds the strategic merge patch that adds an ephemeral container. */
export function buildContainerPatch(
  target: Target<'container'>,
  name: string,
  uid: string,
): { metadata: V1ObjectMeta; spec: Partial<V1PodSpec> } {
  const { containerSecurity } = profiles[target.profile]
  const container = {
    ...buildContainer(target, name),
    ...(target.target === '' ? {} : { targetContainerName: target.target }),
    ...(containerSecurity === null ? {} : { securityContext: containerSecurity }),
  }
  // The UID prevents patching a recreated Pod with the same name.
  return { metadata: { uid }, spec: { ephemeralContainers: [container] } }
}

export const nodeContainerName = 'debugger'

export function buildNodeDebugPod(target: Target<'node'>, name: string): V1Pod {
  const { nodePodSecurity, useHostNamespaces, mountHostRoot } = profiles[target.profile]
  return {
    apiVersion: 'v1',
    kind: 'Pod',
    metadata: {
      name,
      namespace: target.namespace,
      labels: { 'app.kubernetes.io/managed-by': 'gatehouse' },
    },
    spec: {
      nodeName: target.node,
      restartPolicy: 'Never',
      tolerations: [{ operator: 'Exists' }],
      ...(useHostNamespaces ? { hostNetwork: true, hostPID: true, hostIPC: true } : {}),
      containers: [
        {
          ...buildContainer(target, nodeContainerName),
          ...(nodePodSecurity === null ? {} : { securityContext: nodePodSecurity }),
          ...(mountHostRoot ? { volumeMounts: [{ name: 'host-root', mountPath: '/host' }] } : {}),
        },
      ],
      ...(mountHostRoot ? { volumes: [{ name: 'host-root', hostPath: { path: '/' } }] } : {}),
    },
  }
}

function buildContainer({ image, command }: DebugTarget, name: string): V1Container {
  return { name, image, stdin: true, tty: true, ...(command.length === 0 ? {} : { command }) }
}

/** Describes what will be created and what remains afterward. */
export function summarizeDebugPlan(target: DebugTarget, name: string): string {
  if (target.kind === 'container') {
    const sharingText =
      target.target === '' ? '' : `, sharing the process namespace of container ${target.target}`
    return `Adds ephemeral container ${name} with image ${target.image} to Pod ${target.pod} in namespace ${target.namespace}${sharingText}. Ephemeral containers cannot be removed: the entry stays in the Pod after the process exits.`
  }
  const { useHostNamespaces, mountHostRoot } = profiles[target.profile]
  const hostAccess = [
    ...(useHostNamespaces ? ["the node's network, PID and IPC namespaces"] : []),
    ...(mountHostRoot ? ["the node's file system at /host"] : []),
  ]
  const accessText = hostAccess.length === 0 ? '' : ` The Pod can access ${hostAccess.join(', and ')}.`
  return `Creates Pod ${name} with image ${target.image} on node ${target.node}, in namespace ${target.namespace}.${accessText} You will be asked whether to delete the Pod when you close the terminal.`
}

/** No vowels or ambiguous characters. Source: apimachinery, pkg/util/rand. */
const suffixAlphabet = 'bcdfghjklmnpqrstvwxz2456789'
const maxNameLength = 253

/**
 * Appends a random suffix, like `generateName`.
 * @param random returns numbers in [0, 1)
 */
export function generateName(prefix: string, random: () => number): string {
  const pickCharacter = () => suffixAlphabet[Math.floor(random() * suffixAlphabet.length)]
  const suffix = Array.from({ length: 5 }, pickCharacter).join('')
  const baseName = prefix.slice(0, maxNameLength - suffix.length - 1).replace(/[-.]+$/, '')
  return `${baseName}-${suffix}`
}
