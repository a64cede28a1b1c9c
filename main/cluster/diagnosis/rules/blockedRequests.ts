/** A request that a controller sent and the API server rejected. */

import { type GraphResource, internKind, linkByName, toLinkedObject } from '#main/cluster/model/index.ts'
import { type Denial, findDenials, isMalfunction } from '#shared/admission/trace/denials.ts'
import { type GroupKind, kinds, type LinkedObject, webhookKinds } from '#shared/kinds/index.ts'
import { listAt, textAt } from '#shared/kube/index.ts'
import {
  createExplanation,
  type Explanation,
  idOfObject,
  type RuleContext,
  toLink,
  toUnlinkedObject,
} from './causes.ts'
import { findLimitRange } from './limitRanges.ts'
import { hasRoomNow } from './quotaErrors.ts'

export interface FailedRequest {
  /** The object that reports the error. */
  readonly object: LinkedObject
  /** A noun phrase for titles, such as "new Pods" in "Policy X denies new Pods". */
  readonly description: string
  readonly message: string
  readonly since: number
}

interface Blocker {
  readonly code: string
  readonly kind: GroupKind
  readonly name: string
  readonly title: string
  readonly errorKey?: string
}

/** Captures the namespace of the rejected object. */
const fluxErrorPattern = /^\w+\/([a-z\d-]+)\/\S+ (?:dry-run|apply) failed/

export const admissionGroup = 'admissionregistration.k8s.io'

/** Returns null if the error does not identify a blocker. */
export function explainBlockedRequest(request: FailedRequest, context: RuleContext): Explanation | null {
  const { object, message, since } = request
  if (message === '') return null
  const delivery = context.model.graph.get(idOfObject(object))?.delivery
  // The policies and quotas of this cluster did not see the request.
  if (delivery?.isRemote) return null
  const targetNamespace = delivery && (fluxErrorPattern.exec(message)?.[1] ?? delivery.targetNamespace)
  const namespace = targetNamespace || object.namespace
  const blockers = findDenials(message).flatMap(denial =>
    denial.isWarning ? [] : (findBlocker(denial, request, namespace, context) ?? []),
  )
  if (blockers[0] === undefined) return null
  const { code, kind, name, title } = blockers[0]
  const blockingObject = findObject(kind, namespace, name, context)
  if (object.ref !== null && context.model.isMissing(toLink(context.model, blockingObject)))
    return explainRetry(
      request,
      `${kind.kind} ${name} rejected the last request, and has since been deleted.`,
    )
  const { model } = context
  if (
    code === 'quota' &&
    since > 0 &&
    object.ref &&
    blockingObject.ref &&
    hasRoomNow(model.readObject(toLink(model, blockingObject)), message)
  )
    return explainRetry(request, `${kind.kind} ${name} rejected the last request, and has since been raised.`)
  const key = `${blockingObject.namespace}|${title}`
  return {
    ...createExplanation(code, blockingObject, { title, detail: stripErrorPrefix(message), since, key }),
    blockedId: idOfObject(object),
    errorKeys: blockers.flatMap(({ errorKey }) => errorKey ?? []),
  }
}

/** A controller keeps its last error while it backs off. */
export function explainRetry({ object, since }: FailedRequest, detail: string): Explanation {
  const title = `${object.kind} ${object.name} is waiting for its controller to retry`
  return createExplanation('retry', object, { title, detail, since })
}

/** Removes the part of an error that the title already states. */
export function stripErrorPrefix(message: string): string {
  return message.replace(
    /^(Error creating: |create Pod \S+ in StatefulSet \S+ failed error: )?(pods "[^"]*" is forbidden: )?(\w*[Pp]olicy '[^']+' with binding '[^']+' denied request: |admission webhook "[^"]+" denied the request: (?=\S))?/i,
    '',
  )
}

export function findObject(
  kind: GroupKind,
  namespace: string,
  name: string,
  { model }: RuleContext,
): LinkedObject {
  const link = linkByName(model, kind, namespace, name)
  const [resource] = model.find(link).resources
  return resource === undefined ? toUnlinkedObject(link) : toLinkedObject(resource)
}

function findBlocker(
  denial: Denial,
  { description, message }: FailedRequest,
  namespace: string,
  context: RuleContext,
): Blocker | null {
  const { webhook, failure, kind, name } = denial.attribution
  const isFailing = isMalfunction(denial)
  if (webhook !== undefined) {
    const configuration = listObjects(webhookKinds, '', context).find(resource =>
      listAt(resource.object, 'webhooks').some(entry => textAt(entry, 'name') === webhook),
    )
    return {
      code: 'webhook',
      kind: configuration?.kind ?? { group: admissionGroup, kind: 'Webhook' },
      name: configuration?.name ?? webhook,
      title: `Webhook ${webhook} ${isFailing ? 'failed and blocked' : 'denies'} ${description}`,
      ...(isFailing && { errorKey: `webhook|${webhook}` }),
    }
  }
  if (failure?.type === 'conversion') {
    const info = context.model.findKind(failure.group, failure.kind)
    if (info === null) return null
    const crdKind = { group: 'apiextensions.k8s.io', kind: 'CustomResourceDefinition' }
    const title = `The conversion webhook of ${info.kind} blocks ${description}`
    return createBackendBlocker('conversion', crdKind, `${info.resource}.${info.group}`, title)
  }
  if (failure?.type === 'discovery') {
    const apiServices = listObjects([{ group: 'apiregistration.k8s.io', kind: 'APIService' }], '', context)
    const apiService = apiServices.find(
      resource =>
        (failure.version === '' ? resource.name.replace(/^\w+/, '') : resource.name) ===
        `${failure.version}.${failure.group}`,
    )
    if (apiService === undefined) return null
    const title = `APIService ${apiService.name} blocks ${description}`
    return createBackendBlocker('apiService', apiService.kind, apiService.name, title)
  }
  if (kind.endsWith('AdmissionPolicy'))
    return {
      ...{ code: 'policy', kind: { group: admissionGroup, kind }, name },
      title: `Policy ${name} denies ${description}`,
      ...(isFailing && { errorKey: `policy|${name}` }),
    }
  if (kind === 'ResourceQuota')
    return { code: 'quota', kind: { group: '', kind }, name, title: `${kind} ${name} blocks ${description}` }
  if (kind === 'PodSecurity')
    return {
      code: 'podSecurity',
      kind: kinds.namespace,
      name: namespace,
      title: `The Pod Security level of namespace ${namespace} denies ${description}`,
    }
  const limitRange = kind === 'LimitRanger' ? findLimitRange(context.model, namespace, message) : undefined
  if (limitRange === undefined) return null
  const title = `LimitRange ${limitRange.name} denies ${description}`
  return { code: 'limitRange', kind: limitRange.kind, name: limitRange.name, title }
}

function createBackendBlocker(code: string, kind: GroupKind, name: string, title: string): Blocker {
  return { code, kind, name, title, errorKey: `${kind.kind}|${name}` }
}

function listObjects(
  kindNames: readonly GroupKind[],
  namespace: string,
  { model }: RuleContext,
): readonly GraphResource[] {
  return kindNames.flatMap(kind => model.list(internKind(kind), namespace).resources)
}
