import { type ApiRemoval, apiRemovals } from '#shared/apiserver/lifecycle/removals.ts'
import type { UpgradeIssue } from '#shared/ipc/index.ts'
import { apiVersionOf, objectsAt, parseApiVersion, stringOf } from '#shared/kube/index.ts'
import { type RuleSet, stopsMatching } from '../admissionRules.ts'
import { type Check, linkTo, listKind, requireManagedFields } from '../check.ts'
import { linkToRelease, readReleases } from '../releases.ts'

export function describeRemoval(api: ApiRemoval): string {
  const replacement = api.replacement === '' ? '' : `; use ${api.replacement}`
  return `${apiVersionOf(api)} ${api.kind} (removed in 1.${api.removedIn}${replacement})`
}

/** Includes APIs that are already gone, because Helm cannot upgrade those releases either. */
export async function* checkReleases(check: Check, from: number, to: number): AsyncGenerator<UpgradeIssue> {
  for (const release of await readReleases(check))
    for (const api of apiRemovals) {
      if (api.removedIn > to || !release.apis.includes(`${apiVersionOf(api)} ${api.kind}`)) continue
      const reason = `The manifest uses ${describeRemoval(api)}. Without that API, helm upgrade fails.`
      yield {
        code: 'helm-removed-api',
        object: linkToRelease(release),
        reason,
        isBreaking: api.removedIn > from,
      }
    }
}

export function* checkRules(
  ruleSets: readonly RuleSet[],
  removals: readonly ApiRemoval[],
  to: number,
): Generator<UpgradeIssue> {
  for (const api of removals) {
    const removedVersions = apiRemovals
      .filter(
        ({ group, resource, removedIn }) =>
          group === api.group && resource === api.resource && removedIn <= to,
      )
      .map(({ version }) => version)
    for (const { object, subject, rules, policy } of ruleSets) {
      const remaining = rules
        .flatMap(rule => rule.apiVersions)
        .filter(version => !removedVersions.includes(version))
      if (
        rules.some(rule => rule.apiVersions.includes(api.version)) &&
        stopsMatching(rules, api, [api.version], remaining)
      ) {
        const reason = `${subject} matches only ${describeRemoval(api)}. Add a served version to its rules.`
        yield { code: 'rule-removed-api', object, reason, isBreaking: true }
      }
      if (policy?.paramKind?.apiVersion === apiVersionOf(api) && policy.paramKind.kind === api.kind) {
        const reason = `${subject} reads its parameters from ${describeRemoval(api)}. Change its paramKind.`
        yield { code: 'parameter-removed-api', object, reason, isBreaking: true }
      }
    }
  }
}

export async function* checkObjects(
  check: Check,
  removals: readonly ApiRemoval[],
): AsyncGenerator<UpgradeIssue> {
  for (const api of removals) {
    const group = api.replacement === '' ? api.group : parseApiVersion(api.replacement).group
    if (check.api.findKind(group, api.kind)?.verbs.includes('list') === false) continue
    for (const target of await listKind(check, group, api.kind, { metadataOnly: true })) {
      const object = linkTo(target)
      requireManagedFields(check, [target.object])
      if (apiVersionOf(target.ref.resource) === apiVersionOf(api)) {
        const reason = `The newest version that serves this object is ${describeRemoval(api)}.`
        yield { code: 'object-removed-api', object, reason, isBreaking: api.replacement === '' }
      }
      const entries = objectsAt(target.object, 'metadata', 'managedFields').filter(
        entry => entry.apiVersion === apiVersionOf(api),
      )
      for (const manager of new Set(entries.map(entry => stringOf(entry.manager)))) {
        const reason = `Field manager ${manager} wrote this object with ${describeRemoval(api)}. Update that client or its manifests.`
        yield { code: 'field-manager', object, reason, isBreaking: false }
      }
    }
  }
}
