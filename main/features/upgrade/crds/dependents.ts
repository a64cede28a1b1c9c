import { describeLoadGaps, readModel } from '#main/cluster/model/index.ts'
import { formatNameList } from '#shared/admission/model/format.ts'
import type { HelmRevision, UpgradeIssue } from '#shared/ipc/index.ts'
import { itemsOf, objectAt, parseApiVersion, stringOf, toRef } from '#shared/kube/index.ts'
import { listMatchedRequests, type RuleSet, readRuleSets, stopsMatching } from '../admissionRules.ts'
import { type Check, linkTo, recordFailure } from '../check.ts'
import { linkToRelease, readReleases } from '../releases.ts'
import { hasField, readsField, splitSchemaPath } from './fieldUse.ts'
import type { Removals } from './removals.ts'

/** Finds the policies, webhooks, Helm releases and autoscalers that use a removed version, field or subresource. */
export async function findDependents(
  check: Check,
  crds: readonly Removals[],
): Promise<readonly UpgradeIssue[]> {
  const issues: UpgradeIssue[] = []
  for (const removals of crds) for await (const issue of checkAutoscalers(check, removals)) issues.push(issue)
  const affected = crds.filter(
    ({ versions, fields, retypedFields }) => versions.length + fields.length + retypedFields.length > 0,
  )
  if (affected.length === 0) return issues
  const [ruleSets, releases] = await Promise.all([readRuleSets(check), readReleases(check)])
  for (const removals of affected) {
    for (const ruleSet of ruleSets)
      issues.push(...checkVersions(ruleSet, removals), ...checkFields(check, ruleSet, removals))
    for (const release of releases)
      try {
        for await (const issue of checkRelease(check, release, removals)) issues.push(issue)
      } catch (error) {
        recordFailure(check, `Helm release ${release.namespace}/${release.name}`, error)
      }
  }
  return issues
}

async function* checkAutoscalers(
  check: Check,
  { group, kind, subresources }: Removals,
): AsyncGenerator<UpgradeIssue> {
  if (!subresources.includes('scale')) return
  const hpaKind = 'HorizontalPodAutoscaler'
  const { value: hpas, status } = await readModel(check, model =>
    itemsOf(
      model.with(check.overlay).sources.readKind('autoscaling', hpaKind, { namespace: check.namespace }),
    ),
  )
  for (const reason of describeLoadGaps(status))
    check.incomplete.add(`Could not check the autoscalers. ${reason}`)
  for (const hpa of hpas) {
    const resource = { ...parseApiVersion(hpa.apiVersion), resource: 'horizontalpodautoscalers' }
    const ref = toRef(resource, hpa.metadata.namespace ?? '', hpa.metadata.name)
    const target = objectAt(hpa, 'spec', 'scaleTargetRef')
    if (target.kind !== kind || parseApiVersion(stringOf(target.apiVersion)).group !== group) continue
    const reason = `The autoscaler cannot scale ${kind} ${stringOf(target.name)} without the scale subresource.`
    yield {
      code: 'autoscaler-removed-scale',
      object: linkTo({ kind: hpaKind, ref }),
      reason,
      isBreaking: true,
    }
  }
}

function usesParameters({ policy }: RuleSet, { group, kind }: Removals, version: string): boolean {
  return policy?.paramKind?.kind === kind && policy.paramKind.apiVersion === `${group}/${version}`
}

function* checkVersions(ruleSet: RuleSet, removals: Removals): Generator<UpgradeIssue> {
  const { object, subject, rules, isEquivalent, policy } = ruleSet
  const { kind, before, after, versions } = removals
  const names = formatNameList(versions)
  // Equivalent matching also converts requests to versions that are not served.
  const usable = isEquivalent ? 'defined' : 'served'
  if (stopsMatching(rules, removals, before[usable], after[usable])) {
    const reason = `${subject} stops matching ${kind} requests without ${names}. Add a served version to its rules.`
    yield { code: 'rule-removed-api', object, reason, isBreaking: true }
  } else if (stopsMatching(rules, removals, before.served, after.served)) {
    const reason = `${subject} names only unserved versions of ${kind}. It keeps matching until they are removed from the CRD.`
    yield { code: 'rule-unserved-api', object, reason, isBreaking: false }
  }
  if (stopsMatching(policy?.excludedRules ?? [], removals, before[usable], after[usable])) {
    const reason = `${subject} stops excluding ${kind} requests without ${names}. Add a served version to excludeResourceRules.`
    yield { code: 'rule-removed-api', object, reason, isBreaking: true }
  }
  for (const version of versions.filter(name => usesParameters(ruleSet, removals, name))) {
    const reason = `${subject} reads its parameters from ${kind} ${version}, which will not be served. Change its paramKind.`
    yield { code: 'parameter-removed-api', object, reason, isBreaking: true }
  }
}

function* checkFields(check: Check, ruleSet: RuleSet, removals: Removals): Generator<UpgradeIssue> {
  const { object, subject, rules, code } = ruleSet
  for (const [path, changes] of Map.groupBy(
    [...removals.fields, ...removals.retypedFields],
    change => change.path,
  )) {
    const versions = changes.map(({ version }) => version)
    const roots = [
      ...(listMatchedRequests(rules, removals, versions).length > 0 ? ['object', 'oldObject'] : []),
      ...(versions.some(version => usesParameters(ruleSet, removals, version)) ? ['params'] : []),
    ]
    const use = roots.length === 0 ? 'no' : readsField(code, roots, path)
    if (use === 'no') continue
    const isRemoved = changes.some(({ type }) => type === 'fieldRemoved')
    const isBreaking = isRemoved && use === 'yes'
    if (!isBreaking)
      check.incomplete.add(
        `Could not determine whether the change to ${path} breaks ${object.kind} ${object.name}.`,
      )
    const reason = `${subject} ${use === 'yes' ? 'reads' : 'may read'} ${path}, which ${isRemoved ? 'is removed from' : 'changes its type in'} ${removals.kind}.`
    yield { code: isRemoved ? 'rule-removed-field' : 'rule-retyped-field', object, reason, isBreaking }
  }
}

async function* checkRelease(
  check: Check,
  release: HelmRevision,
  { group, kind, versions, fields }: Removals,
): AsyncGenerator<UpgradeIssue> {
  const object = linkToRelease(release)
  const isUsed = (version: string): boolean => release.apis.includes(`${group}/${version} ${kind}`)
  for (const version of versions.filter(isUsed)) {
    const reason = `The manifest uses ${group}/${version} ${kind}, so helm upgrade would fail. Move the release to a served version first.`
    yield { code: 'helm-removed-api', object, reason, isBreaking: true }
  }
  if (!fields.some(({ version }) => isUsed(version))) return
  const { objects, invalidDocumentCount } = await check.readReleaseObjects(
    check.api.context,
    release.storage,
    check.signal,
  )
  if (invalidDocumentCount > 0)
    check.incomplete.add(`Could not read the whole manifest of Helm release ${release.name}.`)
  for (const { version, path } of fields) {
    const names = objects
      .filter(
        item =>
          item.kind === kind &&
          item.apiVersion === `${group}/${version}` &&
          hasField(item, splitSchemaPath(path)),
      )
      .map(({ metadata }) => metadata.name)
    const reason = `The manifest sets the removed field ${path} in ${kind} ${formatNameList(names)}.`
    if (names.length > 0) yield { code: 'helm-removed-field', object, reason, isBreaking: true }
  }
}
