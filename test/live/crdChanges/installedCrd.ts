import {
  at,
  type Fields,
  type JsonObject,
  objectAt,
  objectOf,
  objectsAt,
  textAt,
} from '#shared/kube/index.ts'
import { until } from '../../admission/objectWriter.ts'
import type { ApiServer, ApiServerResponse } from '../../admission/server.ts'

const crdsPath = '/apis/apiextensions.k8s.io/v1/customresourcedefinitions'
export const mergePatch = 'application/merge-patch+json'

export const versionsWith = (crd: Fields, flag: 'served' | 'storage'): readonly string[] =>
  objectsAt(crd, 'spec', 'versions')
    .filter(version => version[flag])
    .map(version => textAt(version, 'name'))

/** A CRD in an API group of its own, so that cases can run concurrently. */
export class InstalledCrd {
  readonly server: ApiServer
  readonly group: string
  live: Fields = {}
  #revision = 0

  constructor(server: ApiServer, id: string) {
    this.server = server
    this.group = `${id}.changes.example.com`
  }

  get #path(): string {
    return `${crdsPath}/${textAt(this.live, 'metadata', 'name')}`
  }

  pathOf(version: string, name = ''): string {
    const scope = at(this.live, 'spec', 'scope') === 'Namespaced' ? '/namespaces/default' : ''
    return `/apis/${this.group}/${version}${scope}/${textAt(this.live, 'spec', 'names', 'plural')}${name && `/${name}`}`
  }

  /** Creates or replaces the CRD, and waits until it is in effect. Returns the error, or an empty string. */
  async write(manifest: Fields): Promise<string> {
    // One handler serves the columns and the schemas of all versions, so a new column proves the switch.
    const column = { name: `revision-${++this.#revision}`, type: 'string', jsonPath: '.kind' }
    const versions = objectsAt(manifest, 'spec', 'versions').map(version => ({
      ...version,
      additionalPrinterColumns: [column],
    }))
    const spec = { ...objectAt(manifest, 'spec'), group: this.group, versions }
    const previous = versionsWith(this.live, 'served')[0] ?? ''
    const isNew = this.live.spec === undefined
    const { code, body } = isNew
      ? await this.server.call('POST', crdsPath, {
          body: { metadata: { name: `${textAt(spec, 'names', 'plural')}.${this.group}` }, spec },
        })
      : await this.server.call('PATCH', this.#path, {
          type: 'application/json-patch+json',
          body: [{ op: 'replace', path: '/spec', value: spec }],
        })
    if (code >= 300) return textAt(body, 'message')
    this.live = objectOf(body)
    if (isNew) await this.#backdate()
    const [version] = versionsWith(this.live, 'served')
    await until(
      `${this.group} is not in effect`,
      () =>
        this.server.call('GET', this.pathOf(version ?? previous), {
          accept: 'application/json;as=Table;g=meta.k8s.io;v=v1',
          query: { limit: '1' },
        }),
      table =>
        version
          ? objectsAt(table.body, 'columnDefinitions').some(({ name }) => name === column.name)
          : table.code === 404,
    )
    return ''
  }

  /** The API server delays each create by 2 seconds while a CRD is less than 5 seconds old. */
  async #backdate(): Promise<void> {
    const established = await until(
      `${this.group} is not established`,
      async () => objectsAt(await this.server.read(this.#path), 'status', 'conditions'),
      conditions => conditions.some(({ type, status }) => type === 'Established' && status === 'True'),
    )
    const conditions = established.map(condition => ({
      ...condition,
      lastTransitionTime: '2020-01-01T00:00:00Z',
    }))
    await this.server.call('PATCH', `${this.#path}/status`, {
      type: mergePatch,
      body: { status: { conditions } },
    })
  }

  apply(
    version: string,
    object: JsonObject,
    query: Readonly<Record<string, string>>,
  ): Promise<ApiServerResponse> {
    return this.server.call('PATCH', this.pathOf(version, textAt(object, 'metadata', 'name')), {
      type: 'application/apply-patch+yaml',
      body: object,
      query: { force: 'true', ...query },
    })
  }

  async remove(): Promise<void> {
    if (this.live.spec !== undefined) await this.server.call('DELETE', this.#path)
  }
}
