/**
 * Compares the two orders that matter in a webhook configuration. The configuration's own part stays sorted,
 * because the fingerprints of expected differences are computed from it.
 */
import { findReviewVersion } from '#shared/admission/trace/directCall.ts'
import { type Fields, isEqual, type KubeObject, objectsAt, stringOf, stringsOf } from '#shared/kube/index.ts'
import { contentOf, toSet } from './part.ts'
import type { Pair, PartDifference, Subject } from './subject.ts'

export function toCallOrder(configuration: KubeObject): Fields {
  const webhooks = objectsAt(configuration, 'webhooks')
  return {
    webhooks: webhooks.map(({ name, admissionReviewVersions }) => ({ name, admissionReviewVersions })),
  }
}

/** By webhook name, in the order of the configuration. */
function readReviewVersions(callOrder: Fields): ReadonlyMap<string, readonly string[]> {
  const webhooks = objectsAt(callOrder, 'webhooks')
  return new Map(webhooks.map(item => [stringOf(item.name), stringsOf(item.admissionReviewVersions)]))
}

export function compareCallOrder(
  [{ callOrder: reference }, { callOrder: part }]: Pair<Subject>,
  referenceName: string,
): readonly PartDifference[] {
  if (reference === undefined || part === undefined || reference.json === part.json) return []
  const expected = readReviewVersions(contentOf(reference))
  const actual = readReviewVersions(contentOf(part))
  const expectedNames = [...expected.keys()].filter(name => actual.has(name))
  const names = [...actual.keys()].filter(name => expected.has(name))
  const differences: PartDifference[] = []
  // Validating webhooks are called in parallel.
  if (part.link.kind === 'MutatingWebhookConfiguration' && !isEqual(names, expectedNames))
    differences.push({
      summary: 'different order of webhooks',
      digest: `${expectedNames} ${names}`,
      reference,
      part,
    })
  for (const [name, versions] of actual) {
    const expectedVersions = expected.get(name) ?? []
    const sent = findReviewVersion(versions)
    const expectedSent = findReviewVersion(expectedVersions)
    // Different sets are already a difference of the configuration.
    if (sent === expectedSent || !isEqual(toSet(versions), toSet(expectedVersions))) continue
    const summary = `${name}: AdmissionReview ${sent} here, ${expectedSent} in ${referenceName}`
    differences.push({ summary, digest: `${name} ${sent}`, reference, part })
  }
  return differences
}
