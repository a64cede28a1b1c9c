import { urlFor } from '#renderer/routing/index.ts'
import { toPolicySelection } from '#shared/admission/trace/children.ts'
import type { TraceStep } from '#shared/apiserver/request/types.ts'
import type { Discovery } from '#shared/ipc/index.ts'
import { type ContextId, type ObjectRef, toResource } from '#shared/kube/index.ts'

export interface StepUrlOptions {
  readonly context: ContextId
  readonly discovery: Discovery | null
  /** The namespace of the request. */
  readonly namespace: string
}

/** Returns the URL of the policy rule, webhook, role, quota, LimitRange or namespace behind a trace step. */
export function getStepUrl(step: TraceStep, options: StepUrlOptions): string | undefined {
  const { context } = options
  if (step.origin !== undefined) return urlFor.policies(context, toPolicySelection(step.origin))
  const { phase, name, webhook, binding } = step
  const type = phase.startsWith('mutating') ? 'mutating' : 'validating'
  if (webhook !== undefined) {
    const selection = { webhook, configuration: name && `${type}/${name}` }
    return urlFor.webhooks(context, selection)
  }
  if (phase.endsWith('Policy') && name !== '') {
    const rule = /^spec\.(\w+\[\d+\])/.exec(step.field ?? '')?.[1]
    const selection = {
      policy: `${type}/${name}`,
      binding: binding ? `${type}/${binding}` : '',
      rules: rule === undefined ? [] : [rule],
    }
    return urlFor.policies(context, selection)
  }
  const target = findStepTarget(step, options)
  return target === null ? undefined : urlFor.object(context, target)
}

/** The resource that the `name` of a built-in plugin's step refers to. */
const pluginResources: ReadonlyMap<string, string> = new Map([
  ['ResourceQuota', 'resourcequotas'],
  ['LimitRanger', 'limitranges'],
  ['PodSecurity', 'namespaces'],
  ['NamespaceLifecycle', 'namespaces'],
])

function findStepTarget(
  { phase, kind, name }: TraceStep,
  { discovery, namespace }: StepUrlOptions,
): ObjectRef | null {
  if (name === '') return null
  const coreResource = phase === 'builtIn' ? pluginResources.get(kind) : undefined
  if (coreResource !== undefined) {
    const resource = { group: '', version: 'v1', resource: coreResource }
    return { resource, namespace: coreResource === 'namespaces' ? '' : namespace, name }
  }
  const info = discovery?.resources.find(
    candidate => candidate.group === 'rbac.authorization.k8s.io' && candidate.kind === kind,
  )
  const slashIndex = info?.namespaced ? name.indexOf('/') : -1
  if (phase !== 'authorization' || info === undefined || (info.namespaced && slashIndex < 0)) return null
  const resource = toResource(info)
  return { resource, namespace: name.slice(0, Math.max(0, slashIndex)), name: name.slice(slashIndex + 1) }
}
