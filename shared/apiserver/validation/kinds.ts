import { convertBuiltIn } from '#shared/apiserver/defaults/convert.ts'
import { withDefaults } from '#shared/apiserver/defaults/decode.ts'
import type { FieldProblem } from '#shared/apiserver/schema/problem.ts'
import { type GroupVersionKind, type JsonObject, objectOf, ownValue } from '#shared/kube/index.ts'
import { configMap, secret } from './config.ts'
import { Field } from './field.ts'
import { dnsLabel } from './formats.ts'
import { cronJob, job } from './jobs.ts'
import { ingress, networkPolicy } from './networking.ts'
import { commonPodRules, pod, podTemplate } from './pods.ts'
import { limitRange, resourceQuota } from './quotas.ts'
import { clusterRole, clusterRoleBinding, role, roleBinding } from './rbac.ts'
import { nonNegative, type Rule, validate } from './rules.ts'
import { horizontalPodAutoscaler, podDisruptionBudget } from './scaling.ts'
import { service } from './services.ts'
import { simulateApply } from './simulateApply.ts'
import { persistentVolumeClaim } from './storage.ts'
import { daemonSet, deployment, replicaSet, replicationController, statefulSet } from './workloads.ts'

/** Rules by the name of the kind's OpenAPI schema, without the prefix `io.k8s.api.`. */
const rulesBySchema: Readonly<Record<string, Rule>> = {
  'core.v1.ConfigMap': configMap,
  'core.v1.LimitRange': limitRange,
  'core.v1.Namespace': { 'metadata.name': dnsLabel },
  'core.v1.PersistentVolumeClaim': persistentVolumeClaim,
  'core.v1.Pod': pod,
  'core.v1.PodTemplate': { template: podTemplate },
  'core.v1.ReplicationController': replicationController,
  'core.v1.ResourceQuota': resourceQuota,
  'core.v1.Secret': secret,
  'core.v1.Service': service,
  // The API server validates only the metadata.
  'core.v1.ServiceAccount': [],
  'apps.v1.DaemonSet': daemonSet,
  'apps.v1.Deployment': deployment,
  'apps.v1.ReplicaSet': replicaSet,
  'apps.v1.StatefulSet': statefulSet,
  'autoscaling.v1.HorizontalPodAutoscaler': horizontalPodAutoscaler,
  'autoscaling.v2.HorizontalPodAutoscaler': horizontalPodAutoscaler,
  'autoscaling.v1.Scale': { 'spec.replicas': nonNegative },
  'batch.v1.CronJob': cronJob,
  'batch.v1.Job': job,
  'networking.v1.Ingress': ingress,
  'networking.v1.NetworkPolicy': networkPolicy,
  'policy.v1.PodDisruptionBudget': podDisruptionBudget,
  'rbac.v1.ClusterRole': clusterRole,
  'rbac.v1.ClusterRoleBinding': clusterRoleBinding,
  'rbac.v1.Role': role,
  'rbac.v1.RoleBinding': roleBinding,
}

/** The fields that a Pod subresource writes. The API server ignores the rest of the request. */
const podSubresourceFields: Readonly<Record<string, RegExp>> = {
  ephemeralcontainers: /^spec\.ephemeralContainers\[/,
  resize: /\.resources\./,
}

export interface ValidationRequest {
  readonly kind: GroupVersionKind
  /** The name of the kind's OpenAPI schema. */
  readonly schemaName: string
  /** With defaults applied. */
  readonly object: JsonObject
  /** The stored object, or null for a create. */
  readonly old: JsonObject | null
  readonly subresource: string
  readonly minor: number
  readonly isDryRun: boolean
  /** Whether the object may be a manifest that is applied to the stored object. */
  readonly isPatch: boolean
}

export interface ValidationResult {
  /** False if the rules do not cover the kind or the subresource. */
  readonly isModeled: boolean
  readonly problems: readonly FieldProblem[]
  /** Assumptions about server settings that the reported problems rely on. */
  readonly assumptions: readonly string[]
}

export function validateKind(request: ValidationRequest): ValidationResult {
  const { schemaName, subresource, kind } = request
  const rule = ownValue(rulesBySchema, schemaName.replace('io.k8s.api.', ''))
  if (rule !== undefined && (subresource === '' || kind.kind === 'Scale'))
    return { isModeled: true, ...runRule(rule, request) }
  const writableFields = rule === pod ? ownValue(podSubresourceFields, subresource) : undefined
  const problems = writableFields
    ? runRule(commonPodRules, request).problems.filter(({ field }) => writableFields.test(field))
    : []
  return { isModeled: false, problems, assumptions: [] }
}

/** The cluster fills in immutable fields of these kinds, so their manifests differ from the stored objects. */
const serverPopulatedKinds: readonly Rule[] = [pod, job, persistentVolumeClaim, service]

const messagesOf = (problems: readonly FieldProblem[]): ReadonlySet<string> =>
  new Set(problems.map(({ message }) => message))

function runRule(rule: Rule, request: ValidationRequest): Omit<ValidationResult, 'isModeled'> {
  const { kind, minor, isDryRun } = request
  const convert = (object: JsonObject): JsonObject =>
    rule === horizontalPodAutoscaler ? (convertBuiltIn(object, { ...kind, version: 'v2' }) ?? object) : object
  const object = convert(request.object)
  // A stored object from a snapshot or an older release may lack defaults.
  const old = request.old === null ? null : convert(withDefaults(kind, request.old).object)
  const check = (
    value: JsonObject,
    stored: JsonObject | null,
    assumptions = new Set<string>(),
  ): FieldProblem[] =>
    validate(rule, new Field(value, stored, '', { minor, isDryRun, isUpdate: stored !== null, assumptions }))
  const assumptions = new Set<string>()
  let problems = check(object, old, assumptions)
  if (old !== null && problems.length > 0) {
    if (request.isPatch && serverPopulatedKinds.includes(rule)) {
      // Fields that the manifest omits are unchanged, so check the update on the merged object.
      const manifestMessages = messagesOf(check(object, null))
      const merged = objectOf(simulateApply(object, old))
      const mergedMessages = messagesOf(check(merged, null))
      problems = [
        ...problems.filter(({ message }) => manifestMessages.has(message)),
        ...check(merged, old).filter(({ message }) => !mergedMessages.has(message)),
      ]
    }
    // Ratcheting: the API server accepted the stored object, so its problems do not block an update.
    const existingMessages = messagesOf(check(old, old))
    problems = problems.filter(({ message }) => !existingMessages.has(message))
  }
  return { problems, assumptions: problems.length > 0 ? [...assumptions] : [] }
}
