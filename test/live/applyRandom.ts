/** Generates random apply configurations for several kinds. */
import type { KubeObject } from '#shared/kube/index.ts'
import type { SeededRandom } from './patchRandom.ts'

export const namespace = 'apply'
export const managers = ['alpha', 'beta', 'gatehouse'] as const

/** A CRD that uses every list and map merge strategy. */
export const thingCrd = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'things.apply.example' },
  spec: {
    group: 'apply.example',
    names: { plural: 'things', singular: 'thing', kind: 'Thing' },
    scope: 'Namespaced',
    versions: [
      {
        name: 'v1',
        served: true,
        storage: true,
        subresources: { status: {} },
        schema: {
          openAPIV3Schema: {
            type: 'object',
            properties: {
              spec: {
                type: 'object',
                properties: {
                  size: { type: 'integer' },
                  text: { type: 'string', nullable: true },
                  labels: { type: 'object', additionalProperties: { type: 'string' } },
                  atomicMap: {
                    type: 'object',
                    'x-kubernetes-map-type': 'atomic',
                    properties: { a: { type: 'string' }, b: { type: 'string' }, c: { type: 'string' } },
                  },
                  names: { type: 'array', 'x-kubernetes-list-type': 'set', items: { type: 'string' } },
                  args: { type: 'array', items: { type: 'string' } },
                  ports: {
                    type: 'array',
                    'x-kubernetes-list-type': 'map',
                    'x-kubernetes-list-map-keys': ['port', 'protocol'],
                    items: {
                      type: 'object',
                      required: ['port'],
                      properties: {
                        port: { type: 'integer' },
                        protocol: { type: 'string', default: 'TCP' },
                        title: { type: 'string' },
                        inner: {
                          type: 'object',
                          properties: { x: { type: 'string' }, y: { type: 'string' } },
                        },
                      },
                    },
                  },
                  groups: {
                    type: 'object',
                    additionalProperties: {
                      type: 'object',
                      properties: { a: { type: 'string' }, b: { type: 'string' } },
                    },
                  },
                  freeform: { type: 'object', 'x-kubernetes-preserve-unknown-fields': true },
                },
              },
              status: { type: 'object', properties: { phase: { type: 'string' } } },
            },
          },
        },
      },
    ],
  },
}

type Fields = Record<string, unknown>

const letters = ['a', 'b', 'c'] as const

function randomFields(random: SeededRandom, fields: Record<string, () => unknown>, oneIn = 2): Fields {
  return Object.fromEntries(
    Object.entries(fields).flatMap(([name, make]) => (random.isOneIn(oneIn) ? [[name, make()]] : [])),
  )
}

const randomLetters = (random: SeededRandom): readonly string[] => letters.filter(() => random.isOneIn(2))
const randomStringMap = (random: SeededRandom): Fields =>
  Object.fromEntries(randomLetters(random).map(name => [name, random.pick(letters)]))

function randomMetadata(random: SeededRandom, name: string): KubeObject['metadata'] {
  return {
    name,
    namespace,
    ...randomFields(
      random,
      { labels: () => randomStringMap(random), annotations: () => randomStringMap(random) },
      3,
    ),
  } as KubeObject['metadata']
}

function configMap(random: SeededRandom, name: string): KubeObject {
  const data = randomFields(random, { data: () => randomStringMap(random) }, 1)
  return { apiVersion: 'v1', kind: 'ConfigMap', metadata: randomMetadata(random, name), ...data }
}

function service(random: SeededRandom, name: string): KubeObject {
  const ports = [80, 81, 82]
    .filter(() => !random.isOneIn(3))
    .map(port => ({
      port,
      name: `p${port}`,
      ...(random.isOneIn(2) ? { protocol: 'TCP' } : {}),
      ...randomFields(random, { targetPort: () => random.pick([8080, 'web']) }),
    }))
  return {
    apiVersion: 'v1',
    kind: 'Service',
    metadata: randomMetadata(random, name),
    spec: {
      ports: ports.length === 0 ? [{ port: 80, name: 'p80' }] : ports,
      ...randomFields(random, {
        selector: () => randomStringMap(random),
        sessionAffinity: () => random.pick(['None', 'ClientIP']),
      }),
    },
  }
}

function container(random: SeededRandom, name: string): Fields {
  return {
    name,
    image: random.pick(['one', 'two']),
    ...randomFields(random, {
      args: () => randomLetters(random),
      env: () =>
        (random.isOneIn(2) ? randomLetters(random) : randomLetters(random).toReversed()).map(item =>
          item === 'b'
            ? { name: item, valueFrom: { secretKeyRef: { name: 's', key: random.pick(letters) } } }
            : { name: item, value: random.pick(letters) },
        ),
      ports: () =>
        [80, 81]
          .filter(() => random.isOneIn(2))
          .map(containerPort => ({ containerPort, ...(random.isOneIn(2) ? { protocol: 'TCP' } : {}) })),
      resources: () =>
        randomFields(random, {
          limits: () => ({ cpu: random.pick(['1', '1000m', '2']) }),
          requests: () => ({ cpu: '1' }),
        }),
      volumeMounts: () => (random.isOneIn(2) ? [{ name: 'v', mountPath: '/v' }] : []),
    }),
  }
}

function deployment(random: SeededRandom, name: string): KubeObject {
  return {
    apiVersion: 'apps/v1',
    kind: 'Deployment',
    metadata: randomMetadata(random, name),
    spec: {
      ...randomFields(random, {
        replicas: () => random.below(3),
        paused: () => true,
        minReadySeconds: () => random.below(3),
      }),
      selector: { matchLabels: { app: 'x' } },
      template: {
        metadata: { labels: { app: 'x', ...randomStringMap(random) } },
        spec: {
          containers: ['main', 'sidecar', 'third']
            .filter(item => item === 'main' || random.isOneIn(2))
            .map(item => container(random, item)),
          volumes: [{ name: 'v', emptyDir: {} }],
          ...randomFields(random, {
            tolerations: () => randomLetters(random).map(key => ({ key, operator: 'Exists' })),
            nodeSelector: () => randomStringMap(random),
          }),
        },
      },
    },
  }
}

function thing(random: SeededRandom, name: string): KubeObject {
  const spec = randomFields(random, {
    size: () => random.below(3),
    text: () => random.pick([...letters, null]),
    labels: () => randomStringMap(random),
    atomicMap: () => randomStringMap(random),
    names: () => randomLetters(random),
    args: () => randomLetters(random),
    ports: () =>
      [80, 81]
        .filter(() => random.isOneIn(2))
        .map(port => ({
          port,
          ...(random.isOneIn(2) ? { protocol: random.pick(['TCP', 'UDP']) } : {}),
          ...randomFields(random, {
            title: () => random.pick(letters),
            inner: () =>
              randomFields(random, { x: () => random.pick(letters), y: () => random.pick(letters) }),
          }),
        })),
    groups: () =>
      Object.fromEntries(
        randomLetters(random).map(item => [
          item,
          randomFields(random, { a: () => 'x', b: () => random.pick(letters) }),
        ]),
      ),
    freeform: () => ({
      ...randomStringMap(random),
      ...randomFields(random, {
        list: () => randomLetters(random),
        deep: () => ({ deeper: randomStringMap(random) }),
      }),
    }),
  })
  return {
    apiVersion: 'apply.example/v1',
    kind: 'Thing',
    metadata: randomMetadata(random, name),
    ...randomFields(random, { spec: () => spec }, 1),
  }
}

export const kinds = [
  { resource: { group: '', version: 'v1', resource: 'configmaps' }, generate: configMap },
  { resource: { group: '', version: 'v1', resource: 'services' }, generate: service },
  { resource: { group: 'apps', version: 'v1', resource: 'deployments' }, generate: deployment },
  { resource: { group: 'apply.example', version: 'v1', resource: 'things' }, generate: thing },
] as const
