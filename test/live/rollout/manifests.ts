import type { KubeObject } from '#shared/kube/index.ts'
import type { RolloutPolicy } from '#shared/policy/rollout/types.ts'

const admission = 'admissionregistration.k8s.io/v1'

/** @param path `NAME` or `NAMESPACE/NAME` */
export function manifest(
  apiVersion: string,
  kind: string,
  path: string,
  rest: object = {},
  metadata: object = {},
): KubeObject {
  const [name = '', namespace] = path.split('/').reverse()
  return { apiVersion, kind, metadata: { name, ...(namespace && { namespace }), ...metadata }, ...rest }
}

export const namespaceWith = (name: string, labels: object = {}): KubeObject =>
  manifest('v1', 'Namespace', name, {}, { labels })

export function requestRule(
  resource: string,
  operations: readonly string[] = ['CREATE', 'UPDATE'],
  group = '',
): object {
  return { apiGroups: [group], apiVersions: ['v1'], operations, resources: [resource] }
}

export function nativePolicy(
  name: string,
  matchConstraints: object,
  validations: readonly object[],
  spec: object = {},
): KubeObject {
  return manifest(admission, 'ValidatingAdmissionPolicy', name, {
    spec: { matchConstraints, validations, ...spec },
  })
}

export function binding(name: string, policyName: string, action: string, spec: object = {}): KubeObject {
  return manifest(admission, 'ValidatingAdmissionPolicyBinding', name, {
    spec: { policyName, validationActions: [action], ...spec },
  })
}

export const toPolicy = (name: string, kind = 'ValidatingAdmissionPolicy'): RolloutPolicy => ({
  kind,
  namespace: '',
  name,
})

export const flaws = ['hostIPC', 'hostPID', 'setuid', 'root', 'probeHost', 'sysctl'] as const
export type Flaw = (typeof flaws)[number]

/** Without flaws, the Pod meets every version of the restricted level. */
export function podSpec(...present: readonly Flaw[]): object {
  const capabilities = { drop: ['ALL'], add: present.includes('setuid') ? ['SETUID'] : [] }
  const probe = present.includes('probeHost') && {
    readinessProbe: { tcpSocket: { host: '127.0.0.1', port: 1 } },
  }
  return {
    hostIPC: present.includes('hostIPC'),
    hostPID: present.includes('hostPID'),
    terminationGracePeriodSeconds: 0,
    securityContext: {
      runAsNonRoot: !present.includes('root'),
      seccompProfile: { type: 'RuntimeDefault' },
      sysctls: present.includes('sysctl') ? [{ name: 'net.ipv4.tcp_keepalive_time', value: '60' }] : [],
    },
    containers: [
      {
        name: 'app',
        image: 'app:1',
        securityContext: { allowPrivilegeEscalation: false, capabilities },
        ...probe,
      },
    ],
  }
}

export const pod = (path: string, spec: object, metadata: object = {}): KubeObject =>
  manifest('v1', 'Pod', path, { spec }, metadata)

/** Its Pod `db-0` stays as it is when the template changes. */
export function statefulSet(namespace: string, spec: object): KubeObject {
  const labels = { app: 'db' }
  const fields = {
    updateStrategy: { type: 'OnDelete' },
    selector: { matchLabels: labels },
    template: { metadata: { labels }, spec },
  }
  return manifest('apps/v1', 'StatefulSet', `${namespace}/db`, { spec: fields }, { labels })
}
