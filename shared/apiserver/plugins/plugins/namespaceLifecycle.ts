import { at, findObject, formatGroupResource } from '#shared/kube/index.ts'
import { type AdmissionPlugin, type PluginResult, PluginRun } from '../admissionPlugin.ts'

const pluginName = 'NamespaceLifecycle'
const namespaceKind = { group: '', version: 'v1', kind: 'Namespace' }
const immortalNamespaces: ReadonlySet<string> = new Set(['default', 'kube-system', 'kube-public'])

/**
 * Denies writes in a missing namespace, and CREATE requests in a terminating one. Source: apiserver,
 * pkg/admission/plugin/namespace/lifecycle.
 */
export const namespaceLifecycle: AdmissionPlugin = {
  name: pluginName,
  run: (request, object, cluster) => admit(new PluginRun(pluginName, request, object, cluster)),
}

function admit(run: PluginRun): PluginResult {
  const { operation, namespace: name, kind, resource } = run.request
  const isNamespace = kind.group === '' && kind.kind === 'Namespace'
  if (isNamespace && operation === 'DELETE' && immortalNamespaces.has(run.request.name))
    return run.forbid('this namespace may not be deleted', { name: run.request.name })
  const isAccessReview = formatGroupResource(resource) === 'localsubjectaccessreviews.authorization.k8s.io'
  const isWrite = operation === 'CREATE' || operation === 'UPDATE'
  if (!isWrite || isAccessReview || isNamespace || name === '') return run.result
  const lookup = findObject(run.cluster, namespaceKind, '', name)
  if (lookup.state === 'unknown') return run.markUnknown(lookup, { name })
  if (lookup.state === 'absent') {
    const status = { code: 404, reason: 'NotFound', message: `namespaces ${JSON.stringify(name)} not found` }
    return run.deny(status, `Namespace ${name} does not exist.`, { name })
  }
  if (operation === 'CREATE' && at(lookup.object.status, 'phase') === 'Terminating') {
    const message = `unable to create new content in namespace ${name} because it is being terminated`
    return run.forbid(message, { name, field: 'status.phase' })
  }
  return run.addStep('passed', `Namespace ${name} exists.`, { name })
}
