import { createEngineCluster, findEngineProblems } from '#shared/policy/catalog/engines/problems.ts'
import { type CheckInput, type FindingDraft, webhookRef } from '../checkInput.ts'

export function checkEngines({ sources, webhooks, health }: CheckInput): readonly FindingDraft[] {
  if (sources.engines === undefined) return []
  const { policies, exceptions } = sources.engines
  const problems = findEngineProblems(
    createEngineCluster(sources.engines, sources, webhooks.webhooks, health),
  )
  const deprecatedObjects = [...policies, ...exceptions].filter(
    ({ ref }) => ref.resource.group === 'kyverno.io',
  )
  return [
    ...problems.map(({ id, resource: { kind, ref }, finding, webhooks = [] }) => ({
      id,
      objects: [{ kind, ref }, ...webhooks.map(entry => webhookRef(entry))],
      evidence: [finding.detail],
    })),
    ...[...Map.groupBy(deprecatedObjects, ({ kind }) => kind)].map(
      ([kind, objects]): FindingDraft => ({
        id: 'kyverno-kind-deprecated',
        objects: objects.slice(0, 20).map(({ ref }) => ({ kind, ref })),
        evidence: [
          `The cluster has ${objects.length} kyverno.io ${kind} ${objects.length === 1 ? 'object' : 'objects'}.`,
        ],
      }),
    ),
  ]
}

/** Returns a note for each kind of Kyverno or Gatekeeper data that could not be read. */
export function getEngineNotes({ sources }: CheckInput): readonly string[] {
  const gaps = (sources.engines?.gaps ?? []).map(
    ({ kind, reason }) => `${kind} objects were not fully checked. ${reason}`,
  )
  const isEnablementUnknown = sources.engines?.exceptions.some(({ isEnabled }) => isEnabled === null)
  return isEnablementUnknown
    ? [...gaps, 'Kyverno’s Deployment could not be read, so it is unknown whether exceptions are enabled.']
    : gaps
}
