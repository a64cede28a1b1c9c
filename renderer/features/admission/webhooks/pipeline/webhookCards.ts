import type { CallsPerMinute } from '#shared/admission/health/types.ts'
import type { WebhookEntry } from '#shared/admission/inventory/webhookInventory.ts'
import { describeResources } from '#shared/admission/model/format.ts'
import type { WebhookPhase } from '#shared/admission/model/webhooks.ts'
import type { SourceLoadState } from '#shared/kube/index.ts'
import type { CatalogPolicy } from '#shared/policy/catalog/types.ts'
import { pluralize } from '#shared/text/index.ts'
import {
  type Assessment,
  compareAssessments,
  describeNamespaces,
  getConfigurationKey,
} from '../assessWebhook.ts'
import { describeIncomplete } from './incomplete.ts'
import { findProduct } from './products.ts'
import type { Card, Stage } from './types.ts'

export interface WebhookCardInputs {
  /** In call order. */
  readonly all: readonly WebhookEntry[]
  /** The webhooks that match the selected request, in call order. */
  readonly matching: readonly Assessment[]
  readonly policies: readonly CatalogPolicy[]
  readonly sources: readonly SourceLoadState[]
  /** Without metrics, nothing is known about calls. */
  readonly hasMetrics: boolean
}

const isFailing = ({ health }: Assessment): boolean => health?.status === 'failing'

export function buildWebhookStage(phase: WebhookPhase, inputs: WebhookCardInputs): Stage {
  const configurations = Map.groupBy(
    inputs.all.filter(({ webhook }) => webhook.phase === phase),
    getConfigurationKey,
  )
  const titles = getTitles([...configurations.values()])
  const matching = Map.groupBy(inputs.matching, ({ entry }) => getConfigurationKey(entry))
  const slowest = findSlowest(inputs.matching)
  const groups = [...configurations.keys()].flatMap((id, index) => {
    const members = matching.get(id) ?? []
    const [worst] = members.toSorted(compareAssessments)
    return worst ? [{ id, title: titles[index] ?? '', members, worst }] : []
  })
  if (phase === 'validating') groups.sort((a, b) => compareAssessments(a.worst, b.worst))
  const sources = inputs.sources.filter(({ kind }) => kind.toLowerCase().startsWith(phase))
  const skippedCount = configurations.size - groups.length
  return {
    title: phase === 'mutating' ? 'Mutating webhooks' : 'Validating webhooks',
    order: phase === 'mutating' ? 'in order' : 'in parallel',
    cards: groups.map(({ id, title, members, worst }, index) => ({
      id,
      title,
      position: phase === 'mutating' ? index + 1 : undefined,
      scope: describeScope(members, inputs.policies),
      ...describeStatus(
        members,
        worst,
        members.some(item => item === slowest),
        inputs.hasMetrics,
      ),
      history: sumHistories(members),
      target: { type: 'webhook', id: worst.entry.id },
    })),
    footer: describeIncomplete(sources) ?? (skippedCount > 0 ? `${skippedCount} not called` : ''),
  }
}

/** A product with several configurations also needs their names. */
function getTitles(configurations: readonly (readonly WebhookEntry[])[]): readonly string[] {
  const products = configurations.map(entries => findProduct(entries.map(({ webhook }) => webhook.name)))
  return configurations.map((entries, index) => {
    const product = products[index]
    const isUnique = products.indexOf(product) === products.lastIndexOf(product)
    return (isUnique && product) || (entries[0]?.webhook.configuration ?? '')
  })
}

/** Failed calls say nothing about how fast a webhook is. */
function findSlowest(assessments: readonly Assessment[]): Assessment | undefined {
  const measured = assessments.filter(item => item.latency !== null && !isFailing(item))
  const [first, second] = measured.sort((a, b) => (b.latency?.seconds ?? 0) - (a.latency?.seconds ?? 0))
  return second && first?.latency?.seconds !== second.latency?.seconds ? first : undefined
}

function describeScope(members: readonly Assessment[], policies: readonly CatalogPolicy[]): string {
  const failing = members.filter(isFailing)
  const entries = (failing.length > 0 ? failing : members).map(({ entry }) => entry)
  const ids = new Set(members.map(({ entry }) => entry.id))
  const policyCount = policies.filter(({ webhooks }) => webhooks?.some(id => ids.has(id))).length
  const parts = [
    policyCount > 0 && pluralize(policyCount, 'policy', 'policies'),
    describeResources(entries.flatMap(({ webhook }) => webhook.rules)) || 'no rules',
    describeNamespaces(entries),
    entries.every(({ matchScope }) => matchScope.isNarrowed) && 'some requests',
    entries.every(({ webhook }) => webhook.failurePolicy.value === 'Ignore') && 'skipped on failure',
    members.length > 1 && pluralize(members.length, 'webhook'),
  ]
  return parts.filter(Boolean).join(' · ')
}

function describeStatus(
  members: readonly Assessment[],
  { state, tone, label, entry, health, latency: ownLatency }: Assessment,
  isSlowest: boolean,
  hasMetrics: boolean,
): Pick<Card, 'tone' | 'status' | 'shortStatus' | 'weight'> {
  if (state === 'blocked' || state === 'bypassed')
    return {
      tone,
      status: label,
      shortStatus: state === 'blocked' ? 'Blocking' : 'Bypassed',
      weight: 'important',
    }
  const latency = members
    .filter(item => !isFailing(item))
    .flatMap(item => item.latency ?? [])
    .sort((a, b) => b.seconds - a.seconds)[0]
  const callCount = members.reduce((sum, item) => sum + (item.health?.counts.calls ?? 0), 0)
  const time = latency && (isSlowest ? `${latency.text}, slowest` : latency.text)
  const calls = callCount > 0 && pluralize(callCount, 'call')
  const join = (...parts: readonly (string | false | undefined)[]): string =>
    parts.filter(Boolean).join(' · ')
  if (state === 'slow') {
    const slow = `${isSlowest ? 'Slowest' : 'Slow'}: ${ownLatency?.text ?? 'unknown'}`
    return {
      tone,
      status: `${slow} of ${entry.webhook.timeoutSeconds.value} s`,
      shortStatus: slow,
      weight: 'important',
    }
  }
  if (state === 'atRisk' || state === 'doubtful')
    return {
      tone,
      status: join(label, time),
      shortStatus: isSlowest && time ? time : label,
      weight: isSlowest ? 'important' : 'risk',
    }
  if (state === 'idle') {
    const text = hasMetrics && health !== undefined && callCount === 0 ? 'No calls' : label
    return {
      tone,
      status: join(text, time, calls),
      shortStatus: time ?? text,
      weight: isSlowest ? 'important' : callCount > 0 ? 'active' : 'quiet',
    }
  }
  const verifiedCount = members.filter(item => item.state === 'working').length
  const isVerified = verifiedCount === members.length
  return {
    tone: isVerified ? tone : 'unknown',
    status: join(time ?? label, isVerified ? calls : `${verifiedCount} of ${members.length} verified`),
    shortStatus: time ?? label,
    weight: isSlowest ? 'important' : 'active',
  }
}

function sumHistories(members: readonly Assessment[]): readonly CallsPerMinute[] | undefined {
  const histories = members.flatMap(({ health }) => (health?.history ? [health.history] : []))
  const sum = (minute: number, field: 0 | 1): number =>
    histories.reduce((total, history) => total + (history[minute]?.[field] ?? 0), 0)
  return histories[0]?.map((_, minute) => [sum(minute, 0), sum(minute, 1)])
}
