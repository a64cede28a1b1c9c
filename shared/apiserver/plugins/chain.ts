import type { AdmissionPlugin } from './admissionPlugin.ts'
import { defaultIngressClass, defaultStorageClass } from './plugins/defaultClasses.ts'
import { limitRangerMutation, limitRangerValidation } from './plugins/limitRanger.ts'
import { namespaceLifecycle } from './plugins/namespaceLifecycle.ts'
import { priority, priorityClassDefault } from './plugins/priority.ts'
import { runtimeClass, runtimeClassOverhead } from './plugins/runtimeClass.ts'
import { serviceAccount, serviceAccountValidation } from './plugins/serviceAccount.ts'
import { defaultTolerationSeconds, taintNodes } from './plugins/tolerations.ts'
import { storageObjectInUse, volumeClaimResize } from './plugins/volumes.ts'
import { podSecurity } from './podSecurity/podSecurity.ts'
import { resourceQuota } from './quota/resourceQuota.ts'
import { rbacEscalation } from './rbacEscalation.ts'

/**
 * Mutating plugins in server order. All run before mutating policies and webhooks. Upstream: kubernetes,
 * pkg/kubeapiserver/options/plugins.go.
 */
export const mutatingPlugins: readonly AdmissionPlugin[] = [
  namespaceLifecycle,
  limitRangerMutation,
  serviceAccount,
  taintNodes,
  priority,
  defaultTolerationSeconds,
  defaultStorageClass,
  storageObjectInUse,
  runtimeClass,
  defaultIngressClass,
]

/**
 * Validating plugins that run before validating policies and webhooks, in server order. The RBAC escalation
 * check is part of storage rather than a plugin, and runs first.
 */
export const validatingPlugins: readonly AdmissionPlugin[] = [
  rbacEscalation,
  limitRangerValidation,
  serviceAccountValidation,
  podSecurity,
  priorityClassDefault,
  volumeClaimResize,
  runtimeClassOverhead,
]

/** Plugins that validate after validating policies and webhooks. */
export const finalPlugins: readonly AdmissionPlugin[] = [resourceQuota]
