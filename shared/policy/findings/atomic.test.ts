import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { gunzipSync } from 'node:zlib'
import { describe, expect, it } from 'vitest'
import { podTemplatePath } from '#shared/apiserver/request/podTemplates.ts'
import { type Fields, fieldsOf, listOf, stringOf } from '#shared/kube/index.ts'
import { findAtomicField } from './atomic.ts'
import { atomicPathsByResource, atomicPodSpecPaths } from './atomicPaths.ts'

const schemaDirectory = join(import.meta.dirname, '../../../main/offline/simulator/schemas/openapi')
const schemas = new Map<string, Fields>(
  readdirSync(schemaDirectory).flatMap(file => {
    const document = fieldsOf(
      JSON.parse(gunzipSync(readFileSync(join(schemaDirectory, file))).toString('utf8')),
    )
    return Object.entries(fieldsOf(fieldsOf(document.components).schemas)).map(
      ([name, schema]) => [name, fieldsOf(schema)] as const,
    )
  }),
)

/** Resolves a `$ref` and merges in its sibling keywords. */
function resolveRef(schema: Fields): Fields {
  const reference = stringOf(schema.$ref) || stringOf(fieldsOf(listOf(schema.allOf)[0]).$ref)
  return reference === ''
    ? schema
    : { ...resolveRef(fieldsOf(schemas.get(reference.split('/').at(-1) ?? ''))), ...schema }
}

function isAtomicAt(schemaName: string, path: string): boolean {
  let schema = resolveRef(fieldsOf(schemas.get(schemaName)))
  for (const segment of path.split('.')) {
    const next = resolveRef(fieldsOf(fieldsOf(schema.properties)[segment]))
    schema = next
    if (next.type === 'array') {
      if (!['map', 'set'].includes(stringOf(next['x-kubernetes-list-type']))) continue
      schema = resolveRef(fieldsOf(next.items))
    }
  }
  return schema.type === 'array' || schema['x-kubernetes-map-type'] === 'atomic'
}

const schemaNameByResource: Readonly<Record<string, string>> = {
  services: 'io.k8s.api.core.v1.Service',
  nodes: 'io.k8s.api.core.v1.Node',
  deployments: 'io.k8s.api.apps.v1.Deployment',
  statefulsets: 'io.k8s.api.apps.v1.StatefulSet',
  ingresses: 'io.k8s.api.networking.v1.Ingress',
  networkpolicies: 'io.k8s.api.networking.v1.NetworkPolicy',
  roles: 'io.k8s.api.rbac.v1.Role',
  jobs: 'io.k8s.api.batch.v1.Job',
  horizontalpodautoscalers: 'io.k8s.api.autoscaling.v2.HorizontalPodAutoscaler',
}

describe('atomic fields', () => {
  it.each(atomicPodSpecPaths)('PodSpec %s is atomic in the OpenAPI schema', path => {
    expect(isAtomicAt('io.k8s.api.core.v1.PodSpec', path)).toBe(true)
  })

  it.each(Object.entries(schemaNameByResource))(
    'the listed paths of %s are atomic in the OpenAPI schema',
    (resource, schemaName) => {
      const paths = atomicPathsByResource.get(resource) ?? []
      expect(paths).not.toEqual([])
      expect(paths.filter(path => !isAtomicAt(schemaName, path))).toEqual([])
    },
  )

  it.each([
    ['pods', 'spec.tolerations', 'spec.tolerations'],
    ['pods', 'spec.tolerations.key', 'spec.tolerations'],
    ['deployments', 'spec.template.spec.containers.args', 'spec.template.spec.containers.args'],
    ['deployments', 'spec.selector.matchLabels', 'spec.selector'],
    ['pods', 'spec.containers.image', null],
    ['pods', 'metadata.labels', null],
    ['deployments', 'spec.replicas', null],
    ['constructor', 'spec.x', null],
  ])('in %s, the atomic field that contains %s is %s', (resource, path, expected) => {
    expect(findAtomicField(resource, path.split('.'), null)).toBe(expected)
  })

  it('finds the Pod template path only for built-in workloads', () => {
    expect(podTemplatePath('cronjobs')).toEqual(['spec', 'jobTemplate', 'spec', 'template'])
    expect(podTemplatePath('jobs', 'batch.volcano.sh')).toBeUndefined()
  })
})
