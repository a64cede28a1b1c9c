import { idOfObject, toLink } from '#main/cluster/diagnosis/index.ts'
import { type ClusterModel, secretKind } from '#main/cluster/model/index.ts'
import { nameSelector } from '#main/cluster/watch/index.ts'
import type { Advice, AdviceSubject } from '#shared/ipc/index.ts'
import { type LinkedObject, mainOwner } from '#shared/kinds/index.ts'
import { isEqual, itemsOf, type KubeObject } from '#shared/kube/index.ts'
import { proposeAdmissionFixes, proposeExclusions } from './admission.ts'
import { proposeCreations } from './creations.ts'
import { proposeHigherLimits } from './limits.ts'
import { proposeNodeFixes } from './nodes.ts'
import { proposePolicyReferences } from './policyReferences.ts'
import { proposePortFixes } from './ports.ts'
import { findPrecedingChange } from './precedingChange.ts'
import { type FixContext, labelOf, listContainers, type Proposal, proposeEdit } from './proposal.ts'
import { proposeReferenceFixes } from './references.ts'
import { describeRegression, findRegressions, proposeRollback } from './rollback.ts'
import { proposeSelectorFixes } from './selectors.ts'
import { proposePodDeletion, proposeUnblocking } from './unblocking.ts'

interface Examination extends Omit<Advice, 'fixes'> {
  /** The most direct first. */
  readonly proposals: readonly Proposal[]
  readonly objects: readonly KubeObject[]
}

const minuteMs = 60_000
const maxObjects = 12
const maxProposals = 8
/** The causes that an edit of the responsible object can repair, if no better fix is known. */
const editableCodes = new Set([
  'image',
  'scheduling',
  'selector',
  'targetPort',
  'servicePort',
  'networkPolicy',
  'churn',
])

export function examineProblem(model: ClusterModel, problem: AdviceSubject, now: number): Examination {
  const links = new Map(
    [problem.responsibleObject, ...problem.chain, ...problem.affected].map(item => [idOfObject(item), item]),
  )
  const found = [...links.values()].slice(0, maxObjects).flatMap(link => {
    const object = readObject(model, link)
    return object === undefined ? [] : { link, object }
  })
  const objects = found.map(({ object }) => object)
  const responsible = readObject(model, problem.responsibleObject)
  const workloads = objects.filter(object => listContainers(object).length > 0 && !hasFixedSpec(object))
  const context: FixContext = { model, problem, now, objects, responsible, workloads }
  // If the failing Pod has an old template, the newest revision is the correction.
  const regressions = findRegressions(context).filter(
    ({ workload }) => proposePodDeletion(context, workload).length === 0,
  )
  const proposals = [
    ...proposeReferenceFixes(context),
    ...proposePolicyReferences(context),
    ...proposePortFixes(context),
    ...regressions.flatMap(regression => proposeRollback(regression, context)),
    ...proposeSelectorFixes(context),
    ...proposeCreations(context),
    ...proposeHigherLimits(context),
    ...proposeNodeFixes(context),
    ...proposeUnblocking(context),
    ...proposeAdmissionFixes(context),
    ...proposeExclusions(context),
  ].filter(({ change, needsInput }) => needsInput || !isEqual(change.before, change.after))
  if (responsible && editableCodes.has(problem.code) && !hasFixedSpec(responsible))
    proposals.push(proposeEdit(responsible, 'Edit', `Edit ${labelOf(responsible)}`))
  const unique = proposals.filter(
    (item, index) => proposals.findIndex(other => isEqual(other.change, item.change)) === index,
  )
  const latest = findPrecedingChange(found, regressions, problem.since)
  // A wrong reference fails at once. Otherwise its target was deleted, which leaves no record.
  const isAfterDeletion =
    problem.responsibleObject.ref === null && problem.since - (latest?.time ?? 0) > minuteMs
  const change = isAfterDeletion ? null : latest
  // Of two objects that do not match, the one that changed last is more likely to be wrong.
  const changed = found.find(({ link }) => link === change?.object)?.object
  const rankOf = (proposal: Proposal): number => Number(proposal.change.before !== changed)
  return {
    proposals: unique
      .slice(0, maxProposals)
      .sort((a, b) => rankOf(a) - rankOf(b))
      .map(withOwnerCaveat),
    objects,
    change,
    differences: regressions.filter(({ isSuspect }) => isSuspect).map(describeRegression),
  }
}

function hasFixedSpec({ kind }: KubeObject): boolean {
  return kind === 'Pod' || kind === 'Job' || kind === 'ReplicaSet'
}

function readObject(model: ClusterModel, object: LinkedObject): KubeObject | undefined {
  if (object.ref === null) return undefined
  const link = toLink(model, object)
  if (link.kind !== secretKind) return model.readObject(link)
  const query = {
    namespace: link.namespace,
    fieldSelector: nameSelector(link.name),
    format: 'metadata',
  } as const
  const [secret] = itemsOf(model.sources.readKind('', 'Secret', query))
  return secret && { apiVersion: 'v1', kind: 'Secret', metadata: secret.metadata }
}

function withOwnerCaveat(proposal: Proposal): Proposal {
  const { before, after } = proposal.change
  if (before === null || after === null || before.metadata.deletionTimestamp) return proposal
  const owner = mainOwner(before)
  if (!owner?.isController) return proposal
  const caveat = `${owner.kind.kind} ${owner.name} controls this object, and may revert the change.`
  return { ...proposal, caveat: `${proposal.caveat ?? ''} ${caveat}`.trim() }
}
