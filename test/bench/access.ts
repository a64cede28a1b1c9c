import { computeAccessEffects } from '#main/features/access/changes.ts'
import { findEscalationPaths } from '#shared/rbac/escalation.ts'
import { AccessModel } from '#shared/rbac/model.ts'
import { createMinimalRbac } from '#shared/rbac/permissions.ts'
import { accessRequest, userSubject } from '#shared/rbac/subjects.ts'
import { escalationCluster, roleEdit } from './accessObjects.ts'
import { percentile, report } from './figures.ts'

/** The worst case: every binding has its own role, and a quarter of them allow the request. */
export async function benchAccess(): Promise<void> {
  for (const count of [1000, 10_000]) {
    const objects = Array.from({ length: count }, (_, index) =>
      createMinimalRbac(
        userSubject(`user-${index}`),
        accessRequest('get', index % 4 === 0 ? 'secrets' : 'pods', `team-${index % 200}`),
      ),
    ).flat()
    const start = performance.now()
    const model = new AccessModel(objects)
    report(`access.model.${count}`, performance.now() - start, 'ms')
    const times = Array.from({ length: 20 }, () => {
      const startedAt = performance.now()
      const subjectCount = model.whoCan(accessRequest('get', 'secrets'), true).length
      if (subjectCount !== count / 4 + 1) throw new Error(`Found ${subjectCount} subjects.`)
      return performance.now() - startedAt
    })
    report(`access.whoCan.${count}`, percentile(times, 0.5), 'ms', '50')
    benchImpact(count)
    benchEscalation(count)
  }
}

/** The median of five runs, in milliseconds. */
function measureMedian(run: () => void): number {
  const times = Array.from({ length: 5 }, () => {
    const startedAt = performance.now()
    run()
    return performance.now() - startedAt
  })
  return percentile(times, 0.5)
}

function benchImpact(count: number): void {
  const { stored, change, self } = roleEdit(count)
  const time = measureMedian(() => {
    const subjectCount = computeAccessEffects(stored, [change], self).effects.at(-1)?.count
    if (subjectCount !== count + 1) throw new Error(`${subjectCount} subjects gained permissions.`)
  })
  report(`access.impact.${count}`, time, 'ms')
}

function benchEscalation(count: number): void {
  const { objects, usages } = escalationCluster(count)
  const model = new AccessModel(objects)
  const time = measureMedian(() => {
    const pathCount = findEscalationPaths(model, usages).length
    if (pathCount !== (count / 5) * 3 + 1) throw new Error(`Found ${pathCount} paths.`)
  })
  report(`access.escalation.${count}`, time, 'ms')
}
