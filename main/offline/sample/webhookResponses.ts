import type { WebhookHandler } from '#main/offline/simulator/server/index.ts'
import { toText } from '#main/offline/simulator/tables/index.ts'
import { at, fieldsOf, listAt } from '#shared/kube/index.ts'
import { registry } from './builder.ts'
import { engineMessages } from './enginePolicies.ts'

/** Simulated responses for the sample cluster's webhooks, which have no real backends. */

const allowed = { type: 'responded', allowed: true } as const
const simulatedWarning = (message: string): readonly string[] => [`simulated: ${message}`]

const forbidden = (message: string): ReturnType<WebhookHandler> => ({
  type: 'responded',
  allowed: false,
  status: { code: 403, reason: 'Forbidden', message },
  warnings: simulatedWarning(message),
})

const podSpecPath = ['spec', 'template', 'spec'] as const
const containersOf = (object: unknown, ...path: readonly string[]): readonly unknown[] =>
  ['containers', 'initContainers', 'ephemeralContainers'].flatMap(field => listAt(object, ...path, field))

/** Injects a proxy sidecar unless the Pod already has one. */
const injectProxy: WebhookHandler = ({ object }) => {
  const containers = listAt(object, 'spec', 'containers')
  if (containers.some(container => at(container, 'name') === 'proxy')) return allowed
  const proxy = {
    name: 'proxy',
    image: `${registry}/platform/proxy:1.31.2`,
    resources: { requests: { cpu: '20m', memory: '48Mi' }, limits: { memory: '96Mi' } },
    securityContext: {
      allowPrivilegeEscalation: false,
      capabilities: { drop: ['ALL'] },
      runAsNonRoot: true,
      seccompProfile: { type: 'RuntimeDefault' },
    },
  }
  return {
    ...allowed,
    patch: [{ op: 'add', path: '/spec/containers/-', value: proxy }],
    warnings: simulatedWarning('the sidecar injector adds the container proxy'),
    auditAnnotations: { simulated: 'true' },
  }
}

/** Annotates a Deployment's Pod template with the proxy version. */
const annotateTemplate: WebhookHandler = ({ object }) => {
  const annotation = 'sidecar.lanternfish.example/proxy'
  const annotations = fieldsOf(at(object, 'spec', 'template', 'metadata', 'annotations'))
  if (at(annotations, annotation) !== undefined) return allowed
  const value = { ...annotations, [annotation]: '1.31.2' }
  return {
    ...allowed,
    patch: [{ op: 'add', path: '/spec/template/metadata/annotations', value }],
    warnings: simulatedWarning('the sidecar injector annotates the template'),
    auditAnnotations: { simulated: 'true' },
  }
}

/** Denies images from unapproved registries. */
const validateImages: WebhookHandler = ({ object }) => {
  const disallowed = containersOf(object, 'spec').find(
    container =>
      !/^(registry\.lanternfish\.example|registry\.k8s\.io)\//.test(toText(at(container, 'image'))),
  )
  if (disallowed === undefined) return allowed
  const message = `image ${toText(at(disallowed, 'image'))} is not from an allowed registry`
  return forbidden(message)
}

/** Denies Pod templates that use the `latest` tag. */
const validateWorkloads: WebhookHandler = ({ object }) => {
  const path = at(object, 'kind') === 'CronJob' ? ['spec', 'jobTemplate', ...podSpecPath] : podSpecPath
  const offender = containersOf(object, ...path).find(container =>
    toText(at(container, 'image')).endsWith(':latest'),
  )
  if (offender === undefined) return allowed
  const message = `container ${toText(at(offender, 'name'))}: the latest tag is not allowed`
  return forbidden(message)
}

const policyEngineDenial = (code: number, message: string): ReturnType<WebhookHandler> => ({
  type: 'responded',
  allowed: false,
  status: { code, reason: '', message },
})

const requireOwner: WebhookHandler = ({ object }) => {
  const pod = at(object, 'kind') === 'Pod' ? object : at(object, 'spec', 'template')
  const isExempt = toText(at(object, 'metadata', 'name')).startsWith('old-report')
  return isExempt || at(pod, 'metadata', 'labels', 'owner') !== undefined
    ? allowed
    : policyEngineDenial(400, `Policy require-owner failed: ${engineMessages.owner}`)
}

const requireDataClass: WebhookHandler = ({ object }) => {
  if (at(object, 'metadata', 'labels', 'data-class')) return allowed
  const resource = `ConfigMap/labs/${toText(at(object, 'metadata', 'name'))}`
  const rules = `require-data-class:\n  check-label: '${engineMessages.dataClass}'\n`
  const message = `\n\nresource ${resource} was blocked due to the following policies \n\n${rules}`
  return policyEngineDenial(400, message)
}

const checkConstraints: WebhookHandler = ({ object }) => {
  if (at(object, 'metadata', 'annotations', 'expires') === undefined)
    return policyEngineDenial(403, `[labs-expiry] ${engineMessages.expires}`)
  const warnings = listAt(object, ...podSpecPath, 'containers')
    .map(container => toText(at(container, 'image')))
    .filter(image => !image.startsWith(`${registry}/`))
    .map(image => `[labs-registry] ${engineMessages.registry(image)}`)
  return { ...allowed, warnings }
}

/** Keyed by webhook name. Other webhooks allow every request. */
export const sampleWebhooks: ReadonlyMap<string, WebhookHandler> = new Map([
  ['proxy.sidecar.lanternfish.example', injectProxy],
  ['defaults.sidecar.lanternfish.example', annotateTemplate],
  ['images.guard.lanternfish.example', validateImages],
  ['workloads.guard.lanternfish.example', validateWorkloads],
  ['vpol.validate.kyverno.svc-fail', requireOwner],
  ['validate.kyverno.svc-fail', requireDataClass],
  ['validation.gatekeeper.sh', checkConstraints],
])
