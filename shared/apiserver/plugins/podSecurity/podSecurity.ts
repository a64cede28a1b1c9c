import { joinErrors } from '#shared/apiserver/go/index.ts'
import { podTemplatePath } from '#shared/apiserver/request/podTemplates.ts'
import {
  at,
  findObject,
  isEqual,
  isSet,
  type JsonObject,
  objectAt,
  objectOf,
  objectsAt,
  stringOf,
} from '#shared/kube/index.ts'
import { defineWritePlugin, isRequestFor, type PluginResult, type PluginRun } from '../admissionPlugin.ts'
import { forbidden } from '../statuses.ts'
import { findViolations, formatViolations } from './evaluate.ts'
import { formatLevel, type LevelVersion, labelPrefix, type NamespacePolicy, readPolicy } from './levels.ts'
import { validateNamespaceLabels } from './namespaces.ts'
import { toCheckedPod } from './pod.ts'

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
export const podSecurity = defineWritePlugin('PodSecurity', run => {
  const { resource, subresource, namespace } = run.request
  if (isRequestFor(run.request, 'namespaces')) return validateNamespaceLabels(run)
  const path = podTemplatePath(resource.resource, resource.group)
  const isPod = path?.length === 0
  if (!path || (isPod ? ignoredSubresources.has(subresource) : subresource !== '')) return run.result
  const lookup = findObject(run.cluster, namespaceKind, '', namespace)
  if (lookup.state === 'unknown') return run.markUnknown(lookup, { name: namespace })
  // NamespaceLifecycle has already denied requests for a missing namespace.
  if (lookup.state === 'absent') return run.result
  const policy = readPolicy(objectAt(lookup.object.metadata, 'labels'))
  return isPod ? validatePod(run, policy) : validatePodTemplate(run, policy, at(run.object, ...path))
})

function validatePod(run: PluginRun, policy: NamespacePolicy): PluginResult {
  const { enforce, audit, warn, errors } = policy
  const { namespace: name, isObjectKnown, operation, oldObject } = run.request
  if (errors.length === 0 && [enforce, audit, warn].every(({ level }) => level === 'privileged')) {
    run.addStep('passed', `Namespace ${name} enforces no Pod Security restrictions (privileged).`, { name })
    const auditAnnotations = { [`${labelPrefix}enforce-policy`]: 'privileged:latest' }
    return run.updateResult({ auditAnnotations, assumptions: [defaultConfigAssumption] })
  }
  if (!isObjectKnown)
    return run.markNeedsObject('the Pod spec', `The result of enforcing ${formatLevel(enforce)} depends on`)
  if (operation === 'CREATE' || isSignificantUpdate(run.object, objectOf(oldObject)))
    return evaluate(run, policy, run.object, true)
  const reason = 'The update does not change images or containers, so PodSecurity does not check the Pod.'
  return run.addStep('passed', reason, { name })
}

function validatePodTemplate(run: PluginRun, policy: NamespacePolicy, template: unknown): PluginResult {
  const { audit, warn, errors } = policy
  if (errors.length === 0 && audit.level === 'privileged' && warn.level === 'privileged') return run.result
  if (!run.request.isObjectKnown)
    return run.markNeedsObject('the Pod template', `Warnings for ${formatLevel(warn)} depend on`)
  // Only the template of a ReplicationController is optional.
  return isSet(template) ? evaluate(run, policy, objectOf(template), false) : run.result
}

function evaluate(
  run: PluginRun,
  policy: NamespacePolicy,
  podOrTemplate: JsonObject,
  isPod: boolean,
): PluginResult {
  const { enforce, audit, warn, errors } = policy
  const { namespace, resource } = run.request
  const pod = toCheckedPod(objectOf(podOrTemplate.metadata), objectOf(podOrTemplate.spec))
  const getStepDetails = (mode: string) => ({
    name: namespace,
    field: `metadata.labels["${labelPrefix}${mode}"]`,
  })
  const describeViolations = (level: LevelVersion, verb: string): string => {
    const violations = formatViolations(findViolations(level, pod, run.cluster.minor))
    return violations && `${verb} PodSecurity "${formatLevel(level)}": ${violations}`
  }
  const denial = isPod ? describeViolations(enforce, 'violates') : ''
  const auditMessage = describeViolations(audit, 'would violate')
  const auditAnnotations = {
    ...(errors.length > 0 && { [`${labelPrefix}error`]: `Failed to parse policy: ${joinErrors(errors)}` }),
    ...(isPod && { [`${labelPrefix}enforce-policy`]: formatLevel(enforce) }),
    ...(auditMessage && { [`${labelPrefix}audit-violations`]: auditMessage }),
  }
  run.updateResult({ auditAnnotations, assumptions: [defaultConfigAssumption] })
  if (isPod && !denial)
    run.addStep('passed', `The Pod complies with ${formatLevel(enforce)}.`, getStepDetails('enforce'))
  if (auditMessage) run.addStep('audited', `The object ${auditMessage}.`, getStepDetails('audit'))
  if (denial)
    return run.deny(
      forbidden(resource, run.objectName, denial),
      `The Pod ${denial}.`,
      getStepDetails('enforce'),
    )
  const warning = describeViolations(warn, 'would violate')
  if (warning) {
    run.updateResult({ warnings: [warning] })
    run.addStep('warned', `${isPod ? 'The Pod' : 'The Pod template'} ${warning}.`, getStepDetails('warn'))
  } else if (!isPod)
    run.addStep('passed', `The Pod template complies with ${formatLevel(warn)}.`, getStepDetails('warn'))
  return run.result
}

/** An update is checked only if it changes an image or the set of containers. */
function isSignificantUpdate(pod: JsonObject, old: JsonObject): boolean {
  const getImages = ({ spec }: JsonObject) =>
    ['containers', 'initContainers'].map(list => objectsAt(spec, list).map(({ image }) => stringOf(image)))
  const getEphemeralImages = ({ spec }: JsonObject) =>
    objectsAt(spec, 'ephemeralContainers').map(
      ({ name, image }) => [stringOf(name), stringOf(image)] as const,
    )
  const oldImages = new Map(getEphemeralImages(old))
  return (
    !isEqual(getImages(pod), getImages(old)) ||
    getEphemeralImages(pod).some(([name, image]) => oldImages.get(name) !== image)
  )
}
