import { describe, expect, it } from 'vitest'
import type { KubeObject } from '#shared/kube/index.ts'
import { getJson, sendRequest, tableMediaType } from '#test/support/simulator/client.ts'
import { type List, setUpTestServer } from '#test/support/simulator/server.ts'

const crdResource = { group: 'apiextensions.k8s.io', resource: 'customresourcedefinitions' }

const fixture = setUpTestServer()

const crd: KubeObject = {
  apiVersion: 'apiextensions.k8s.io/v1',
  kind: 'CustomResourceDefinition',
  metadata: { name: 'things.example.org' },
  spec: {
    group: 'example.org',
    names: { plural: 'things', singular: 'thing', kind: 'Thing', shortNames: ['th'] },
    scope: 'Namespaced',
    versions: [
      {
        name: 'v1',
        served: true,
        storage: true,
        schema: { openAPIV3Schema: { type: 'object', properties: { spec: { type: 'object' } } } },
        subresources: { status: {} },
        additionalPrinterColumns: [
          { name: 'Size', type: 'integer', jsonPath: '.spec.size' },
          { name: 'State', type: 'string', jsonPath: '.status.state', priority: 1 },
        ],
      },
      { name: 'v1alpha1', served: true, storage: false },
      { name: 'v2', served: false, storage: false },
    ],
  },
}

describe('custom resources', () => {
  it('are served, discovered and printed while their CRD exists', async () => {
    const discoveryMediaType = 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList'
    const before = await sendRequest(fixture.socket, '/apis', { headers: { accept: discoveryMediaType } })
    fixture.store.put(crdResource, crd)
    fixture.store.put(
      { group: 'example.org', resource: 'things' },
      {
        apiVersion: 'example.org/v1',
        kind: 'Thing',
        metadata: { name: 't', namespace: 'a' },
        spec: { size: 3 },
      },
    )
    const after = await sendRequest(fixture.socket, '/apis', {
      headers: { accept: discoveryMediaType, 'if-none-match': String(before.headers.etag) },
    })
    expect([after.status, after.headers.etag === before.headers.etag]).toEqual([200, false])
    const group = (
      JSON.parse(after.text) as {
        readonly items: readonly {
          readonly metadata: { readonly name: string }
          readonly versions: readonly { readonly version: string }[]
        }[]
      }
    ).items.find(({ metadata }) => metadata.name === 'example.org')
    expect(group?.versions.map(({ version }) => version)).toEqual(['v1', 'v1alpha1'])
    const table = await getJson<{
      readonly columnDefinitions: readonly { readonly name: string }[]
      readonly rows: readonly { readonly cells: readonly unknown[] }[]
    }>(fixture.socket, '/apis/example.org/v1/things', { accept: tableMediaType })
    expect(table.columnDefinitions.map(({ name }) => name)).toEqual(['Name', 'Size', 'State'])
    expect(table.rows[0]?.cells).toEqual(['t', 3, null])
    expect((await getJson<List>(fixture.socket, '/apis/example.org/v1alpha1/things')).items[0]).toMatchObject(
      {
        apiVersion: 'example.org/v1alpha1',
        kind: 'Thing',
      },
    )
    expect(await getJson(fixture.socket, '/openapi/v3/apis/example.org/v1')).toMatchObject({
      components: {
        schemas: {
          'org.example.v1.Thing': {
            'x-kubernetes-group-version-kind': [{ group: 'example.org', kind: 'Thing', version: 'v1' }],
          },
        },
      },
    })
    fixture.store.remove(crdResource, '', 'things.example.org')
    expect((await sendRequest(fixture.socket, '/apis/example.org/v1/things')).status).toBe(404)
  })
})

describe('discovery and OpenAPI', () => {
  it('return 304 for a matching ETag', async () => {
    for (const [path, accept] of [
      ['/apis', 'application/json;g=apidiscovery.k8s.io;v=v2;as=APIGroupDiscoveryList'],
      ['/openapi/v3/apis/apps/v1', 'application/json'],
    ] as const) {
      const first = await sendRequest(fixture.socket, path, { headers: { accept } })
      const second = await sendRequest(fixture.socket, path, {
        headers: { accept, 'if-none-match': String(first.headers.etag) },
      })
      expect([first.status, second.status, second.text]).toEqual([200, 304, ''])
    }
  })

  it('gzip every OpenAPI document and omit descriptions from core/v1', async () => {
    const { paths } = await getJson<{
      readonly paths: Readonly<Record<string, { readonly serverRelativeURL: string }>>
    }>(fixture.socket, '/openapi/v3')
    expect(Object.keys(paths)).toContain('apis/admissionregistration.k8s.io/v1')
    for (const { serverRelativeURL } of Object.values(paths)) {
      const response = await sendRequest(fixture.socket, serverRelativeURL, {
        headers: { 'accept-encoding': 'gzip' },
      })
      expect([response.status, response.headers['content-encoding']]).toEqual([200, 'gzip'])
    }
    const { text } = await sendRequest(fixture.socket, '/openapi/v3/api/v1')
    expect(text).toContain('"io.k8s.api.core.v1.Pod"')
    expect(text).not.toMatch(/"description":"/)
  })

  it('report the version of the bundled schemas', async () => {
    expect(await getJson(fixture.socket, '/version')).toMatchObject({
      gitVersion: expect.stringMatching(/^v1\.36\.\d+-snapshot$/),
    })
  })
})
