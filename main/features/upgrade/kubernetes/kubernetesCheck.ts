import { apiRemovals, removalTableMinor } from '#shared/apiserver/lifecycle/removals.ts'
import { appError } from '#shared/errors/index.ts'
import type { KubernetesReport, UpgradeIssue, UpgradeVerdict } from '#shared/ipc/index.ts'
import { newestMinor, parseMinorVersion, textAt } from '#shared/kube/index.ts'
import { pluralize } from '#shared/text/index.ts'
import { readRuleSets } from '../admissionRules.ts'
import { type Check, linkTo, listKind } from '../check.ts'
import { checkDrains } from './drains.ts'
import { checkObjects, checkReleases, checkRules } from './removedApis.ts'
import { checkRequests } from './requests.ts'

/** Source: kubeadm, `phases/upgrade/policy.go`. */
const maxKubeletSkew = 3

/** @throws AppError if the target is malformed or older than the cluster */
export async function checkKubernetesUpgrade(check: Check, target: string): Promise<KubernetesReport> {
  const from = parseMinorVersion(check.api.session.state.get().serverVersion)
  const to = parseTarget(target, from)
  if (from === null) check.incomplete.add('The Kubernetes version of the cluster is unknown.')
  if (to > removalTableMinor)
    check.incomplete.add(
      `Kubernetes 1.${to} is newer than the removal table (1.${removalTableMinor}). Only removals that were already scheduled are checked.`,
    )
  const removals = apiRemovals.filter(
    api => api.removedIn <= to && (api.removedIn > (from ?? 0) || check.api.find(api) !== null),
  )
  const ruleSets = await readRuleSets(check)
  const issues: UpgradeIssue[] = []
  for (const source of [
    checkReleases(check, from ?? 0, to),
    checkRules(ruleSets, removals, to),
    checkRequests(check, removals),
    checkSkew(check, from, to),
    checkDrains(check, ruleSets),
    checkObjects(check, removals),
  ])
    for await (const issue of source) issues.push(issue)
  const incomplete = [...check.incomplete]
  const [tone, headline] = summarize(issues, incomplete.length === 0, `Kubernetes 1.${to}`)
  return { isDone: true, tone, headline, from, to, issues, incomplete }
}

function parseTarget(target: string, from: number | null): number {
  const to = /^v?1\.\d{1,3}(\.\d+([-+].+)?)?$/.test(target) ? parseMinorVersion(target) : null
  if (to === null)
    throw appError(
      'badConfig',
      `"${target}" is not a Kubernetes version. Use a version such as 1.${newestMinor + 1}.`,
    )
  if (from !== null && to < from)
    throw appError('badConfig', `The cluster already runs Kubernetes 1.${from}. Choose a newer version.`)
  return to
}

async function* checkSkew(check: Check, from: number | null, to: number): AsyncGenerator<UpgradeIssue> {
  if (from !== null && to > from + 1) {
    const reason = `The control plane upgrades one minor version at a time. Upgrade to 1.${from + 1} first.`
    yield {
      code: 'skips-minor-version',
      object: { kind: 'Cluster', namespace: '', name: '', ref: null },
      reason,
      isBreaking: false,
    }
  }
  for (const node of await listKind(check, '', 'Node')) {
    const version = textAt(node.object, 'status', 'nodeInfo', 'kubeletVersion')
    const minor = parseMinorVersion(version)
    if (minor === null) check.incomplete.add(`The kubelet version of Node ${node.ref.name} is unknown.`)
    else if (to - minor > maxKubeletSkew) {
      const reason = `The kubelet is ${version}, but Kubernetes 1.${to} requires 1.${to - maxKubeletSkew} or newer. Upgrade the node first.`
      yield { code: 'kubelet-skew', object: linkTo(node), reason, isBreaking: true }
    }
  }
}

function summarize(
  issues: readonly UpgradeIssue[],
  isComplete: boolean,
  target: string,
): [UpgradeVerdict['tone'], string] {
  const blockerCount = issues.filter(({ isBreaking }) => isBreaking).length
  if (blockerCount > 0) return ['bad', `${pluralize(blockerCount, 'blocker')} for ${target}`]
  if (!isComplete) return ['unknown', `Unknown: the check for ${target} is incomplete`]
  if (issues.length > 0)
    return ['warning', `No blockers and ${pluralize(issues.length, 'warning')} for ${target}`]
  return ['good', `No blockers found for ${target}`]
}
