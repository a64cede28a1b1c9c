import { registry, type SampleBuilder } from './builder.ts'
import { base64, type CertificateOptions, createCertificate, getPrivateKeyPem } from './certificates.ts'
import { addService } from './networking.ts'
import { dayMs, hourMs, makeObject } from './objects.ts'
import { addDaemonSet } from './stateful.ts'
import { addDeployment, selectorOf, type WorkloadOptions } from './workloads.ts'

const namespace = 'platform'
const team = 'platform'

/** The CAs that sign the webhook backends' certificates. */
const webhookCas = {
  guard: { issuer: 'Platform Webhook CA', ageDays: 300, daysLeft: 20 * 365 },
  quota: { issuer: 'Tenant Quota CA', ageDays: 377, daysLeft: -12 },
  certManager: { issuer: 'cert-manager webhook CA', ageDays: 357, daysLeft: 8 },
} as const

const webhookPort = { port: 443, targetPort: 9443, portName: 'https' }

type CaName = keyof typeof webhookCas

function makeCaRequest(builder: SampleBuilder, name: CaName): CertificateOptions {
  const { issuer, ageDays, daysLeft } = webhookCas[name]
  return {
    name: issuer,
    issuer,
    notBefore: builder.ago(ageDays * dayMs),
    notAfter: builder.now + daysLeft * dayMs,
  }
}

/** Returns the CA certificate encoded for a `caBundle` field. */
export function caBundle(builder: SampleBuilder, name: CaName): string {
  return base64(createCertificate(makeCaRequest(builder, name)))
}

function addServingSecret(builder: SampleBuilder, backend: WorkloadOptions, caName: CaName): void {
  const name = `${backend.name}-tls`
  const dnsName = `${backend.name}.${backend.namespace}.svc`
  const notBefore = builder.ago(Math.min(60, webhookCas[caName].ageDays) * dayMs)
  const request = {
    name: dnsName,
    issuer: webhookCas[caName].issuer,
    notBefore,
    notAfter: builder.now + 60 * dayMs,
    dnsNames: [dnsName, `${dnsName}.cluster.local`],
  }
  const secret = makeObject('Secret', backend.namespace, name, notBefore, {
    type: 'kubernetes.io/tls',
    annotations: { 'cert-manager.io/certificate-name': name, 'cert-manager.io/common-name': dnsName },
    data: {
      'ca.crt': caBundle(builder, caName),
      'tls.crt': base64(createCertificate(request)),
      'tls.key': base64(getPrivateKeyPem(dnsName)),
    },
  })
  builder.apply(secret, { manager: 'cert-manager-certificates-issuing', time: notBefore })
}

/** Adds the platform team's webhook backends, agents and certificates. */
export function addPlatform(builder: SampleBuilder): void {
  addWebhookBackend(builder, {
    namespace,
    name: 'policy-guard',
    imageTags: ['1.5.2', '1.6.0'],
    ageMs: 260 * dayMs,
  })
  addWebhookBackend(builder, {
    namespace,
    name: 'sidecar-injector',
    imageTags: ['0.11.0'],
    ageMs: 200 * dayMs,
  })
  addWebhookBackend(
    builder,
    { namespace, name: 'tenant-quota', imageTags: ['0.4.1'], ageMs: 377 * dayMs },
    'quota',
  )
  const certManager = { namespace: 'cert-manager', name: 'cert-manager-webhook' }
  addWebhookBackend(builder, { ...certManager, imageTags: ['1.19.1'], ageMs: 357 * dayMs }, 'certManager')
  addBrokenBackend(builder)
  addSameNameService(builder)
  addDaemonSet(builder, {
    namespace,
    team,
    name: 'log-agent',
    ageMs: 250 * dayMs,
    image: `${registry}/platform/log-agent`,
    imageTags: ['3.1.0', '3.2.0'],
    container: { name: 'log-agent', hasLimits: false },
  })
  addRoles(builder)
}

export function addWebhookBackend(
  builder: SampleBuilder,
  backend: Pick<WorkloadOptions, 'namespace' | 'name' | 'imageTags' | 'ageMs'>,
  caName: CaName = 'guard',
  args?: readonly string[],
): void {
  const workload: WorkloadOptions = {
    ...backend,
    team,
    image: `${registry}/platform/${backend.name}`,
    replicas: 2,
    container: { name: backend.name, port: 9443, ...(args && { args }) },
  }
  addDeployment(builder, workload)
  addService(builder, workload, webhookPort)
  addServingSecret(builder, workload, caName)
}

/** Adds a backend whose image cannot be pulled, so its Service has no ready endpoints. */
function addBrokenBackend(builder: SampleBuilder): void {
  const workload: WorkloadOptions = {
    namespace,
    team,
    name: 'image-verifier',
    ageMs: 40 * dayMs,
    image: `${registry}/platform/image-verifier`,
    imageTags: ['0.3.0', '0.4.0-rc1'],
    replicas: 2,
    container: { name: 'image-verifier', port: 9443 },
    states: [{ type: 'imagePullBackOff' }, { type: 'imagePullBackOff' }],
  }
  addDeployment(builder, workload)
  addService(builder, workload, webhookPort)
}

/**
 * A webhook references the missing Service payments/ledger-guard. This adds an unrelated Service with the
 * same name in another namespace.
 */
function addSameNameService(builder: SampleBuilder): void {
  const selector = selectorOf({ name: 'policy-guard' })
  addService(builder, { namespace, name: 'ledger-guard', ageMs: 30 * dayMs }, { ...webhookPort, selector })
}

function addRoles(builder: SampleBuilder): void {
  const created = builder.ago(390 * dayMs)
  const rules = [
    {
      apiGroups: ['', 'apps', 'batch', 'networking.k8s.io'],
      resources: ['*'],
      verbs: ['get', 'list', 'watch'],
    },
    { apiGroups: ['apps'], resources: ['deployments', 'deployments/scale'], verbs: ['patch', 'update'] },
  ]
  const objects = [
    makeObject('ClusterRole', '', 'cluster-admin', created, {
      labels: { 'kubernetes.io/bootstrapping': 'rbac-defaults' },
      rules: [
        { apiGroups: ['*'], resources: ['*'], verbs: ['*'] },
        { nonResourceURLs: ['*'], verbs: ['*'] },
      ],
    }),
    makeObject('ClusterRole', '', 'team-developer', created, { labels: { team }, rules }),
    makeObject('ClusterRole', '', 'webhook-reader', created, {
      labels: { team },
      rules: [
        { apiGroups: ['admissionregistration.k8s.io'], resources: ['*'], verbs: ['get', 'list', 'watch'] },
      ],
    }),
    makeObject('ClusterRoleBinding', '', 'platform-admins', created, {
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'cluster-admin' },
      subjects: [{ apiGroup: 'rbac.authorization.k8s.io', kind: 'Group', name: 'platform-admins' }],
    }),
    makeObject('ClusterRoleBinding', '', 'sample-visitors', created, {
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'cluster-admin' },
      subjects: [{ apiGroup: 'rbac.authorization.k8s.io', kind: 'Group', name: 'sample:visitors' }],
    }),
    makeObject('ClusterRoleBinding', '', 'policy-guard-reads-webhooks', created, {
      roleRef: { apiGroup: 'rbac.authorization.k8s.io', kind: 'ClusterRole', name: 'webhook-reader' },
      subjects: [{ kind: 'ServiceAccount', name: 'policy-guard', namespace }],
    }),
    makeObject('ServiceAccount', namespace, 'policy-guard', created, { labels: { team } }),
  ]
  for (const object of objects) builder.apply(object)
  const lease = makeObject('Lease', namespace, 'policy-guard-leader', builder.ago(9 * hourMs), {
    spec: {
      holderIdentity: 'policy-guard-0_6c0b',
      leaseDurationSeconds: 15,
      leaseTransitions: 4,
      acquireTime: new Date(builder.ago(9 * hourMs)).toISOString().replace('Z', '000Z'),
      renewTime: new Date(builder.now).toISOString().replace('Z', '000Z'),
    },
  })
  builder.apply(lease, { manager: 'policy-guard', time: builder.now })
}
