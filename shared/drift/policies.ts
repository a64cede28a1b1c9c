/** The policies of all engines and the webhooks, each with the objects that decide its effect. */

import { getNamespaceConditions, isServedBy, readEngines } from '#shared/admission/engines/engine.ts'
import { type Controller, readController } from '#shared/admission/engines/kyverno/controller.ts'
import type { EngineId, EngineObjects, EnginePolicy, EngineState } from '#shared/admission/engines/model.ts'
import {
  type NamespaceCondition,
  readSelector,
  toSelectorConditions,
} from '#shared/admission/model/selectors.ts'
import { readWebhooks } from '#shared/admission/model/webhooks.ts'
import { mapSteps, type Steps } from '#shared/async/index.ts'
import { at, type Fields, fieldsOf, type KubeObject, listAt, stringsOf, textAt } from '#shared/kube/index.ts'
import { toCallOrder } from './callOrder.ts'
import { normalizeAdmissionObject } from './normalize.ts'
import { findKyvernoQueries, findParameterQueries, readParameters } from './parameters.ts'
import type { Part } from './part.ts'
import type { DriftQuery, DriftReader, ListResult } from './reader.ts'
import type { RelatedParts, Scope, Subject } from './subject.ts'

const group = 'admissionregistration.k8s.io'
const phases = ['Validating', 'Mutating'] as const

export const admissionKinds: readonly DriftQuery[] = phases.flatMap(phase =>
  ['WebhookConfiguration', 'AdmissionPolicy', 'AdmissionPolicyBinding'].map(name => ({
    group,
    kind: phase + name,
  })),
)

const toConditions = (match: unknown): readonly NamespaceCondition[] =>
  toSelectorConditions('', readSelector(at(match, 'namespaceSelector')))

export function* readAdmissionSubjects(reader: DriftReader): Steps<readonly Subject[]> {
  const toPart = (object: KubeObject): Part => reader.toPart(object, normalizeAdmissionObject)
  const webhookLists = phases.map(phase => reader.list({ group, kind: `${phase}WebhookConfiguration` }))
  const subjects = yield* mapSteps(
    webhookLists.flatMap(({ items }) => items),
    (object): Subject => ({
      category: 'webhook',
      part: toPart(object),
      callOrder: reader.toPart(object, toCallOrder),
      scopes: listAt(object, 'webhooks').map(webhook => ({
        actions: [textAt(webhook, 'name')],
        namespaces: toConditions(webhook),
      })),
    }),
  )
  const engines = readEngineObjects(reader)
  yield
  const settings = readEngineSettings(reader, engines)
  const expansions = engines.state.installations.flatMap(installation => installation.expansions)
  const inputs = [...expansions, ...readSyncSets(reader)].map(toPart)
  for (const part of [...Object.values(settings).flatMap(({ parts }) => parts), ...inputs])
    subjects.push({ category: 'policy', part, hasNoEffect: /^{("\w+":{})?}$/.test(part.json) })
  const input = { ...engines, reader, settings, webhookLists }
  subjects.push(...(yield* mapSteps(engines.state.policies, policy => toEngineSubject(policy, input))))
  // A generated policy follows its source, which is compared instead.
  const generated = new Set(
    engines.state.policies.map(({ generated }) => `${generated?.kind}/${generated?.name}`),
  )
  for (const phase of phases) {
    const kind = `${phase}AdmissionPolicy`
    const policies = reader
      .list({ group, kind })
      .items.filter(
        ({ metadata }) => !(metadata.ownerReferences && generated.has(`${kind}/${metadata.name}`)),
      )
    const { items, gap } = reader.list({ group, kind: `${kind}Binding` })
    const bindings = Map.groupBy(items, binding => textAt(binding, 'spec', 'policyName'))
    subjects.push(
      ...(yield* mapSteps(policies, policy =>
        toNativeSubject(reader, policy, { items: bindings.get(policy.metadata.name) ?? [], gap }),
      )),
    )
  }
  return subjects
}

/** SyncSets decide which objects Gatekeeper replicates for its templates. */
function readSyncSets(reader: DriftReader): readonly KubeObject[] {
  const query: DriftQuery = { group: 'syncset.gatekeeper.sh', kind: 'SyncSet' }
  const isServed = reader.source.servedApis.resources.some(info => info.group === query.group)
  return isServed ? reader.list(query).items : []
}

function toNativeSubject(reader: DriftReader, policy: KubeObject, { items, gap }: ListResult): Subject {
  const part = reader.toPart(policy, normalizeAdmissionObject)
  const queries = items.flatMap(binding => findParameterQueries(reader, policy.spec, binding.spec))
  return {
    category: 'policy',
    part,
    related: {
      binding: { parts: items.map(binding => reader.toPart(binding, normalizeAdmissionObject)), gap },
      ...(gap === ''
        ? readParameters(reader, part, queries)
        : { parameter: { parts: [], gap }, 'namespace parameter': { parts: [], gap } }),
    },
    scopes: items.map(({ spec }) => ({
      actions: policy.kind.startsWith('Mutating') ? ['Mutate'] : stringsOf(at(spec, 'validationActions')),
      namespaces: [
        ...toConditions(at(policy.spec, 'matchConstraints')),
        ...toConditions(at(spec, 'matchResources')),
      ],
    })),
    scopeGap: gap,
  }
}

interface Engines {
  readonly state: EngineState
  readonly source: EngineObjects
  /** Null if Kyverno is not installed. */
  readonly controller: Controller | null
  /** Why Kyverno's flags and the name of its ConfigMap are unknown. */
  readonly flagsGap: string
}

function readEngineObjects(reader: DriftReader): Engines {
  const { servedApis } = reader.source
  let flagsGap = ''
  const source: EngineObjects = {
    servedApis,
    objects: query => {
      const { items, gap } = reader.list(query)
      if (query.kind === 'Deployment') flagsGap = gap
      return { state: 'known', items, staleSince: null }
    },
  }
  for (const failed of servedApis.failedGroups)
    if (/(kyverno\.io|gatekeeper\.sh)$/.test(failed))
      reader.gaps.set(failed, `API discovery failed for ${failed}.`)
  const state = readEngines(source)
  const hasKyverno = state.installations.some(({ engine }) => engine === 'kyverno')
  const controller = hasKyverno ? readController(source) : null
  return { state, source, controller, flagsGap }
}

const kyvernoSettingPattern =
  /^(resourceFilters|exclude\w+|matchConditions|defaultRegistry|enableDefaultRegistryMutation)$/

function normalizeKyvernoConfig({ data }: KubeObject): Fields {
  const entries = Object.entries(fieldsOf(data)).filter(([key]) => kyvernoSettingPattern.test(key))
  const split = (key: string, text: string): unknown =>
    key === 'resourceFilters' ? [...new Set(text.match(/\[[^[\]]*\]/g))].sort() : text
  return { data: Object.fromEntries(entries.map(([key, text]) => [key, split(key, String(text))])) }
}

/** The configuration that exempts namespaces and users from all policies of an engine. */
function readEngineSettings(
  reader: DriftReader,
  { source, controller, flagsGap }: Engines,
): Record<EngineId, RelatedParts> {
  const read = (
    domain: string,
    query: DriftQuery,
    normalize: (object: KubeObject) => Fields,
  ): RelatedParts => {
    const isInstalled = source.servedApis.resources.some(info => info.group.endsWith(domain))
    const { items, gap } = isInstalled
      ? reader.list(query)
      : { items: [], gap: reader.getGap({ group: domain, kind: '' }) }
    // The configuration is the only row of its kind.
    if (gap !== '') reader.gaps.set(`${query.group}/${query.kind}`, gap)
    return { parts: items.map(object => reader.toPart(object, normalize)), gap }
  }
  const { namespace = '', configName } = controller ?? {}
  const configMap = { group: '', kind: 'ConfigMap', namespace, name: configName ?? 'kyverno' }
  const { parts, gap } = read('kyverno.io', configMap, normalizeKyvernoConfig)
  const kyverno = { parts, gap: gap || (parts.length === 0 ? flagsGap : '') }
  // Kyverno's namespace is known only from its webhooks.
  const webhookGap = reader.getGap({ group, kind: 'ValidatingWebhookConfiguration' })
  if (webhookGap !== '' || kyverno.gap !== '') reader.gaps.set('/ConfigMap', kyverno.gap || webhookGap)
  const config = { group: 'config.gatekeeper.sh', kind: 'Config' }
  return { kyverno, gatekeeper: read('gatekeeper.sh', config, normalizeAdmissionObject) }
}

interface EngineInput extends Engines {
  readonly reader: DriftReader
  readonly settings: Record<EngineId, RelatedParts>
  readonly webhookLists: readonly ListResult[]
}

function toEngineSubject(
  policy: EnginePolicy,
  { reader, state, settings, webhookLists, flagsGap }: EngineInput,
): Subject {
  const toPart = ({ object }: { readonly object: KubeObject }): Part =>
    reader.toPart(object, normalizeAdmissionObject)
  const part = toPart(policy)
  const configurations = webhookLists
    .flatMap(({ items }) => items)
    .filter(({ metadata }) => metadata.name.includes(policy.engine))
  const webhooks = configurations.flatMap(readWebhooks)
  const scopes = policy.checks.map((check): Scope => {
    const { conditions } = getNamespaceConditions(state, policy, check)
    if (check.webhook === null || policy.generated?.replacesWebhook)
      return { actions: check.actions, namespaces: check.namespaces }
    const alternatives = webhooks
      .filter(webhook => isServedBy(policy, check, webhook))
      .map(({ namespaceSelector }) => toSelectorConditions('', namespaceSelector))
    const reach: readonly NamespaceCondition[] =
      alternatives.length === 0 ? [] : [{ type: 'any', field: '', alternatives }]
    return { actions: check.actions, namespaces: [...conditions, ...reach] }
  })
  const hasWebhook = policy.checks.some(check => webhooks.some(item => isServedBy(policy, check, item)))
  const exceptions = policy.exceptions.filter(
    ({ isEnabled, expiresAt }) =>
      isEnabled !== false && (expiresAt ?? Number.POSITIVE_INFINITY) > reader.source.now,
  )
  const constraintKind = textAt(policy.object, 'spec', 'crd', 'spec', 'names', 'kind')
  const constraintGap =
    constraintKind && reader.getGap({ group: 'constraints.gatekeeper.sh', kind: constraintKind })
  const exceptionGap = reader.getGap({ group: policy.ref.resource.group, kind: 'PolicyException' })
  return {
    category: 'policy',
    part,
    related:
      policy.engine === 'gatekeeper'
        ? { constraint: { parts: (policy.bindings ?? []).map(toPart), gap: constraintGap } }
        : {
            exception: {
              parts: exceptions.map(toPart),
              gap: exceptionGap || (exceptions.length > 0 ? flagsGap : ''),
            },
            ...readParameters(reader, part, findKyvernoQueries(reader, policy.object)),
          },
    scopes,
    ...(policy.object.metadata.creationTimestamp && !policy.generated?.replacesWebhook && { hasWebhook }),
    settings: [...settings[policy.engine].parts, ...configurations.map(object => toPart({ object }))],
    scopeGap:
      constraintGap || settings[policy.engine].gap || (webhookLists.find(({ gap }) => gap)?.gap ?? ''),
  }
}
