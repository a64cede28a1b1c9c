import type { TraceRequest } from '#shared/apiserver/request/types.ts'
import { printYaml } from '#shared/diff/index.ts'
import { type Fields, fieldsOf, type KubeObject } from '#shared/kube/index.ts'
import { replaceSecretData } from '#shared/secrets/index.ts'
import { nativeApiVersion } from './native.ts'

export interface SavedTest {
  readonly request: TraceRequest
  /** The policies involved, with their bindings, parameters, exceptions, CRDs and the Namespace. */
  readonly objects: readonly KubeObject[]
  readonly verdict: 'allowed' | 'denied'
  /** The policy or built-in plugin that denies the request, or a policy that evaluates an allowed one. */
  readonly policy?: string
  /**
   * Text that the denial message must contain. Use the policy's own message, without the Kyverno or
   * Gatekeeper webhook prefix.
   */
  readonly message?: string
}

const serverFields = ['uid', 'resourceVersion', 'generation', 'creationTimestamp', 'managedFields']
const lastAppliedKey = 'kubectl.kubernetes.io/last-applied-configuration'

const omit = (fields: unknown, keys: readonly string[]): Fields =>
  Object.fromEntries(Object.entries(fieldsOf(fields)).filter(([key]) => !keys.includes(key)))

/** Removes fields that the API server sets, and empties Secret values. */
function sanitize(object: Fields): Fields {
  const metadata = omit(object.metadata, serverFields)
  const annotations =
    metadata.annotations === undefined ? undefined : omit(metadata.annotations, [lastAppliedKey])
  return replaceSecretData({ ...object, metadata: { ...metadata, annotations } }, () => '')
}

/** The text of a self-contained PolicyTest. Null for a request that the format cannot express. */
export function formatPolicyTest({ request, objects, verdict, policy, message }: SavedTest): string | null {
  const { operation, kind, name, user, oldObject } = request
  const object = request.object ?? oldObject
  if (object === null || !request.isObjectKnown || request.subresource !== '' || operation === 'CONNECT')
    return null
  const test = {
    name: `${operation.toLowerCase()} ${kind.kind} ${name} is ${verdict}`,
    operation,
    object: sanitize(object),
    oldObject: operation === 'UPDATE' && oldObject !== null ? sanitize(oldObject) : undefined,
    user: user.username === '' ? undefined : { username: user.username, groups: user.groups },
    expect: { verdict, policy, message, matched: policy === undefined ? 'any' : undefined },
  }
  // Drop the cluster-specific `status`, except for a ResourceQuota, whose usage affects admission.
  const clusterObjects = objects.map(item =>
    sanitize(item.kind === 'ResourceQuota' ? item : omit(item, ['status'])),
  )
  return printYaml({
    apiVersion: nativeApiVersion,
    kind: 'PolicyTest',
    objects: clusterObjects,
    tests: [test],
  })
}
