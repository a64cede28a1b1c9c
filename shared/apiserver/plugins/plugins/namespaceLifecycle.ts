import { fieldsOf, findObject, stringOf } from '#shared/kube/index.ts'
import type { AdmissionPlugin } from '../admissionPlugin.ts'
import { denyForbidden, denyWithStatus, notApplicable, passed, unknownResult } from '../pluginResults.ts'
import { notFound } from '../statuses.ts'

const plugin = 'NamespaceLifecycle'
const namespaceKind = { group: '', version: 'v1', kind: 'Namespace' }
const immortalNamespaces: ReadonlySet<string> = new Set(['default', 'kube-system', 'kube-public'])

/**
 * Denies writes to a missing namespace and creates in a terminating one. Source: apiserver,
 * pkg/admission/plugin/namespace/lifecycle.
 */
export const namespaceLifecycle: AdmissionPlugin = {
  name: plugin,
  run: (request, object, cluster) => {
    const { operation, namespace, kind, resource } = request
    const isNamespace = kind.group === '' && kind.kind === 'Namespace'
    if (isNamespace && operation === 'DELETE' && immortalNamespaces.has(request.name))
      return denyForbidden(plugin, request, object, 'this namespace may not be deleted', {
        name: request.name,
      })
    const isReview =
      resource.group === 'authorization.k8s.io' && resource.resource === 'localsubjectaccessreviews'
    const isApplicable = (operation === 'CREATE' || operation === 'UPDATE') && !isReview
    if (!isApplicable || isNamespace || namespace === '') return notApplicable(object)
    const found = findObject(cluster, namespaceKind, '', namespace)
    if (found.state === 'unknown') return unknownResult(plugin, object, found, { name: namespace })
    if (found.state === 'absent') {
      const reason = `Namespace ${namespace} does not exist.`
      return denyWithStatus(
        plugin,
        object,
        notFound({ group: '', resource: 'namespaces' }, namespace),
        reason,
        {
          name: namespace,
        },
      )
    }
    const phase = stringOf(fieldsOf(found.object.status).phase)
    if (operation === 'CREATE' && phase === 'Terminating') {
      const message = `unable to create new content in namespace ${namespace} because it is being terminated`
      return denyForbidden(plugin, request, object, message, { name: namespace, field: 'status.phase' })
    }
    return passed(plugin, object, `Namespace ${namespace} exists.`, { name: namespace })
  },
}
