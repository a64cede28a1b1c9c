/** Expectations for the problem list, checked after the API server confirms which requests fail. */
import type { ClusterProblem } from '#shared/ipc/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import type { Fault } from '../../support/platform/faults.ts'
import { deployment } from '../../support/platform/objects.ts'

/** A workload that fails in every run, so that blocking problems always have something to outrank. */
export const unrelatedFailingWorkload: KubeObject = deployment('default/bystander', {
  image: 'registry.invalid/bystander:1',
})

export interface ObjectName {
  readonly kind: string
  readonly namespace?: string | undefined
  readonly name: string
}

export function idOf(object: KubeObject | ObjectName): string {
  const { namespace = '', name } = 'metadata' in object ? object.metadata : object
  return `${object.kind} ${namespace}/${name}`
}

const mentions = ({ responsibleObject, chain }: ClusterProblem, object: KubeObject): boolean =>
  [responsibleObject, ...chain].map(idOf).includes(idOf(object))

export const formatProblem = ({ blocksRequests, title, detail, chain, affected }: ClusterProblem): string =>
  `${blocksRequests ? '[blocks] ' : ''}${title} | ${detail.slice(0, 200)} | ${chain.map(idOf).join(' → ')} | affects ${affected.map(idOf)}`

function* findDiagnosisErrors(
  problems: readonly ClusterProblem[],
  { broken, blocks, isIntended, affectedObject }: Fault,
): Generator<string> {
  const [problem, ...duplicates] = problems.filter(candidate => mentions(candidate, broken))
  const id = idOf(broken)
  if (problem === undefined) {
    yield `No problem names ${id}.`
    return
  }
  if (duplicates.length > 0) yield `Several problems name ${id}.`
  const isBlocking = blocks !== undefined && !isIntended
  if (problem.blocksRequests !== isBlocking) yield `blocksRequests must be ${isBlocking} for ${id}.`
  const higherRanked = problems.slice(0, problems.indexOf(problem))
  if (isBlocking && higherRanked.some(({ blocksRequests, code }) => !blocksRequests && code !== 'quota'))
    yield `${id} ranks below a problem that blocks nothing.`
  if (affectedObject && !problem.affected.map(idOf).includes(idOf(affectedObject)))
    yield `${id} does not explain ${idOf(affectedObject)}.`
}

/** Requires one problem for each fault and for the bystander, and no others. */
export function assertDiagnosis(problems: readonly ClusterProblem[], activeFaults: readonly Fault[]): void {
  const expectedFaults = [
    ...activeFaults,
    { name: 'bystander', components: [], broken: unrelatedFailingWorkload, steps: [] },
  ]
  const errors = [
    ...expectedFaults.flatMap(fault => [...findDiagnosisErrors(problems, fault)]),
    ...problems
      .filter(candidate => !expectedFaults.some(({ broken }) => mentions(candidate, broken)))
      .map(({ title }) => `Unexpected problem: ${title}.`),
  ]
  if (errors.length > 0) throw new Error([errors.join(' '), ...problems.map(formatProblem)].join('\n  '))
}
