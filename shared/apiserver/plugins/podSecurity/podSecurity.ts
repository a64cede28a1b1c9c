import { podTemplatePath } from '#shared/apiserver/request/podTemplates.ts'
import type { ClusterState, TraceRequest, TraceStep } from '#shared/apiserver/request/types.ts'
import {
  findObject,
  isSet,
  type JsonObject,
  objectOf,
  objectsAt,
  ownValue,
  textAt,
} from '#shared/kube/index.ts'
import type { AdmissionPlugin, PluginResult } from '../admissionPlugin.ts'
import { createPluginStep, dependsOnContent, notApplicable, passed, unknownResult } from '../pluginResults.ts'
import { forbidden } from '../statuses.ts'
import { findViolations, formatViolations } from './evaluate.ts'
import { formatLevel, labelPrefix, type PodSecurityPolicy, readPolicy } from './levels.ts'
import { plugin, validateNamespaceLabels } from './namespaces.ts'
import { type CheckedPod, toCheckedPod } from './pod.ts'

const namespaceKind = { group: '', version: 'v1', kind: 'Namespace' }
/** Pod subresources that cannot change any checked field. */
const ignoredSubresources: ReadonlySet<string> = new Set([
  ...['exec', 'attach', 'binding', 'eviction', 'log', 'portforward', 'proxy', 'status'],
])
const defaultConfigAssumption = 'PodSecurity is assumed to have no exemptions and no cluster-wide defaults.'

/**
 * Enforces the namespace's levels on Pods. Pod templates get only warnings and audit annotations. Source:
 * k8s.io/pod-security-admission, admission/admission.go.
 */
export const podSecurity: AdmissionPlugin = {
  name: plugin,
  run: (request, object, cluster) => {
    const isWrite = request.operation === 'CREATE' || request.operation === 'UPDATE'
    const { group, resource } = request.resource
    if (!isWrite || object === null) return notApplicable(object)
    if (group === '' && resource === 'namespaces')
      return request.subresource === ''
        ? validateNamespaceLabels(request, object, cluster)
        : notApplicable(object)
    if (group === '' && resource === 'pods') return validatePod(request, object, cluster)
    const path = podTemplatePath(resource, group)
    if (path === undefined || request.subresource !== '') return notApplicable(object)
    return validatePodTemplate(request, object, cluster, path)
  },
}

function validatePod(request: TraceRequest, object: JsonObject, cluster: ClusterState): PluginResult {
  if (ignoredSubresources.has(request.subresource)) return notApplicable(object)
  return withPolicy(request, object, cluster, policy => {
    const { enforce, audit, warn, errors } = policy
    const isUnrestricted = [enforce, audit, warn].every(({ level }) => level === 'privileged')
    if (errors.length === 0 && isUnrestricted)
      return {
        ...passed(
          plugin,
          object,
          `Namespace ${request.namespace} enforces no Pod Security restrictions (privileged).`,
          {
            name: request.namespace,
          },
        ),
        auditAnnotations: { [`${labelPrefix}enforce-policy`]: 'privileged:latest' },
        assumptions: [defaultConfigAssumption],
      }
    if (!request.isObjectKnown)
      return dependsOnContent(
        plugin,
        object,
        `The result of enforcing ${formatLevel(enforce)} depends on the Pod spec`,
      )
    if (request.operation === 'UPDATE' && !isSignificantUpdate(object, objectOf(request.oldObject)))
      return passed(
        plugin,
        object,
        'The update does not change images or containers, so PodSecurity does not check the Pod.',
        {
          name: request.namespace,
        },
      )
    const metadata = objectOf(ownValue(object, 'metadata'))
    const pod = toCheckedPod(metadata, objectOf(ownValue(object, 'spec')))
    return evaluate(request, object, cluster, policy, pod, true)
  })
}

function validatePodTemplate(
  request: TraceRequest,
  object: JsonObject,
  cluster: ClusterState,
  path: readonly string[],
): PluginResult {
  return withPolicy(request, object, cluster, policy => {
    const { audit, warn, errors } = policy
    if (errors.length === 0 && audit.level === 'privileged' && warn.level === 'privileged')
      return notApplicable(object)
    if (!request.isObjectKnown)
      return dependsOnContent(plugin, object, `Warnings for ${formatLevel(warn)} depend on the Pod template`)
    const owner = path.slice(0, -1).reduce((part, name) => objectOf(ownValue(part, name)), object)
    const last = path.at(-1) ?? ''
    // Only the template of a replication controller is optional.
    if (!isSet(owner, last)) return notApplicable(object)
    const template = objectOf(ownValue(owner, last))
    const pod = toCheckedPod(objectOf(ownValue(template, 'metadata')), objectOf(ownValue(template, 'spec')))
    return evaluate(request, object, cluster, policy, pod, false)
  })
}

function withPolicy(
  request: TraceRequest,
  object: JsonObject,
  cluster: ClusterState,
  callback: (policy: PodSecurityPolicy) => PluginResult,
): PluginResult {
  const found = findObject(cluster, namespaceKind, '', request.namespace)
  if (found.state === 'unknown') return unknownResult(plugin, object, found, { name: request.namespace })
  // NamespaceLifecycle has already denied requests for a missing namespace.
  if (found.state === 'absent') return notApplicable(object)
  return callback(readPolicy(objectOf(ownValue(objectOf(found.object.metadata), 'labels'))))
}

function evaluate(
  request: TraceRequest,
  object: JsonObject,
  cluster: ClusterState,
  policy: PodSecurityPolicy,
  pod: CheckedPod,
  shouldEnforce: boolean,
): PluginResult {
  const { enforce, audit, warn, errors } = policy
  const stepDetails = (mode: string) => ({
    name: request.namespace,
    field: `metadata.labels["${labelPrefix}${mode}"]`,
  })
  const describeViolations = (level: typeof enforce): string =>
    formatViolations(findViolations(level, pod, cluster.minor))
  const annotations: Record<string, string> = {}
  if (errors.length > 0)
    annotations[`${labelPrefix}error`] = `Failed to parse policy: ${formatErrors(errors)}`
  if (shouldEnforce) annotations[`${labelPrefix}enforce-policy`] = formatLevel(enforce)
  const steps: TraceStep[] = []
  const auditViolations = describeViolations(audit)
  if (auditViolations !== '') {
    const text = `would violate PodSecurity ${JSON.stringify(formatLevel(audit))}: ${auditViolations}`
    annotations[`${labelPrefix}audit-violations`] = text
    steps.push(createPluginStep(plugin, 'audited', `The object ${text}.`, stepDetails('audit')))
  }
  const base = { object, auditAnnotations: annotations, assumptions: [defaultConfigAssumption] }
  const enforceViolations = shouldEnforce ? describeViolations(enforce) : ''
  if (enforceViolations !== '') {
    const message = `violates PodSecurity ${JSON.stringify(formatLevel(enforce))}: ${enforceViolations}`
    const name = request.name || textAt(objectOf(ownValue(object, 'metadata')), 'name')
    const denied = forbidden(request.resource, name, message)
    const step = createPluginStep(plugin, 'denied', `The Pod ${message}.`, {
      ...stepDetails('enforce'),
      status: denied,
    })
    return { ...base, steps: [...steps, step], denied }
  }
  const enforceStep = createPluginStep(
    plugin,
    'passed',
    `The Pod complies with ${formatLevel(enforce)}.`,
    stepDetails('enforce'),
  )
  const warnViolations = describeViolations(warn)
  const priorSteps = shouldEnforce ? [enforceStep, ...steps] : steps
  if (warnViolations === '') {
    const warnStep = createPluginStep(
      plugin,
      'passed',
      `The Pod template complies with ${formatLevel(warn)}.`,
      stepDetails('warn'),
    )
    return { ...base, steps: shouldEnforce ? priorSteps : [...priorSteps, warnStep] }
  }
  const warning = `would violate PodSecurity ${JSON.stringify(formatLevel(warn))}: ${warnViolations}`
  const step = createPluginStep(
    plugin,
    'warned',
    `${shouldEnforce ? 'The Pod' : 'The Pod template'} ${warning}.`,
    stepDetails('warn'),
  )
  return { ...base, steps: [...priorSteps, step], warnings: [warning] }
}

const formatErrors = (errors: readonly string[]): string =>
  errors.length === 1 ? (errors[0] ?? '') : `[${errors.join(', ')}]`

/** An update is checked only if it changes an image or the set of containers. */
function isSignificantUpdate(pod: JsonObject, old: JsonObject): boolean {
  const getContainers = (object: JsonObject, name: string) =>
    objectsAt(objectOf(ownValue(object, 'spec')), name)
  for (const name of ['containers', 'initContainers']) {
    const containers = getContainers(pod, name)
    const oldContainers = getContainers(old, name)
    if (containers.length !== oldContainers.length) return true
    if (
      containers.some(
        (container, index) => textAt(container, 'image') !== textAt(oldContainers[index] ?? {}, 'image'),
      )
    )
      return true
  }
  const oldContainers = new Map(
    getContainers(old, 'ephemeralContainers').map(container => [textAt(container, 'name'), container]),
  )
  return getContainers(pod, 'ephemeralContainers').some(container => {
    const oldContainer = oldContainers.get(textAt(container, 'name'))
    return oldContainer === undefined || textAt(oldContainer, 'image') !== textAt(container, 'image')
  })
}
