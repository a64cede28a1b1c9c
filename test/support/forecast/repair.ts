/** Makes generated changes, reads `gatehouse problems`, applies its fixes, and asks the control plane again. */
import { join } from 'node:path'
import { parse } from 'yaml'
import type { KubeObject } from '#shared/kube/index.ts'
import { pathOf, rejectionOf } from '../platform/api.ts'
import { object } from '../platform/objects.ts'
import { type Case, type Harm, isSameObject, type Reference } from './case.ts'
import { belongsTo, selectOwnObjects } from './copy.ts'
import { readJsonOutput } from './forecaster.ts'
import { startTenants, type TenantCluster } from './install.ts'
import { observe, observeChange } from './oracle.ts'
import { readObjects, writeCase, writeChange, writeSnapshot } from './recording.ts'
import { type BatchOptions, createCopies, drawCase } from './runner.ts'
import { classify } from './score.ts'
import type { Tenant } from './tenant.ts'

/** The scored fields of `gatehouse problems -o json`. */
export interface Problem {
  readonly code: string
  readonly title: string
  readonly chain: readonly Reference[]
  readonly affects: readonly Reference[]
  readonly fixes?: readonly Fix[]
}

interface Fix {
  readonly title: string
  readonly outcome: 'resolves' | 'unknown'
  readonly weakens: boolean
  readonly needsInput: boolean
  readonly patches: readonly { readonly object: Reference; readonly patch: object }[]
  readonly manifest?: string
  readonly deletes?: Reference
}

interface Attempt {
  readonly fix: Fix
  readonly rejection: string | undefined
  /** What is broken after the fix. Null if the cluster did not settle. */
  readonly harms: readonly Harm[] | null
}

export interface Repair extends Case {
  /** The problems and risks that appeared with the change. */
  readonly problems: readonly Problem[]
  readonly attempts: Attempt[]
}

export interface RepairOptions extends Omit<BatchOptions, 'forecaster'> {
  /** Applies the last fix instead of the first, to test the alternatives. */
  readonly prefersLast?: boolean | undefined
}

/** A StatefulSet needs a second step after its rollback: the deletion of the stuck Pod. */
const maxAttempts = 2

export async function readProblems(flags: readonly string[]): Promise<readonly Problem[]> {
  const output = await readJsonOutput<Record<'problems' | 'risks', Problem[]>>(['problems', ...flags])
  return [...output.problems, ...output.risks]
}

function selectProblems(problems: readonly Problem[], tenant: Tenant): readonly Problem[] {
  // A copy whose webhook must admit its own Pods has this risk from the start.
  return problems
    .filter(({ code }) => !(tenant.isSelfDependent && code === 'webhookRecovery'))
    .filter(({ chain, affects }) => [...chain, ...affects].some(item => belongsTo(tenant, item)))
}

function toObject({ apiVersion, kind, namespace, name }: Reference): KubeObject {
  return object(apiVersion, kind, namespace ? `${namespace}/${name}` : name)
}

async function applyFix({ api }: Tenant, { patches, manifest, deletes }: Fix): Promise<void> {
  for (const item of patches) await api.send('PATCH', pathOf(toObject(item.object)), item.patch)
  if (manifest) await api.create(parse(manifest))
  if (deletes) await api.send('DELETE', pathOf(toObject(deletes)))
}

async function attempt(
  tenant: Tenant,
  repair: Repair,
  problems: readonly Problem[],
  prefersLast = false,
): Promise<void> {
  // Copies that fail for the same reason share a problem.
  const isOwn = ({ patches, deletes, manifest = '' }: Fix): boolean =>
    belongsTo(tenant, patches[0]?.object ?? deletes ?? parse(manifest).metadata)
  const fix = selectProblems(problems, tenant)
    .flatMap(({ fixes = [] }) => fixes)
    .filter(item => !item.needsInput && isOwn(item))
    .at(prefersLast ? -1 : 0)
  if (fix === undefined) return
  let rejection: string | undefined
  const harms = await observe(tenant, repair.change, async () => {
    rejection = await rejectionOf(applyFix(tenant, fix))
  })
  repair.attempts.push({ fix, rejection, harms })
}

async function record(
  platform: TenantCluster,
  root: string,
  cases: ReadonlyMap<Tenant, Case>,
): Promise<void> {
  const objects = await readObjects(platform)
  for (const [tenant, observed] of cases) {
    const folder = join(root, observed.id)
    await writeChange(folder, observed.change)
    await writeCase(folder, observed)
    await writeSnapshot(folder, selectOwnObjects(objects, platform.tenants, tenant))
  }
}

/** Returns only the harmful cases. */
export async function runRepairs({
  seed,
  batchSize,
  start = 0,
  recordFolder,
  prefersLast,
}: RepairOptions): Promise<readonly Repair[]> {
  const platform = await startTenants(createCopies(start, batchSize))
  try {
    const drawn = await Promise.all(
      platform.tenants.map(
        async (tenant, slot) => [tenant, await drawCase(seed, start + slot, tenant)] as const,
      ),
    )
    const observed = await Promise.all(
      drawn.map(
        async ([tenant, item]) =>
          [tenant, { ...item, harms: await observeChange(tenant, item.change) }] as const,
      ),
    )
    const harmful = new Map(observed.filter(([, item]) => classify(item) === 'harmful'))
    if (recordFolder) await record(platform, recordFolder, harmful)
    const flags = ['--kubeconfig', platform.cluster.kubeconfig]
    const first = await readProblems(flags)
    const repairs = [...harmful].map(([tenant, item]): [Tenant, Repair] => [
      tenant,
      { ...item, problems: selectProblems(first, tenant), attempts: [] },
    ])
    for (let round = 0; round < maxAttempts; round++) {
      const open = repairs.filter(([, repair]) => repair.attempts.length === round && !isRestored(repair))
      if (open.length === 0) break
      const problems = round === 0 ? first : await readProblems(flags)
      await Promise.all(open.map(([tenant, repair]) => attempt(tenant, repair, problems, prefersLast)))
    }
    return repairs.map(([, repair]) => repair)
  } finally {
    await platform.stop()
  }
}

export function isInChain({ change, problems }: Repair): boolean {
  return problems.some(({ chain }) => chain.some(item => isSameObject(item, change.target)))
}

export function isRestored({ attempts }: Repair): boolean {
  return attempts.at(-1)?.harms?.length === 0
}

/** The harm to objects that the change itself had not harmed. */
export function listNewHarms({ harms, attempts }: Repair): readonly Harm[] {
  return attempts
    .flatMap(item => item.harms ?? [])
    .filter(harm => !harms?.some(old => isSameObject(old.object, harm.object)))
}
