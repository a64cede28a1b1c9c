import { createCause } from '#main/features/writes/effects.ts'
import { type Finding, groupFindings } from '#shared/admission/findings/types.ts'
import type { ImpactCause, ImpactEffect } from '#shared/ipc/index.ts'
import {
  at,
  isEqual,
  type KubeObject,
  listAt,
  listOf,
  pluralOf,
  stringsOf,
  textAt,
} from '#shared/kube/index.ts'
import type { ObjectChange } from '#shared/overlay/index.ts'
import type { DeniedUpdates } from '#shared/policy/audit/deniedUpdates.ts'
import type { ImpactGroup, ImpactType } from '#shared/policy/audit/impact.ts'
import { isWorkloadKind } from '#shared/policy/audit/owners.ts'
import { getLevelChange } from '#shared/policy/audit/podSecurity.ts'
import { pluralize } from '#shared/text/index.ts'

type Severity = ImpactEffect['severity']

/** Effects with the same severity are displayed in this order. */
const headlines: Readonly<Record<ImpactType, readonly [Severity, (objects: string) => string]>> = {
  denied: ['danger', objects => `Would deny ${objects}`],
  podsDenied: ['danger', objects => `Would deny new Pods of ${objects}`],
  warned: ['warning', objects => `Would warn about ${objects}`],
  error: ['warning', objects => `Would fail and be ignored for ${objects}`],
  uncovered: ['warning', objects => `Would no longer cover ${objects}`],
  unenforced: ['warning', objects => `Would no longer be enforced for ${objects}`],
  uncalled: ['warning', objects => `Would no longer send ${objects} to a webhook`],
  mutated: ['warning', objects => `Would mutate ${objects}`],
  called: ['unknown', objects => `Would send ${objects} to a webhook, whose response is unknown`],
  unknown: ['unknown', objects => `Result unknown for ${objects}`],
  audited: ['info', objects => `Would record audit violations for ${objects}`],
  allowed: ['info', objects => `Would stop denying ${objects}`],
  covered: ['info', objects => `Would start checking ${objects}`],
}

const maxCauses = 20

/** By the ID of an effect. */
const sections: Readonly<Record<string, ImpactEffect['section']>> = {
  podsDenied: 'evidence',
  uncovered: 'weakens',
  unenforced: 'weakens',
  uncalled: 'weakens',
  allowed: 'weakens',
  rulesRemoved: 'weakens',
  resolved: 'resolves',
}

function withSection(
  effect: ImpactEffect,
  section: ImpactEffect['section'] = sections[effect.id],
): ImpactEffect {
  return section === undefined ? effect : { ...effect, section }
}

export function getObjectEffects(
  groups: readonly ImpactGroup[],
  deniedUpdates: readonly DeniedUpdates[],
): readonly ImpactEffect[] {
  const hasBreaks = (kind: string): boolean =>
    isWorkloadKind(kind) || deniedUpdates.some(({ info }) => info.kind === kind)
  return Object.entries(headlines).flatMap(([id, [severity, headline]]) =>
    groups
      .filter(({ type }) => type === id)
      .map(({ kinds, affectedKinds, isIndirect, causes, omittedCauses }) => {
        const count = kinds.reduce((sum, item) => sum + item.count, 0)
        const [singleKind] = kinds.length === 1 ? kinds : []
        const owners =
          singleKind === undefined
            ? pluralize(count, affectedKinds.every(isWorkloadKind) ? 'existing workload' : 'existing object')
            : pluralize(count, `existing ${singleKind.kind}`, `existing ${pluralOf(singleKind)}`)
        const members = affectedKinds.length === 1 ? `${affectedKinds[0]}s of` : 'objects in'
        const objects = isIndirect ? `${members} ${owners}` : owners
        const effect = { id, severity, headline: headline(objects), count, causes, omittedCauses }
        return id === 'denied' && affectedKinds.every(hasBreaks)
          ? withSection(effect, 'evidence')
          : withSection(effect)
      }),
  )
}

function effectIfAny(
  id: string,
  severity: Severity,
  headline: string,
  causes: readonly ImpactCause[],
  count: number = causes.length,
): readonly ImpactEffect[] {
  const omittedCauses = Math.max(0, causes.length - maxCauses)
  if (count === 0) return []
  return [withSection({ id, severity, headline, count, causes: causes.slice(0, maxCauses), omittedCauses })]
}

export function getFindingEffects(
  added: readonly Finding[],
  resolved: readonly Finding[],
): readonly ImpactEffect[] {
  const toEffects = (id: string, level: Severity, verb: string, findings: readonly Finding[]) => {
    const causes = groupFindings(findings).map(({ title, severity, members }) => {
      const names = [...new Set(members.map(({ objects }) => objects[0]?.ref.name))]
      const evidence = [...new Set(members.flatMap(item => item.evidence))]
      return createCause(
        `${title} (${severity}) in ${names.join(', ')}`,
        evidence.slice(0, maxCauses).join(' '),
      )
    })
    const headline = `Would ${verb} ${pluralize(findings.length, 'finding')}`
    return effectIfAny(id, level, headline, causes, findings.length)
  }
  const hasSeverity = (severity: Finding['severity']): boolean =>
    added.some(item => item.severity === severity)
  const severity = hasSeverity('high') ? 'danger' : hasSeverity('medium') ? 'warning' : 'info'
  return [
    ...toEffects('findings', severity, 'add', added),
    ...toEffects('resolved', 'info', 'resolve', resolved),
  ]
}

/** See kubernetes/kubernetes#133827. */
export function getStaleCacheEffects(kinds: readonly string[]): readonly ImpactEffect[] {
  const message =
    'The API server stops watching this kind until it restarts. A later binding can then deny requests with “no params found”, or use outdated parameters. Keep one binding whose policy has this paramKind.'
  const headline = `Would remove the last binding with ${kinds.join(' and ')} parameters`
  return effectIfAny(
    'staleParameters',
    'warning',
    headline,
    kinds.map(kind => createCause(kind, message)),
  )
}

/** Effects that apply even if no existing object matches: Pod Security levels and webhook rules. */
export function getConfigurationEffects(changes: readonly ObjectChange[]): readonly ImpactEffect[] {
  const levelChanges = changes.flatMap(change => getLevelChange(change) ?? [])
  const added = changes.flatMap(({ before, after }) => findAddedRules(before, after))
  const reconfigured = changes.flatMap(change => findCallSettingChanges(change))
  const removed = changes.flatMap(({ before, after }) => findAddedRules(after, before))
  return [
    ...effectIfAny(
      'reconfigured',
      'unknown',
      `Would change the call settings of ${pluralize(reconfigured.length, 'webhook')}`,
      reconfigured,
    ),
    ...effectIfAny(
      'podSecurity',
      levelChanges.some(({ lifted }) => lifted.length > 0) ? 'warning' : 'info',
      `Would change the Pod Security level of ${pluralize(levelChanges.length, 'namespace')}`,
      levelChanges.map(({ namespace, modeChanges }) =>
        createCause(namespace, `${modeChanges.join(', ')}. Running Pods are not evicted.`),
      ),
    ).map(effect => (effect.severity === 'warning' ? withSection(effect, 'weakens') : effect)),
    ...effectIfAny(
      'rulesRemoved',
      'warning',
      `Would remove rules from ${pluralize(removed.length, 'webhook')}`,
      removed,
    ),
    ...effectIfAny('rulesAdded', 'info', `Would add rules to ${pluralize(added.length, 'webhook')}`, added),
  ]
}

const callSettingFields = [
  'clientConfig',
  'failurePolicy',
  'timeoutSeconds',
  'sideEffects',
  'reinvocationPolicy',
  'admissionReviewVersions',
]

/** Finds webhooks whose call settings changed, which can affect every matching request. */
function findCallSettingChanges({ before, after }: ObjectChange): readonly ImpactCause[] {
  if (after === null || !after.kind.endsWith('WebhookConfiguration')) return []
  return listOf(after.webhooks).flatMap(webhook => {
    const name = textAt(webhook, 'name')
    const oldWebhook = listOf(before?.webhooks).find(item => textAt(item, 'name') === name)
    const fields = callSettingFields.filter(
      field => oldWebhook !== undefined && !isEqual(at(oldWebhook, field), at(webhook, field)),
    )
    const message = `Changing ${fields.join(', ')} can affect every matching request.`
    return fields.length === 0 ? [] : createCause(`Webhook ${name}`, message)
  })
}

/** For each webhook in `to`, the operations and resources that its rules in `from` do not list. */
function findAddedRules(from: KubeObject | null, to: KubeObject | null): readonly ImpactCause[] {
  if (to === null || !to.kind.endsWith('WebhookConfiguration')) return []
  return listOf(to.webhooks).flatMap(webhook => {
    const name = textAt(webhook, 'name')
    const oldEntries = new Set(
      expandRules(listOf(from?.webhooks).find(item => textAt(item, 'name') === name)),
    )
    const added = [...new Set(expandRules(webhook))].filter(entry => !oldEntries.has(entry))
    const suffix = added.length > maxCauses ? ` and ${added.length - maxCauses} more` : ''
    return added.length === 0
      ? []
      : createCause(`Webhook ${name}`, added.slice(0, maxCauses).join(', ') + suffix)
  })
}

function expandRules(webhook: unknown): readonly string[] {
  return listAt(webhook, 'rules').flatMap(rule => {
    const values = (field: string): readonly string[] => stringsOf(at(rule, field))
    const resources = values('apiGroups').flatMap(group =>
      values('resources').map(resource => (group === '' ? resource : `${resource} (${group})`)),
    )
    return values('operations').flatMap(operation => resources.map(resource => `${operation} ${resource}`))
  })
}
