import type { ClusterState, TraceRequest } from '#shared/apiserver/request/types.ts'
import {
  findObject,
  isSet,
  type Json,
  type JsonObject,
  objectOf,
  objectsAt,
  ownValue,
  textAt,
} from '#shared/kube/index.ts'
import type { AdmissionPlugin, PluginResult } from '../admissionPlugin.ts'
import { booleanAt, updateField, withField } from '../json.ts'
import {
  denyForbidden,
  dependsOnContent,
  isRequestFor,
  mutated,
  notApplicable,
  passed,
  unknownResult,
} from '../pluginResults.ts'
import { checkMountableSecrets, getReferencedSecrets } from './mountableSecrets.ts'

const plugin = 'ServiceAccount'
const accountKind = { group: '', version: 'v1', kind: 'ServiceAccount' }
const mountPath = '/var/run/secrets/kubernetes.io/serviceaccount'
const volumePrefix = 'kube-api-access-'
/** Placeholder for the five random characters that the API server generates. */
const suffixPlaceholder = 'xxxxx'
const mirrorAnnotation = 'kubernetes.io/config.mirror'
/** The API server's fixed lifetime for projected tokens. */
const tokenExpirationSeconds = 3607

/**
 * Sets a Pod's ServiceAccount, token volume and image pull secrets. Source: kubernetes,
 * plugin/pkg/admission/serviceaccount.
 */
export const serviceAccount: AdmissionPlugin = {
  name: plugin,
  run: (request, object, cluster) => {
    if (request.operation !== 'CREATE' || !isRequestFor(request, '', 'pods') || object === null)
      return notApplicable(object)
    if (!request.isObjectKnown)
      return dependsOnContent(plugin, object, 'The result depends on the Pod’s ServiceAccount')
    if (isMirror(object)) return validateMirrorPod(request, object)
    const spec = objectOf(ownValue(object, 'spec'))
    const name = textAt(spec, 'serviceAccountName') || 'default'
    const podWithAccount = updateField(object, 'spec', before =>
      textAt(before, 'serviceAccountName') === name ? before : withAccountName(before, name),
    )
    const result = withAccount(request, object, cluster, name, account =>
      admit(request, object, podWithAccount, account, name),
    )
    // The plugin sets the default name before it looks up the ServiceAccount.
    return result.steps[0]?.outcome === 'unknown' ? { ...result, object: podWithAccount } : result
  },
}

/** Rechecks mountable secrets after all mutations have been applied. */
export const serviceAccountSecrets: AdmissionPlugin = {
  name: plugin,
  run: (request, object, cluster) => {
    const isCreate = request.operation === 'CREATE' && isRequestFor(request, '', 'pods')
    const isEphemeralUpdate =
      request.operation === 'UPDATE' && isRequestFor(request, '', 'pods/ephemeralcontainers')
    if ((!isCreate && !isEphemeralUpdate) || object === null) return notApplicable(object)
    if (!request.isObjectKnown)
      return dependsOnContent(plugin, object, 'The result depends on the Pod’s ServiceAccount')
    if (isCreate && isMirror(object)) return validateMirrorPod(request, object)
    const name = textAt(objectOf(ownValue(object, 'spec')), 'serviceAccountName')
    if (name === '') {
      const podName = textAt(objectOf(ownValue(object, 'metadata')), 'name')
      const message = `no service account specified for pod ${request.namespace}/${podName}`
      return denyForbidden(plugin, request, object, message, { field: 'spec.serviceAccountName' })
    }
    return withAccount(request, object, cluster, name, account =>
      enforceSecrets(request, object, account, name, isEphemeralUpdate),
    )
  },
}

const isMirror = (pod: JsonObject): boolean =>
  ownValue(objectOf(ownValue(objectOf(ownValue(pod, 'metadata')), 'annotations')), mirrorAnnotation) !==
  undefined

function validateMirrorPod(request: TraceRequest, pod: JsonObject): PluginResult {
  const spec = objectOf(ownValue(pod, 'spec'))
  const deny = (message: string) => denyForbidden(plugin, request, pod, message)
  if (textAt(spec, 'serviceAccountName') !== '')
    return deny('a mirror pod may not reference service accounts')
  if (getReferencedSecrets(spec).length > 0) return deny('a mirror pod may not reference secrets')
  const projectsToken = objectsAt(spec, 'volumes').some(volume =>
    objectsAt(objectOf(ownValue(volume, 'projected')), 'sources').some(source =>
      isSet(source, 'serviceAccountToken'),
    ),
  )
  return projectsToken
    ? deny('a mirror pod may not use ServiceAccountToken volume projections')
    : passed(plugin, pod, 'The mirror Pod references no ServiceAccount or Secret.')
}

function withAccount(
  request: TraceRequest,
  object: JsonObject,
  cluster: ClusterState,
  name: string,
  evaluate: (account: JsonObject) => PluginResult,
): PluginResult {
  const qualifiedName = `${request.namespace}/${name}`
  const found = findObject(cluster, accountKind, request.namespace, name)
  if (found.state === 'unknown') return unknownResult(plugin, object, found, { name: qualifiedName })
  if (found.state === 'found') return evaluate(objectOf(found.object))
  const message = `error looking up service account ${qualifiedName}: serviceaccount ${JSON.stringify(name)} not found`
  return denyForbidden(plugin, request, object, message, {
    name: qualifiedName,
    field: 'spec.serviceAccountName',
  })
}

function admit(
  request: TraceRequest,
  object: JsonObject,
  podWithAccount: JsonObject,
  account: JsonObject,
  name: string,
): PluginResult {
  const qualifiedName = `${request.namespace}/${name}`
  const shouldMount = shouldAutomount(account, objectOf(ownValue(podWithAccount, 'spec')))
  const podWithToken = shouldMount ? updateField(podWithAccount, 'spec', mountToken) : podWithAccount
  const updated = updateField(podWithToken, 'spec', spec => addPullSecrets(spec, account))
  const secretsResult = enforceSecrets(request, updated, account, name, false)
  if (secretsResult.denied !== undefined) return secretsResult
  const before = objectOf(ownValue(object, 'spec'))
  const after = objectOf(ownValue(updated, 'spec'))
  const added = ['serviceAccountName', 'volumes', 'imagePullSecrets'].filter(
    field => ownValue(before, field) !== ownValue(after, field),
  )
  if (after === before)
    return passed(plugin, object, `ServiceAccount ${name} exists.`, { name: qualifiedName })
  const changeSummary = added.length === 0 ? 'token volume mounts' : added.join(', ')
  const hasGeneratedName = added.includes('volumes') && shouldMount
  return {
    ...mutated(plugin, updated, `Sets ${changeSummary} for ServiceAccount ${name}.`, { name: qualifiedName }),
    ...(hasGeneratedName
      ? {
          assumptions: [
            `The API server generates a random suffix for the token volume name. The trace shows the name as ${volumePrefix}${suffixPlaceholder}.`,
          ],
        }
      : {}),
  }
}

function enforceSecrets(
  request: TraceRequest,
  pod: JsonObject,
  account: JsonObject,
  name: string,
  isEphemeralUpdate: boolean,
): PluginResult {
  const qualifiedName = `${request.namespace}/${name}`
  const enforceAnnotation = 'kubernetes.io/enforce-mountable-secrets'
  const annotations = objectOf(ownValue(objectOf(ownValue(account, 'metadata')), 'annotations'))
  const isEnforced = /^(1|t|T|TRUE|true|True)$/.test(textAt(annotations, enforceAnnotation))
  if (!isEnforced) return notApplicable(pod)
  const message = checkMountableSecrets(pod, account, name, isEphemeralUpdate)
  if (message !== null)
    return denyForbidden(plugin, request, pod, message, {
      name: qualifiedName,
      field: `metadata.annotations["${enforceAnnotation}"]`,
    })
  return passed(plugin, pod, `ServiceAccount ${name} lists every Secret that the Pod uses.`, {
    name: qualifiedName,
  })
}

/** The API server keeps the deprecated `serviceAccount` field in sync. */
const withAccountName = (spec: JsonObject, name: string): JsonObject =>
  withField(withField(spec, 'serviceAccountName', name), 'serviceAccount', name)

function shouldAutomount(account: JsonObject, spec: JsonObject): boolean {
  const field = 'automountServiceAccountToken'
  return booleanAt(spec, field) ?? booleanAt(account, field) ?? true
}

function addPullSecrets(spec: JsonObject, account: JsonObject): JsonObject {
  const podSecrets = objectsAt(spec, 'imagePullSecrets')
  const accountSecrets = objectsAt(account, 'imagePullSecrets')
  if (podSecrets.length > 0 || accountSecrets.length === 0) return spec
  return withField(
    spec,
    'imagePullSecrets',
    accountSecrets.map(secret => ({ name: textAt(secret, 'name') })),
  )
}

function mountToken(spec: JsonObject): JsonObject {
  const volumes = ownValue(spec, 'volumes')
  const currentVolumes = Array.isArray(volumes) ? volumes : []
  const existingVolume = objectsAt(spec, 'volumes').find(volume =>
    textAt(volume, 'name').startsWith(volumePrefix),
  )
  const name =
    existingVolume === undefined ? `${volumePrefix}${suffixPlaceholder}` : textAt(existingVolume, 'name')
  const mounted = ['initContainers', 'containers'].reduce(
    (fields, list) => addTokenMounts(fields, list, name),
    spec,
  )
  return existingVolume !== undefined || mounted === spec
    ? mounted
    : withField(mounted, 'volumes', [...currentVolumes, createTokenVolume(name)])
}

function addTokenMounts(spec: JsonObject, list: string, name: string): JsonObject {
  const containers = objectsAt(spec, list)
  const isMounted = (container: JsonObject): boolean =>
    objectsAt(container, 'volumeMounts').some(mount => textAt(mount, 'mountPath') === mountPath)
  if (containers.every(isMounted)) return spec
  const mount: Json = { name, readOnly: true, mountPath }
  return withField(
    spec,
    list,
    containers.map(container =>
      isMounted(container)
        ? container
        : withField(container, 'volumeMounts', [...objectsAt(container, 'volumeMounts'), mount]),
    ),
  )
}

const createTokenVolume = (name: string): JsonObject => ({
  name,
  projected: {
    sources: [
      { serviceAccountToken: { expirationSeconds: tokenExpirationSeconds, path: 'token' } },
      { configMap: { name: 'kube-root-ca.crt', items: [{ key: 'ca.crt', path: 'ca.crt' }] } },
      {
        downwardAPI: {
          items: [{ path: 'namespace', fieldRef: { apiVersion: 'v1', fieldPath: 'metadata.namespace' } }],
        },
      },
    ],
    defaultMode: 420,
  },
})
