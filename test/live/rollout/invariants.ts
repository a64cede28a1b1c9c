/** The invariants of Enforce, Add exception and readiness, checked with dry runs before and after each change. */
import { expect } from 'vitest'
import { isAppError } from '#shared/errors/index.ts'
import type { RolloutRequest } from '#shared/ipc/index.ts'
import { podSecurityKind } from '#shared/policy/audit/types.ts'
import { reportFigure } from '../figures.ts'
import { SeededRandom } from '../patchRandom.ts'
import type { RolloutDriver } from './driver.ts'
import { type GeneratedPolicy, type Generator, hostFlaws } from './generators.ts'
import { type Flaw, flaws, manifest, namespaceWith, pod, podSpec, statefulSet } from './manifests.ts'
import { exempt } from './scenario.ts'

interface Case extends GeneratedPolicy {
  readonly name: string
  readonly random: SeededRandom
  /** The flaws in the template of each namespace's StatefulSet. Its running Pod has none. */
  readonly templates: ReadonlyMap<string, readonly Flaw[]>
}

/** `next`, `delete` and `label` are the next Pod, deleting the running one, and a forbidden label on a Namespace. */
interface Probe {
  readonly namespace: string
  readonly request: Flaw | 'next' | 'delete' | 'label'
  /** Whether the request is for a Pod of the StatefulSet. */
  readonly isOwned: boolean
  readonly isDenied: boolean
}

type Outcome = Probe & { readonly wasDenied: boolean }
type Counts = Record<'dryRuns' | 'changes' | 'blocked' | 'ready' | 'enforced' | 'lifted', number>

/** Makes a change, and returns the check of its outcomes. */
type Step = (
  driver: RolloutDriver,
  item: Case,
  counts: Counts,
) => Promise<(outcomes: readonly Outcome[]) => void | Promise<void>>

/** How a review names each thing that an exception lifts. */
const liftedPatterns: Readonly<Record<Exclude<Probe['request'], 'next' | 'delete'>, RegExp>> = {
  hostIPC: /hostIPC|host namespaces/,
  hostPID: /hostPID|host namespaces/,
  setuid: / default capabilities/,
  root: /running as root/,
  probeHost: /probes/,
  sysctl: /tcp_keepalive_time/,
  label: /No label/,
}

function createCase(generate: Generator, prefix: string, seed: number): Case {
  const random = new SeededRandom(seed * 7919)
  const name = `${prefix}-${seed}`
  const templates = new Map<string, readonly Flaw[]>([
    [`${name}-a`, [random.pick(hostFlaws)]],
    [`${name}-b`, []],
    [`${name}-c`, flaws.filter(() => random.isOneIn(4))],
  ])
  return { ...generate(random, name, [...templates.keys()]), name, random, templates }
}

async function probe(driver: RolloutDriver, { name, templates }: Case): Promise<readonly Probe[]> {
  const ownerReferences = [
    { apiVersion: 'apps/v1', kind: 'StatefulSet', name: 'db', uid: '1', controller: true },
  ]
  const owned = { labels: { app: 'db' }, ownerReferences }
  const labels = { flawed: 'true' }
  const priorityClass = manifest('scheduling.k8s.io/v1', 'PriorityClass', name, { value: 1 }, { labels })
  const probes: Probe[] = [
    { namespace: '', request: 'label', isOwned: false, isDenied: await driver.isDenied(priorityClass) },
  ]
  for (const [namespace, template] of templates) {
    const send = async (
      request: Probe['request'],
      isOwned: boolean,
      ...call: Parameters<RolloutDriver['isDenied']>
    ): Promise<Probe> => ({
      namespace,
      request,
      isOwned,
      isDenied: await driver.isDenied(...call),
    })
    const results = await Promise.all([
      send('next', true, pod(`${namespace}/db-1`, podSpec(...template), owned)),
      send('delete', true, pod(`${namespace}/db-0`, {}), 'DELETE'),
      send('label', false, namespaceWith(namespace, labels), 'PATCH'),
      ...flaws.map(flaw => send(flaw, true, pod(`${namespace}/db-1`, podSpec(flaw), owned))),
      ...flaws.map(flaw => send(flaw, false, pod(`${namespace}/other`, podSpec(flaw)))),
    ])
    probes.push(...results)
  }
  return probes
}

/** Returns the review's warnings, or null if there is nothing to change or Pod Security would be lowered. */
async function tryChange(
  driver: RolloutDriver,
  { policy }: Case,
  change: RolloutRequest['change'],
  counts: Counts,
): Promise<string | null> {
  try {
    const warnings = await driver.change(policy, change)
    counts.changes++
    return warnings
  } catch (error) {
    if (!isAppError(error)) throw error
    expect(error.message, policy.name).toMatch(
      policy.kind === podSecurityKind ? /already has|Cannot enforce|needs no exception/ : /already has/,
    )
    return null
  }
}

const isLifted = ({ wasDenied, isDenied }: Outcome): boolean => wasDenied && !isDenied

/** The requests in a namespace that the policy forbids and the server allows. */
function findUnenforced(
  { matchesNamespace }: Case,
  outcomes: readonly Outcome[],
  namespace: string,
): readonly Outcome[] {
  const forbidden: readonly string[] = [...hostFlaws, ...(matchesNamespace ? ['label'] : [])]
  return outcomes.filter(
    item => item.namespace === namespace && forbidden.includes(item.request) && !item.isDenied,
  )
}

const enforceSelected: Step = async (driver, item, counts) => {
  const rows = await driver.readiness(item.policy)
  const namespaces = [...item.templates.keys()].filter((_, index) => index === 0 || !item.random.isOneIn(3))
  await tryChange(driver, item, { type: 'denyIn', namespaces }, counts)
  return async outcomes => {
    expect.soft(outcomes.filter(isLifted), `${item.name} allows more`).toEqual([])
    const elsewhere = outcomes.filter(({ namespace }) => !namespaces.includes(namespace))
    expect
      .soft(
        elsewhere.filter(({ wasDenied, isDenied }) => wasDenied !== isDenied),
        `${item.name} changes other namespaces`,
      )
      .toEqual([])
    const rowsAfter = await driver.readiness(item.policy)
    for (const name of item.templates.keys()) {
      const row = rows.get(name)
      const isRequested = namespaces.includes(name) && !row?.blocker
      if (row?.blocker) counts.blocked++
      if (isRequested) expect.soft(rowsAfter.get(name)?.state, name).toBe('enforced')
      if (rowsAfter.get(name)?.state !== 'enforced') continue
      counts.enforced++
      expect.soft(findUnenforced(item, outcomes, name), `${name} is shown as enforced`).toEqual([])
      if (!isRequested || row === undefined || row.isPartial || row.state === 'enforced') continue
      if (row.violations === 0) counts.ready++
      const denied = outcomes.filter(
        ({ namespace, request, isDenied }) =>
          namespace === name && isDenied && ['next', 'delete'].includes(request),
      )
      expect
        .soft(row.violations === 0, `${name} is ready, given ${JSON.stringify(denied)}`)
        .toBe(denied.length === 0)
    }
  }
}

const addException: Step = async (driver, item, counts) => {
  const namespace = `${item.name}-a`
  const [flaw = 'hostIPC'] = item.templates.get(namespace) ?? []
  const scope = item.policy.kind === podSecurityKind || item.random.isOneIn(3) ? 'namespace' : 'workload'
  const review = await tryChange(
    driver,
    item,
    exempt('StatefulSet', `${namespace}/db`, scope, item.getRule?.(flaw)),
    counts,
  )
  return outcomes => {
    expect
      .soft(
        outcomes.filter(({ wasDenied, isDenied }) => isDenied && !wasDenied),
        `${item.name} denies more`,
      )
      .toEqual([])
    expect
      .soft(outcomes)
      .toContainEqual(expect.objectContaining({ namespace, request: 'next', isDenied: false }))
    const isExpected = ({ request, isOwned, ...outcome }: Outcome): boolean =>
      outcome.namespace === namespace &&
      (isOwned || scope === 'namespace') &&
      (request === 'next' ||
        request === 'delete' ||
        request === flaw ||
        (!item.isExact && liftedPatterns[request].test(review ?? '')))
    counts.lifted += outcomes.filter(isLifted).length
    expect
      .soft(
        outcomes.filter(outcome => isLifted(outcome) && !isExpected(outcome)),
        `${item.name}: ${review}`,
      )
      .toEqual([])
  }
}

const enforceEverywhere: Step = async (driver, item, counts) => {
  const isLevel = item.policy.kind === podSecurityKind
  // Other cases use the same Pod Security levels.
  await tryChange(
    driver,
    item,
    isLevel
      ? { type: 'denyIn', namespaces: [...item.templates.keys()] }
      : { type: 'setAction', action: 'Deny' },
    counts,
  )
  return outcomes => {
    expect.soft(outcomes.filter(isLifted), `${item.name} allows more`).toEqual([])
    expect
      .soft(['b', 'c'].flatMap(suffix => findUnenforced(item, outcomes, `${item.name}-${suffix}`)))
      .toEqual([])
    if (!isLevel)
      expect
        .soft(outcomes)
        .toContainEqual(
          expect.objectContaining({ namespace: `${item.name}-a`, request: 'next', isDenied: false }),
        )
  }
}

async function install(driver: RolloutDriver, cases: readonly Case[]): Promise<void> {
  const namespaces = cases.flatMap(item =>
    [...item.templates].map(([name, template]) => ({
      name,
      template,
      labels: { case: item.name, ...item.createLabels() },
    })),
  )
  await driver.install(
    namespaces.flatMap(({ name, labels }) => [namespaceWith(name, labels), statefulSet(name, podSpec())]),
  )
  for (const { name } of namespaces) await driver.waitForPod(name, 'db-0')
  await driver.install(namespaces.map(({ name, template }) => statefulSet(name, podSpec(...template))))
  await driver.install(cases.flatMap(({ objects }) => objects))
  await driver.settle()
}

/** All cases take each step together, so that they share the waits for the server. */
export async function checkInvariants(
  driver: RolloutDriver,
  generators: Readonly<Record<string, Generator>>,
  seedCount: number,
): Promise<void> {
  const cases = Object.entries(generators).flatMap(([prefix, generate]) =>
    Array.from({ length: seedCount }, (_, index) => createCase(generate, prefix, index + 1)),
  )
  const counts: Counts = { dryRuns: 0, changes: 0, blocked: 0, ready: 0, enforced: 0, lifted: 0 }
  await install(driver, cases)
  const previous = new Map<Case, readonly Probe[]>()
  for (const item of cases) previous.set(item, await probe(driver, item))
  for (const step of [enforceSelected, addException, enforceEverywhere]) {
    const checks = new Map<Case, Awaited<ReturnType<Step>>>()
    for (const item of cases) checks.set(item, await step(driver, item, counts))
    await driver.settle()
    for (const [item, check] of checks) {
      const probes = await probe(driver, item)
      await check(
        probes.map((result, index) => ({
          ...result,
          wasDenied: previous.get(item)?.[index]?.isDenied === true,
        })),
      )
      previous.set(item, probes)
      counts.dryRuns += probes.length
    }
  }
  expect(Math.min(counts.ready, counts.enforced, counts.lifted)).toBeGreaterThan(0)
  reportFigure(
    `rollout.${Object.keys(generators).join('+')}`,
    cases.length,
    `policies ${JSON.stringify(counts)}`,
    'keep the invariants',
  )
}
