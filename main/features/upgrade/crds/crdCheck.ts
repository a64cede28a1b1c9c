import type { ManifestFile } from '#main/features/writes/text/folders.ts'
import { JobWorker } from '#main/platform/workers/jobWorker.ts'
import { workerUrl } from '#main/platform/workers/spawn.ts'
import type { FieldProblem } from '#shared/apiserver/schema/problem.ts'
import { ignoreErrors } from '#shared/errors/index.ts'
import type {
  AffectedObject,
  CrdFindings,
  CrdReport,
  ReportedChange,
  UpgradeIssue,
} from '#shared/ipc/index.ts'
import { type CrdVersions, crdRef } from '#shared/kinds/index.ts'
import { getMinorOrNewest, type KubeObject, textAt, toRef } from '#shared/kube/index.ts'
import { type Check, linkTo, listForCheck, recordFailure, requireManagedFields } from '../check.ts'
import { findDependents } from './dependents.ts'
import type { Job, RunJob } from './jobs.ts'
import { mergeIssues } from './objectNotes.ts'
import { findOrphans } from './ownerReferences.ts'
import { findReaders } from './readers.ts'
import { getRemovals, type Removals } from './removals.ts'
import { pendingReport, toCrdReport } from './report.ts'

const needsMigration = ({ field }: FieldProblem): boolean => field.startsWith('status.storedVersions')
const migrationAdvice =
  'First apply a CRD that has both versions and stores the new one. Then retire the old version in the APIs view.'

/** Compares new CRDs with the cluster's, and evaluates their objects in a worker, one page at a time. */
export class CrdCheck {
  readonly #check: Check
  readonly #onProgress: (report: CrdReport) => void
  readonly #worker = new JobWorker<Job>({
    url: workerUrl(import.meta.url, 'upgrade-worker'),
    memoryMb: 1024,
    youngGenerationMb: 12,
    timeoutMs: 120_000,
    idleMs: null,
  })
  readonly #run = ((name, ...args) =>
    this.#worker.run(() => [name, args], { signal: this.#check.signal })) as RunJob
  readonly #removals: Removals[] = []
  /** The changed CRDs that have objects. */
  readonly #possibleOwners: Removals[] = []
  readonly #findings = {
    checked: 0,
    total: 0,
    newCrds: [] as string[],
    changes: [] as ReportedChange[],
    objects: [] as AffectedObject[],
    dependents: [] as UpgradeIssue[],
    rejections: [] as CrdFindings['rejections'][number][],
  }

  constructor(check: Check, onProgress: (report: CrdReport) => void) {
    this.#check = check
    this.#onProgress = onProgress
  }

  /** @throws AppError if the files are invalid */
  async run(
    input: { readonly files: readonly ManifestFile[] } | { readonly crds: readonly KubeObject[] },
  ): Promise<CrdReport> {
    try {
      for (const crd of 'crds' in input ? input.crds : await this.#run('parse', input.files))
        await this.#checkCrd(crd).catch(error => recordFailure(this.#check, crd.metadata.name, error))
    } finally {
      this.#worker.close()
    }
    this.#findings.dependents.unshift(
      // First, because the API server may still count a watch that a later check has just closed.
      ...(await findReaders(this.#check, this.#removals)),
      ...(await findDependents(this.#check, this.#removals)),
      ...(await findOrphans(this.#check, this.#possibleOwners)),
    )
    return toCrdReport(this.#findings, [...this.#check.incomplete], !this.#check.isSnapshot)
  }

  async #checkCrd(after: KubeObject): Promise<void> {
    const { api, signal, isPartial, incomplete } = this.#check
    const crd = after.metadata.name
    const before = await api.get(crdRef(crd), signal).catch(ignoreErrors('gone'))
    const minor = getMinorOrNewest(api.session.state.get().serverVersion)
    const problems = await this.#run('validate', before, after, minor)
    for (const problem of problems)
      this.#findings.rejections.push({
        crd,
        message: problem.message,
        advice: needsMigration(problem) ? migrationAdvice : '',
      })
    if (before === null) {
      const hasObjects =
        api.findKind(textAt(after, 'spec', 'group'), textAt(after, 'spec', 'names', 'kind')) !== null
      if (isPartial || (this.#check.isSnapshot && hasObjects))
        incomplete.add(`The snapshot does not include the current CRD ${crd}.`)
      else this.#findings.newCrds.push(crd)
      return
    }
    const changes = await this.#run('classify', before, after)
    for (const change of changes) this.#findings.changes.push(change)
    // A CRD that only conflicts with storedVersions is accepted after a migration, so its effects still matter.
    if (!problems.every(needsMigration)) return
    if (changes.every(({ type }) => type === 'descriptionChanged')) return
    const removals = getRemovals(before, after, changes)
    this.#removals.push(removals)
    await this.#run('prepare', before, after, minor)
    const { checked } = this.#findings
    await this.#checkObjects(before, removals)
    if (this.#findings.checked > checked) this.#possibleOwners.push(removals)
  }

  async #checkObjects(crd: KubeObject, removals: Removals): Promise<void> {
    const check = this.#check
    const findings = this.#findings
    const { group, resource, kind } = removals
    const [version, ...otherVersions] = chooseVersions(check, crd, removals.before)
    if (version === undefined) {
      check.incomplete.add(`Could not list ${crd.metadata.name}, because the CRD serves no version.`)
      return
    }
    const options = {
      namespace: textAt(crd, 'spec', 'scope') === 'Namespaced' ? check.namespace : '',
      keepVersion: check.isSnapshot,
    }
    const otherLists = otherVersions.map(other =>
      listForCheck(check, { group, resource, version: other }, options),
    )
    const issues: UpgradeIssue[] = []
    for await (const { items, remaining } of listForCheck(check, { group, resource, version }, options)) {
      const converted = await Promise.all(
        otherLists.map(async list => (await list.next()).value?.items ?? []),
      )
      if (removals.versions.length + removals.subresources.length > 0) requireManagedFields(check, items)
      const predictions = await this.#run('predict', items, converted.flat(), removals)
      for (const [index, { effects, unknownReason, notes }] of predictions.entries()) {
        const { namespace = '', name = '' } = items[index]?.metadata ?? {}
        const object = linkTo({ kind, ref: toRef({ group, resource, version }, namespace, name) })
        if (effects.length > 0) findings.objects.push({ object, effects })
        if (unknownReason !== '') check.incomplete.add(`${crd.metadata.name}: ${unknownReason}`)
        for (const note of notes) issues.push({ ...note, object })
      }
      findings.checked += items.length
      findings.total = findings.checked + (remaining ?? 0)
      this.#onProgress({ ...pendingReport, checked: findings.checked, total: findings.total })
    }
    findings.dependents.push(...mergeIssues(issues))
  }
}

/** The storage version comes first. The others matter only with a conversion webhook or older stored versions. */
function chooseVersions(
  { isSnapshot }: Check,
  crd: KubeObject,
  { served, storage, stored }: CrdVersions,
): readonly string[] {
  const versions = served.toSorted((a, b) => Number(b === storage) - Number(a === storage))
  const canDiffer = textAt(crd, 'spec', 'conversion', 'strategy') === 'Webhook' || stored.length > 1
  return canDiffer && !isSnapshot ? versions : versions.slice(0, 1)
}
