/** Follows a Flux object to the source or dependency that holds it back. */

import { byId, type GraphResource, isUnhealthy, toLinkedObject } from '#main/cluster/model/index.ts'
import { getOrCreate } from '#shared/async/index.ts'
import {
  createExplanation,
  type Explanation,
  explainMissing,
  idOfObject,
  minuteMs,
  type RuleContext,
} from './causes.ts'

/** Every commit makes dependents wait. Flux checks them again every 30 seconds. */
const dependencyGraceMs = 5 * minuteMs
const maxCycleMembers = 10
/** Each object of a long chain is visited once. */
const chainResults = new WeakMap<RuleContext, Map<GraphResource, Explanation | null>>()

const repositoryErrorPattern =
  /authentication required|authorization failed|repository not (found|accessible)|failed to list refs|ssh: handshake failed/i

/** The title for an error of Argo CD itself, which can still report the Application as Healthy. */
export function describeArgoFailure({ kind, name, health, delivery }: GraphResource): string | null {
  const { state, reason, message = '' } = health
  if (kind.key !== 'argoproj.io/Application' || state !== 'degraded' || reason === 'Degraded') return null
  if (reason === 'DeletionError') return `Application ${name} cannot be deleted`
  const urls = delivery?.repositories ?? []
  const url = urls[urls.length === 1 ? 0 : Number(/for source (\d+) of/.exec(message)?.[1]) - 1]
  if (/^(Comparison|InvalidSpec)Error$/.test(reason) && repositoryErrorPattern.test(message))
    return url
      ? `Application ${name} cannot read repository ${url}`
      : `Application ${name} cannot read a repository`
  return url && /failed to load target state/i.test(message)
    ? `Application ${name} cannot load manifests from ${url}`
    : `Application ${name} cannot sync: ${reason}`
}

export function usesSource({ links }: GraphResource): boolean {
  return links[0]?.relation === 'uses source'
}

export function waitsForDependency({ delivery, health }: GraphResource): boolean {
  return delivery !== undefined && health.reason === 'DependencyNotReady'
}

/** A source that fails keeps its last artifact, so its consumers can stay Ready at an old revision. */
export function explainSource(resource: GraphResource, context: RuleContext): Explanation | null {
  const isWaiting = isUnhealthy(resource) && /Artifact|Source|Chart/.test(resource.health.reason)
  if (!usesSource(resource) || (!isWaiting && resource.health.state !== 'healthy')) return null
  const sources = resource.links
    .filter(({ relation }) => relation === 'uses source')
    .flatMap(link => context.model.find(link).resources)
  const failed = sources.find(({ health }) => health.state === 'degraded')
  if (failed === undefined) {
    const suspended = sources.find(({ health }) => health.state === 'suspended')
    const lacksArtifact = /artifact not found|is not ready/i.test(resource.health.message ?? '')
    return suspended && lacksArtifact ? explainSuspended(suspended) : null
  }
  const explanation = context.explain(failed)
  if (explanation === null || isWaiting || resource.delivery === undefined) return explanation
  const note = `${resource.kind.kind} ${resource.name} is Ready, but stays at ${resource.revision || 'its last revision'} until the source recovers.`
  return { ...explanation, note }
}

/** The cause at the end of a `dependsOn` chain. Null during an ordinary wait. */
export function explainDependencies(resource: GraphResource, context: RuleContext): Explanation | null {
  const results = getOrCreate(chainResults, context, () => new Map<GraphResource, Explanation | null>())
  const path = new Set<GraphResource>()
  let next: GraphResource | Explanation | null = resource
  while (next !== null && 'id' in next) {
    if (results.has(next)) next = results.get(next) ?? null
    else if (path.has(next)) next = explainCycle([...path].slice([...path].indexOf(next)))
    else {
      path.add(next)
      next = followDependency(next, context)
    }
  }
  for (const member of path) results.set(member, next)
  return next
}

/** Returns the dependency if it waits too, and otherwise the cause. */
function followDependency(resource: GraphResource, context: RuleContext): GraphResource | Explanation | null {
  const { model, now } = context
  const { message = '', since = 0 } = resource.health
  const links = resource.links.filter(({ relation }) => relation === 'depends on')
  const missing = links.find(link => model.isMissing(link))
  if (missing !== undefined) return explainMissing(resource, missing)
  const dependencies = links.flatMap(link => model.find(link).resources)
  // A suspended dependency can still be Ready, so it counts only if Flux names it.
  const isNamed = ({ namespace, name }: GraphResource): boolean => message.includes(`'${namespace}/${name}'`)
  const blocker =
    dependencies.find(item => isNamed(item) && /^(degraded|suspended)$/.test(item.health.state ?? '')) ??
    dependencies.find(({ health }) => health.state === 'degraded') ??
    dependencies.find(isUnhealthy)
  if (blocker?.health.state === 'suspended') return explainSuspended(blocker)
  if (blocker && waitsForDependency(blocker)) return blocker
  if (blocker && checksHealthOf(blocker, resource)) return explainCycle([blocker, resource])
  const explanation = blocker && context.explain(blocker)
  if (explanation) return explanation
  if (dependencies.length === links.length && now - since < dependencyGraceMs) return null
  const title = `${resource.kind.kind} ${resource.name} is waiting for a dependency`
  return createExplanation('status', resource, { title, detail: message, since })
}

function checksHealthOf({ health }: GraphResource, { kind, namespace, name }: GraphResource): boolean {
  return (
    health.reason === 'HealthCheckFailed' && !!health.message?.includes(`${kind.kind}/${namespace}/${name} `)
  )
}

function explainSuspended(resource: GraphResource): Explanation {
  const name = `${resource.kind.kind} ${resource.name}`
  return createExplanation('dependency', resource, {
    title: `${name} is suspended and blocks other deliveries`,
    detail: `Resume ${name}, or remove the references to it.`,
  })
}

/** Starts at the same member, whichever one was diagnosed first. */
function explainCycle(members: readonly GraphResource[]): Explanation | null {
  const [first] = members.toSorted(byId)
  if (first === undefined) return null
  const start = members.indexOf(first)
  const listed = [...members.slice(start), ...members.slice(0, start)].slice(0, maxCycleMembers)
  const names = [
    ...listed.map(({ name }) => name),
    ...(members.length > listed.length ? ['…'] : []),
    first.name,
  ]
  const explanation = createExplanation('dependency', first, {
    title: `${first.kind.kind} ${first.name} is in a dependency cycle`,
    detail: `Each waits for the next: ${names.join(' → ')}.\nRemove one of the dependencies from spec.dependsOn.`,
  })
  return { ...explanation, chain: listed.map(toLinkedObject) }
}

/** Adds retries and rollbacks to a delivery's own failure, and starts the chain at the delivery. */
export function withDeliveryState(
  resource: GraphResource,
  explanation: Explanation | null,
): Explanation | null {
  if (resource.delivery === undefined || explanation === null) return explanation
  const { cause, blockedId, chain } = explanation
  const { notes } = resource.delivery
  if ((blockedId ?? idOfObject(chain?.[0] ?? cause.responsibleObject)) !== resource.id) return explanation
  return {
    ...explanation,
    cause: { ...cause, detail: [cause.detail, ...notes].filter(Boolean).join('\n') },
    ...(blockedId && { chain: [toLinkedObject(resource), cause.responsibleObject] }),
  }
}
