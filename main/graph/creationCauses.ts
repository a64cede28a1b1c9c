/** Why the API server rejects the Pods of a workload. */
import { whoRefused } from '../../shared/admission/index.ts'
import { type KindName, kinds, webhookKinds } from '../../shared/kinds/index.ts'
import { listAt, textAt } from '../../shared/kube/index.ts'
import { type Explanation, explanation, missingTarget, type RuleContext, unlinked } from './causes.ts'
import { type Fact, kindFor, type Link, linkByName } from './facts.ts'
import { workloadOf } from './podCauses.ts'
import type { Symptom } from './symptoms.ts'

const admissionGroup = 'admissionregistration.k8s.io'
/** The messages of admission plugins that name a missing object. */
const missingObjects: readonly (readonly [RegExp, KindName])[] = [
  [/serviceaccount "([^"]+)" not found/, kinds.serviceAccount],
  [/no PriorityClass with name (\S+) was found/, { group: 'scheduling.k8s.io', kind: 'PriorityClass' }],
  [/RuntimeClass "([^"]+)" not found/, { group: 'node.k8s.io', kind: 'RuntimeClass' }],
]

export function creationCause(blocked: Fact, { message, since }: Symptom, context: RuleContext): Explanation {
  const { reader } = context
  const { namespace } = blocked
  // The title already names the policy or webhook.
  const detail = message.replace(
    /^(Error creating: |create Pod \S+ in StatefulSet \S+ failed error: )?(pods "[^"]*" is forbidden: )?(\w*[Pp]olicy '[^']+' with binding '[^']+' denied request: |admission webhook "[^"]+" denied the request: (?=\S))?/i,
    '',
  )
  const link = (kind: KindName, name: string): Link => linkByName(reader.api, kind, namespace, name)
  const blockedBy = (code: string, blocker: Link, title: string, key = blocker.id): Explanation => ({
    ...explanation(code, reader.find(blocker).facts[0] ?? unlinked(blocker), { title, detail, since, key }),
    block: { blocked, blocker },
  })
  const who = whoRefused(message, 403)
  if (who?.webhook !== undefined) {
    const { webhook } = who
    const configuration = objectsOf(webhookKinds, '', context).find(({ object }) =>
      listAt(object, 'webhooks').some(each => textAt(each, 'name') === webhook),
    )
    const blocker = configuration
      ? link(configuration.kind, configuration.name)
      : link({ group: admissionGroup, kind: 'Webhook' }, webhook)
    const title = message.includes('failed calling webhook')
      ? `Webhook ${webhook} fails and blocks new Pods`
      : `Webhook ${webhook} denies new Pods`
    return blockedBy('webhook', blocker, title, title)
  }
  if (who?.kind.endsWith('AdmissionPolicy'))
    return blockedBy(
      'policy',
      link({ group: admissionGroup, kind: who.kind }, who.name),
      `Policy ${who.name} denies new Pods`,
    )
  if (who?.kind === 'ResourceQuota')
    return blockedBy(
      'quota',
      link({ group: '', kind: who.kind }, who.name),
      `ResourceQuota ${who.name} blocks new Pods`,
    )
  if (who?.kind === 'PodSecurity')
    return blockedBy(
      'podSecurity',
      link(kinds.namespace, namespace),
      `The Pod Security level of namespace ${namespace} denies new Pods`,
    )
  // The message does not name the LimitRange, so it is certain only if the namespace has just one.
  const ranges =
    who?.kind === 'LimitRanger' ? objectsOf([{ group: '', kind: 'LimitRange' }], namespace, context) : []
  if (ranges.length === 1 && ranges[0] !== undefined)
    return blockedBy(
      'limitRange',
      link(ranges[0].kind, ranges[0].name),
      `LimitRange ${ranges[0].name} denies new Pods`,
    )
  for (const [pattern, kind] of missingObjects) {
    const name = pattern.exec(message)?.[1]
    if (name !== undefined) return missingTarget(blocked, link(kind, name), since)
  }
  const workload = workloadOf(blocked, context)
  return explanation('create', workload, {
    title: `${workload.kind.kind} ${workload.name} cannot create Pods`,
    detail,
    since,
  })
}

function objectsOf(wanted: readonly KindName[], namespace: string, { reader }: RuleContext): readonly Fact[] {
  return wanted.map(kindFor).flatMap(kind => {
    reader.loader.require(kind, namespace)
    return [...reader.graph.ofKind(kind)].filter(fact => fact.namespace === namespace)
  })
}
