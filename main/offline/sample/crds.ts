import type { KubeObject } from '#shared/kube/index.ts'
import type { SampleBuilder } from './builder.ts'
import { dayMs, makeObject, minuteMs, toTimestamp } from './objects.ts'

interface CrdOptions {
  readonly group: string
  readonly version?: string
  /** An earlier storage version with the same schema, which is still served. */
  readonly deprecatedVersion?: string
  readonly plural: string
  readonly kind: string
  readonly shortNames: readonly string[]
  readonly columns: readonly object[]
  readonly spec: object
  readonly status?: object
  readonly scope?: 'Cluster' | 'Namespaced'
  /** The kind has top-level fields other than `spec` and `status`. */
  readonly hasOtherFields?: boolean
}

/** Adds the ReplicaLimit, cert-manager, Argo CD and Flux CRDs, with sample ReplicaLimits and Certificates. */
export function addCrds(builder: SampleBuilder): void {
  for (const crd of [replicaLimits, certificates, applications, kustomizations]) addCrd(builder, crd)
  addReplicaLimit(builder, 'shop', 'default', { maxReplicas: 12, minReplicas: 2 })
  addReplicaLimit(builder, 'payments', 'default', { maxReplicas: 6, minReplicas: 1 })
  addCertificate(builder, 'shop', 'web-tls', 'shop.lanternfish.example', 70)
  addCertificate(builder, 'payments', 'gateway-tls', 'pay.lanternfish.example', 41)
}

const stringSchema = { type: 'string' }
const dateTimeSchema = { type: 'string', format: 'date-time' }
const int32Schema = { type: 'integer', format: 'int32' }

const replicaLimits: CrdOptions = {
  group: 'policy.lanternfish.example',
  plural: 'replicalimits',
  kind: 'ReplicaLimit',
  shortNames: ['rlim'],
  columns: [
    {
      name: 'Max',
      type: 'integer',
      jsonPath: '.spec.maxReplicas',
      description: 'Maximum number of replicas for a Deployment',
    },
    { name: 'Min', type: 'integer', jsonPath: '.spec.minReplicas', priority: 1 },
    { name: 'Age', type: 'date', jsonPath: '.metadata.creationTimestamp' },
  ],
  spec: {
    type: 'object',
    required: ['maxReplicas'],
    properties: {
      maxReplicas: { ...int32Schema, minimum: 1 },
      minReplicas: { ...int32Schema, minimum: 0 },
      exempt: { type: 'array', items: stringSchema },
    },
    'x-kubernetes-validations': [
      {
        rule: '!has(self.minReplicas) || self.minReplicas <= self.maxReplicas',
        message: 'minReplicas may not exceed maxReplicas',
      },
    ],
  },
}

const certificates: CrdOptions = {
  group: 'cert-manager.io',
  plural: 'certificates',
  kind: 'Certificate',
  shortNames: ['cert', 'certs'],
  columns: [
    { name: 'Ready', type: 'string', jsonPath: '.status.conditions[?(@.type=="Ready")].status' },
    { name: 'Secret', type: 'string', jsonPath: '.spec.secretName' },
    { name: 'Issuer', type: 'string', jsonPath: '.spec.issuerRef.name', priority: 1 },
    { name: 'Age', type: 'date', jsonPath: '.metadata.creationTimestamp' },
  ],
  spec: {
    type: 'object',
    required: ['secretName', 'issuerRef'],
    properties: {
      secretName: stringSchema,
      dnsNames: { type: 'array', items: stringSchema },
      issuerRef: { type: 'object', properties: { name: stringSchema, kind: stringSchema } },
    },
  },
  status: {
    type: 'object',
    properties: {
      notAfter: dateTimeSchema,
      renewalTime: dateTimeSchema,
      conditions: {
        type: 'array',
        items: {
          type: 'object',
          properties: {
            type: stringSchema,
            status: stringSchema,
            reason: stringSchema,
            message: stringSchema,
            lastTransitionTime: dateTimeSchema,
          },
        },
      },
    },
  },
}

export const anyObjectSchema = { type: 'object', 'x-kubernetes-preserve-unknown-fields': true }

const applications: CrdOptions = {
  group: 'argoproj.io',
  version: 'v1alpha1',
  plural: 'applications',
  kind: 'Application',
  shortNames: ['app'],
  columns: [
    { name: 'Sync Status', type: 'string', jsonPath: '.status.sync.status' },
    { name: 'Health Status', type: 'string', jsonPath: '.status.health.status' },
  ],
  spec: anyObjectSchema,
  status: anyObjectSchema,
}

const kustomizations: CrdOptions = {
  group: 'kustomize.toolkit.fluxcd.io',
  plural: 'kustomizations',
  kind: 'Kustomization',
  shortNames: ['ks'],
  columns: [
    { name: 'Age', type: 'date', jsonPath: '.metadata.creationTimestamp' },
    { name: 'Ready', type: 'string', jsonPath: '.status.conditions[?(@.type=="Ready")].status' },
    { name: 'Status', type: 'string', jsonPath: '.status.conditions[?(@.type=="Ready")].message' },
  ],
  spec: anyObjectSchema,
  status: anyObjectSchema,
}

export function addCrd(builder: SampleBuilder, options: CrdOptions): void {
  builder.apply(makeCrd(builder, options), { controller: 'kube-apiserver' })
}

export function makeCrd(builder: SampleBuilder, options: CrdOptions): KubeObject {
  const { group, version = 'v1', plural, kind, shortNames, scope = 'Namespaced' } = options
  const { columns, spec, status, hasOtherFields, deprecatedVersion } = options
  const versions = deprecatedVersion === undefined ? [version] : [deprecatedVersion, version]
  const createdAt = builder.ago(340 * dayMs)
  const names = { plural, singular: kind.toLowerCase(), kind, listKind: `${kind}List`, shortNames }
  const schema = {
    openAPIV3Schema: {
      ...(hasOtherFields ? anyObjectSchema : { type: 'object' }),
      properties: {
        apiVersion: stringSchema,
        kind: stringSchema,
        metadata: { type: 'object' },
        spec,
        ...(status === undefined ? {} : { status }),
      },
    },
  }
  const condition = (type: string, reason: string, message: string): object => ({
    type,
    status: 'True',
    lastTransitionTime: toTimestamp(createdAt),
    reason,
    message,
  })
  return makeObject('CustomResourceDefinition', '', `${plural}.${group}`, createdAt, {
    labels: { team: 'platform' },
    generation: 1,
    spec: {
      group,
      names,
      scope,
      versions: versions.map(name => ({
        name,
        served: true,
        storage: name === version,
        ...(name === deprecatedVersion && { deprecated: true }),
        schema,
        ...(status === undefined ? {} : { subresources: { status: {} } }),
        additionalPrinterColumns: columns,
      })),
      conversion: { strategy: 'None' },
    },
    status: {
      acceptedNames: names,
      conditions: [
        condition('NamesAccepted', 'NoConflicts', 'no conflicts found'),
        condition('Established', 'InitialNamesAccepted', 'the initial names have been accepted'),
      ],
      storedVersions: versions,
    },
  })
}

function addReplicaLimit(builder: SampleBuilder, namespace: string, name: string, spec: object): void {
  const createdAt = builder.ago(95 * dayMs)
  builder.create('ReplicaLimit', namespace, name, createdAt, {
    labels: { team: namespace },
    generation: 1,
    spec,
  })
}

function addCertificate(
  builder: SampleBuilder,
  namespace: string,
  name: string,
  host: string,
  daysLeft: number,
): void {
  const createdAt = builder.ago(210 * dayMs)
  const issuedAt = builder.ago((90 - daysLeft) * dayMs)
  const object: KubeObject = makeObject('Certificate', namespace, name, createdAt, {
    labels: { team: namespace },
    generation: 1,
    spec: {
      secretName: name,
      dnsNames: [host],
      issuerRef: { name: 'lanternfish-public', kind: 'ClusterIssuer' },
    },
    status: {
      notAfter: toTimestamp(builder.now + daysLeft * dayMs),
      renewalTime: toTimestamp(builder.now + (daysLeft - 30) * dayMs),
      conditions: [
        {
          type: 'Ready',
          status: 'True',
          reason: 'Ready',
          message: 'Certificate is up to date and has not expired',
          lastTransitionTime: toTimestamp(issuedAt + minuteMs),
        },
      ],
    },
  })
  builder.apply(object, {
    controller: 'cert-manager-certificates-readiness',
    statusTime: issuedAt + minuteMs,
  })
}
