/** Gatekeeper's engine-wide settings: excluded namespaces and replicated data. */

import type { NamespaceCondition } from '#shared/admission/model/selectors.ts'
import { toGoJson } from '#shared/apiserver/go/index.ts'
import {
  apiVersionOf,
  at,
  getListError,
  identityOf,
  itemsOf,
  type KubeObject,
  listAt,
  stringsOf,
  textAt,
} from '#shared/kube/index.ts'
import { type Matcher, noMatch } from '../matcher.ts'
import type { EngineObjects, Installation } from '../model.ts'
import { toNameConditions } from '../outcomes.ts'
import { findWebhookNamespace } from '../webhookNamespace.ts'
import { matchesGlob } from './match.ts'

const configGroup = 'config.gatekeeper.sh'

/** Lists all objects of a kind. Returns null if the list is loading or failed. */
function listAll(
  source: EngineObjects,
  group: string,
  kind: string,
  version = '',
): readonly KubeObject[] | null {
  const info = source.servedApis.resources.find(item => item.group === group && item.kind === kind)
  if (info === undefined) return []
  const result = source.objects({ group, version: version || info.version, kind, namespace: '', name: '' })
  return result.state === 'loading' || getListError(result) !== null ? null : itemsOf(result)
}

const defaultNamespace = 'gatekeeper-system'

export const findGatekeeperNamespace = (source: EngineObjects): string | null | undefined =>
  findWebhookNamespace(source, /\.gatekeeper\.sh$/)

/** Returns the Config in Gatekeeper's own namespace: undefined if there is none, or null if that is unknown. */
export function readConfig(source: EngineObjects): KubeObject | null | undefined {
  const configs = listAll(source, configGroup, 'Config')?.filter(item => identityOf(item).name === 'config')
  if (configs === undefined) return null
  if (configs.length === 0) return undefined
  const namespace = findGatekeeperNamespace(source)
  const config = configs.find(item => identityOf(item).namespace === (namespace ?? defaultNamespace))
  return config ?? (namespace === null ? null : undefined)
}

/** The namespaces that each `spec.match` entry excludes from a Gatekeeper process, such as `audit`. */
const getExcludedNamespaces = (
  config: KubeObject | undefined,
  process: string,
): readonly (readonly string[])[] =>
  listAt(config, 'spec', 'match').map(entry =>
    stringsOf(at(entry, 'processes')).some(item => item === '*' || item === process)
      ? stringsOf(at(entry, 'excludedNamespaces'))
      : [],
  )

const findExclusionIndex = (config: KubeObject | undefined, process: string, namespace: string): number =>
  namespace === ''
    ? -1
    : getExcludedNamespaces(config, process).findIndex(names =>
        names.some(item => matchesGlob(item, namespace)),
      )

export const getConfigExemptions = (
  config: KubeObject | null | undefined,
  process: string,
): readonly NamespaceCondition[] | null =>
  config === null
    ? null
    : toNameConditions('Gatekeeper’s Config', getExcludedNamespaces(config, process).flat(), true)

export function createConfigMatcher(
  config: KubeObject | null | undefined,
  process: string,
  gatekeeperNamespace = defaultNamespace,
): Matcher {
  const ref = {
    resource: { group: configGroup, version: 'v1alpha1', resource: 'configs' },
    namespace: gatekeeperNamespace,
    name: 'config',
  }
  return ({ request, namespace }) => {
    if (request.user.username === `system:serviceaccount:${gatekeeperNamespace}:gatekeeper-admin`)
      return noMatch('', 'Gatekeeper does not check requests from its own ServiceAccount.')
    if (config === null)
      return {
        type: 'unknown',
        field: '',
        reason: 'Gatekeeper’s Config is not loaded, so its excluded namespaces are unknown.',
      }
    const index = findExclusionIndex(config, process, namespace)
    if (index < 0) return null
    const mismatch = noMatch(
      `spec.match[${index}].excludedNamespaces`,
      `Gatekeeper’s Config excludes namespace ${namespace}.`,
    )
    return { ...mismatch, source: { kind: 'Config', ref } }
  }
}

interface InventoryTree {
  [key: string]: InventoryTree | KubeObject
}

/** Builds `data.inventory` from the replicated kinds, or from all non-Gatekeeper kinds if `isOffline`. */
export function readInventory(
  source: EngineObjects,
  isOffline: boolean,
): ReturnType<Installation['inventory']> {
  const config = readConfig(source)
  const syncSets = listAll(source, 'syncset.gatekeeper.sh', 'SyncSet')
  if (config === null || syncSets === null)
    return { reason: 'The template reads replicated data, and Gatekeeper’s sync settings are not loaded.' }
  const syncedKinds = isOffline
    ? source.servedApis.resources.filter(({ group }) => !group.endsWith('gatekeeper.sh'))
    : [...listAt(config, 'spec', 'sync', 'syncOnly'), ...syncSets.flatMap(set => listAt(set, 'spec', 'gvks'))]
  const lists = syncedKinds.map(entry => {
    const gvk = {
      group: textAt(entry, 'group'),
      version: textAt(entry, 'version'),
      kind: textAt(entry, 'kind'),
    }
    return { ...gvk, objects: listAll(source, gvk.group, gvk.kind, gvk.version) }
  })
  const root: InventoryTree = Object.create(null)
  for (const { objects, kind, ...groupVersion } of lists) {
    if (objects === null)
      return { reason: `The template reads replicated data, and ${kind} objects are not loaded.` }
    const apiVersion = apiVersionOf(groupVersion)
    for (const object of objects) {
      const { namespace, name } = identityOf(object)
      if (
        findExclusionIndex(config, 'sync', namespace) >= 0 ||
        (isOffline && object.apiVersion !== apiVersion)
      )
        continue
      let node = root
      for (const key of [...(namespace ? ['namespace', namespace] : ['cluster']), apiVersion, kind]) {
        node[key] ??= Object.create(null) as InventoryTree
        node = node[key] as InventoryTree
      }
      node[name] = { ...object, apiVersion, kind }
    }
  }
  return { json: toGoJson(root), hasSecrets: lists.some(({ kind }) => kind === 'Secret') }
}
