import {
  at,
  findObject,
  isEqual,
  isSet,
  type JsonObject,
  listAt,
  listOf,
  objectOf,
  objectsAt,
  stringOf,
  textAt,
} from '#shared/kube/index.ts'
import { defineWritePlugin, type PluginResult, type PluginRun } from '../admissionPlugin.ts'
import { booleanAt } from '../json.ts'
import { checkMountableSecrets, getReferencedSecrets } from './mountableSecrets.ts'

const pluginName = 'ServiceAccount'
const serviceAccountKind = { group: '', version: 'v1', kind: 'ServiceAccount' }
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
export const serviceAccount = defineWritePlugin(pluginName, run => {
  if (!run.isCreate('pods')) return run.result
  if (!run.request.isObjectKnown) return run.markNeedsObject('the Pod’s ServiceAccount')
  if (isMirrorPod(run.object)) return validateMirrorPod(run)
  const { spec } = run
  const name = stringOf(spec.serviceAccountName) || 'default'
  const account = findServiceAccount(run, name)
  // The name is set even if the account is unknown. The deprecated `serviceAccount` field is kept in sync.
  if (!run.result.denied && spec.serviceAccountName !== name)
    run.patch('spec', { serviceAccountName: name, serviceAccount: name })
  return account === null ? run.result : applyServiceAccount(run, account, name, spec)
})

/** Rechecks mountable secrets after all mutations have been applied. */
export const serviceAccountValidation = defineWritePlugin(pluginName, run => {
  const { namespace, isObjectKnown } = run.request
  if (!run.isCreate('pods') && !run.isUpdate('pods/ephemeralcontainers')) return run.result
  if (!isObjectKnown) return run.markNeedsObject('the Pod’s ServiceAccount')
  if (run.isCreate('pods') && isMirrorPod(run.object)) return validateMirrorPod(run)
  const name = stringOf(run.spec.serviceAccountName)
  if (name === '') {
    const message = `no service account specified for pod ${namespace}/${textAt(run.object.metadata, 'name')}`
    return run.forbid(message, { field: 'spec.serviceAccountName' })
  }
  const account = findServiceAccount(run, name)
  if (account === null || !enforcesMountableSecrets(account)) return run.result
  const reason = `ServiceAccount ${name} lists every Secret that the Pod uses.`
  return enforceSecrets(run, account, name) ?? run.addStep('passed', reason, { name: `${namespace}/${name}` })
})

const isMirrorPod = (pod: JsonObject): boolean =>
  at(pod.metadata, 'annotations', mirrorAnnotation) !== undefined

function validateMirrorPod(run: PluginRun): PluginResult {
  const { spec } = run
  if (stringOf(spec.serviceAccountName)) return run.forbid('a mirror pod may not reference service accounts')
  if (getReferencedSecrets(spec).length > 0) return run.forbid('a mirror pod may not reference secrets')
  const sources = objectsAt(spec, 'volumes').flatMap(volume => listAt(volume.projected, 'sources'))
  return sources.some(source => isSet(source, 'serviceAccountToken'))
    ? run.forbid('a mirror pod may not use ServiceAccountToken volume projections')
    : run.addStep('passed', 'The mirror Pod references no ServiceAccount or Secret.')
}

/** If the ServiceAccount does not exist or cannot be read, adds a trace step and returns null. */
function findServiceAccount(run: PluginRun, accountName: string): JsonObject | null {
  const lookup = findObject(run.cluster, serviceAccountKind, run.request.namespace, accountName)
  if (lookup.state === 'found') return objectOf(lookup.object)
  const name = `${run.request.namespace}/${accountName}`
  const message = `error looking up service account ${name}: serviceaccount ${JSON.stringify(accountName)} not found`
  if (lookup.state === 'unknown') run.markUnknown(lookup, { name })
  else run.forbid(message, { name, field: 'spec.serviceAccountName' })
  return null
}

function applyServiceAccount(
  run: PluginRun,
  account: JsonObject,
  name: string,
  originalSpec: JsonObject,
): PluginResult {
  if (shouldAutomount(account, run.spec)) mountToken(run)
  const pullSecrets = objectsAt(account, 'imagePullSecrets').map(secret => ({ name: stringOf(secret.name) }))
  if (pullSecrets.length > 0 && listOf(run.spec.imagePullSecrets).length === 0)
    run.patch('spec', { imagePullSecrets: pullSecrets })
  if (enforcesMountableSecrets(account) && enforceSecrets(run, account, name)) return run.result
  const details = { name: `${run.request.namespace}/${name}` }
  if (run.spec === originalSpec) return run.addStep('passed', `ServiceAccount ${name} exists.`, details)
  const changedFields = ['serviceAccountName', 'volumes', 'imagePullSecrets'].filter(
    field => originalSpec[field] !== run.spec[field],
  )
  const assumption = `The API server generates a random suffix for the token volume name. The trace shows the name as ${volumePrefix}${suffixPlaceholder}.`
  if (changedFields.includes('volumes')) run.updateResult({ assumptions: [assumption] })
  const summary = changedFields.join(', ') || 'token volume mounts'
  return run.addStep('mutated', `Sets ${summary} for ServiceAccount ${name}.`, details)
}

const enforceAnnotation = 'kubernetes.io/enforce-mountable-secrets'

const enforcesMountableSecrets = (account: JsonObject): boolean =>
  /^(1|t|T|TRUE|true|True)$/.test(textAt(account.metadata, 'annotations', enforceAnnotation))

/** Denies a Pod that uses a Secret its ServiceAccount does not list. Returns null if allowed. */
function enforceSecrets(run: PluginRun, account: JsonObject, name: string): PluginResult | null {
  const message = checkMountableSecrets(run.object, account, name, run.request.operation === 'UPDATE')
  const field = `metadata.annotations["${enforceAnnotation}"]`
  return message === null ? null : run.forbid(message, { name: `${run.request.namespace}/${name}`, field })
}

function shouldAutomount(account: JsonObject, spec: JsonObject): boolean {
  const field = 'automountServiceAccountToken'
  return booleanAt(spec, field) ?? booleanAt(account, field) ?? true
}

function mountToken(run: PluginRun): void {
  const { spec } = run
  const volumes = objectsAt(spec, 'volumes')
  const existingName = volumes
    .map(volume => stringOf(volume.name))
    .find(volumeName => volumeName.startsWith(volumePrefix))
  const name = existingName ?? `${volumePrefix}${suffixPlaceholder}`
  const withMount = (container: JsonObject): JsonObject => {
    const mounts = objectsAt(container, 'volumeMounts')
    if (mounts.some(mount => mount.mountPath === mountPath)) return container
    return { ...container, volumeMounts: [...mounts, { name, readOnly: true, mountPath }] }
  }
  for (const field of ['initContainers', 'containers']) {
    const containers = objectsAt(spec, field).map(withMount)
    if (!isEqual(containers, listOf(spec[field]))) run.patch('spec', { [field]: containers })
  }
  if (existingName !== undefined || run.spec === spec) return
  run.patch('spec', { volumes: [...volumes, createTokenVolume(name)] })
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
    defaultMode: 0o644,
  },
})
