import { mapConcurrent } from '#shared/async/index.ts'
import { isAppError } from '#shared/errors/index.ts'
import type { DiscoveryFailure } from '#shared/ipc/index.ts'
import {
  apiVersionOf,
  type Fields,
  fieldsOf,
  type GroupVersion,
  listOf,
  type ResourceInfo,
  type SubresourceInfo,
  stringOf,
  stringsOf,
} from '#shared/kube/index.ts'
import type { DiscoveryResult } from './aggregated.ts'

type FetchJson = (path: string) => Promise<unknown>

interface ServedVersion extends GroupVersion {
  readonly preferred: boolean
}

/** Servers with hundreds of API groups throttle larger bursts. */
const maxConcurrency = 8

/**
 * Unaggregated discovery for servers before 1.26: one request per group version. A failed request is recorded
 * and does not affect the others.
 * @param core the response from `/api`
 * @param groups the response from `/apis`
 */
export async function readLegacyDiscovery(
  core: unknown,
  groups: unknown,
  fetchJson: FetchJson,
): Promise<DiscoveryResult> {
  const versions = [...parseCoreVersions(core), ...parseGroupVersions(groups)]
  const failures: DiscoveryFailure[] = []
  const resources = await mapConcurrent(versions, maxConcurrency, async version => {
    const path = `${version.group === '' ? '/api' : `/apis/${version.group}`}/${version.version}`
    try {
      return parseResourceList(await fetchJson(path), version)
    } catch (error) {
      if (!isAppError(error)) throw error
      failures.push({ groupVersion: apiVersionOf(version), error: error.body })
      return []
    }
  })
  return { resources: resources.flat(), failures }
}

function parseCoreVersions(document: unknown): readonly ServedVersion[] {
  const versions = stringsOf(fieldsOf(document).versions)
  return versions.map((version, index) => ({ group: '', version, preferred: index === 0 }))
}

function parseGroupVersions(document: unknown): readonly ServedVersion[] {
  return listOf(fieldsOf(document).groups).flatMap(item => {
    const group = fieldsOf(item)
    const preferred = stringOf(fieldsOf(group.preferredVersion).version)
    return listOf(group.versions).map(entry => {
      const version = stringOf(fieldsOf(entry).version)
      return { group: stringOf(group.name), version, preferred: version === preferred }
    })
  })
}

function parseResourceList(document: unknown, served: ServedVersion): ResourceInfo[] {
  const entries = listOf(fieldsOf(document).resources).map(fieldsOf)
  return entries
    .filter(fields => stringOf(fields.name) !== '' && !stringOf(fields.name).includes('/'))
    .map(fields => ({
      group: served.group,
      version: served.version,
      resource: stringOf(fields.name),
      kind: stringOf(fields.kind),
      singular: stringOf(fields.singularName) || stringOf(fields.kind).toLowerCase(),
      shortNames: stringsOf(fields.shortNames),
      categories: stringsOf(fields.categories),
      namespaced: fields.namespaced === true,
      verbs: stringsOf(fields.verbs),
      preferred: served.preferred,
      subresources: parseSubresources(entries, stringOf(fields.name)),
    }))
}

function parseSubresources(entries: readonly Fields[], resource: string): readonly SubresourceInfo[] {
  const prefix = `${resource}/`
  return entries
    .filter(fields => stringOf(fields.name).startsWith(prefix))
    .map(fields => ({
      name: stringOf(fields.name).slice(prefix.length),
      kind: stringOf(fields.kind),
      verbs: stringsOf(fields.verbs),
    }))
}
