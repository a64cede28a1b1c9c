import { expect, it, vi } from 'vitest'
import type { ApiRequest, ClusterSession } from '#main/cluster/session/index.ts'
import type { Clock } from '#shared/async/index.ts'
import { AppError, type AppErrorKind } from '#shared/errors/index.ts'
import type { AuthorizationQuery, Subject } from '#shared/rbac/request.ts'
import { ReviewCache, reviewTtlMs } from './reviewCache.ts'

const currentUser: Subject = { username: 'alice', groups: ['g'] }
const otherUser: Subject = { username: 'bob', groups: [] }
const attributes = {
  group: '',
  subresource: '',
  namespace: 'a',
  name: '',
  fieldSelector: '',
  labelSelector: '',
}
const query = (subject: Subject, resource = 'pods'): AuthorizationQuery => ({
  kind: 'resource',
  subject,
  verb: 'create',
  resource: { ...attributes, resource },
})

function createHarness() {
  const sent: ApiRequest[] = []
  const timers: (() => void)[] = []
  let elapsed = 1000
  const clock: Clock = {
    now: () => 0,
    elapsed: () => elapsed,
    after: (_milliseconds, run) => {
      timers.push(run)
      return { cancel: () => void timers.splice(timers.indexOf(run), 1) }
    },
  }
  const state: { allowed: boolean; failure: AppErrorKind | null } = { allowed: true, failure: null }
  const request = async (review: ApiRequest) => {
    sent.push(review)
    if (state.failure !== null) throw new AppError({ kind: state.failure, message: 'review failed' })
    return { json: async () => ({ status: { allowed: state.allowed } }) }
  }
  const onChange = vi.fn()
  const session = { request } as unknown as ClusterSession
  const reviews = new ReviewCache(session, { isEnabled: true, onChange, clock })
  return {
    ...{ reviews, sent, state, onChange, timers },
    decision: () => reviews.results()[0]?.result?.decision ?? null,
    settle: async () => {
      await vi.dynamicImportSettled()
      await new Promise(resolve => setImmediate(resolve))
    },
    advanceMinute: () => {
      elapsed += reviewTtlMs
      for (const run of timers.splice(0)) run()
    },
  }
}

it('notices a revoked permission within a minute', async () => {
  const { reviews, state, settle, advanceMinute, decision, sent, onChange } = createHarness()
  reviews.request([query(currentUser)], currentUser)
  await settle()
  expect(decision()).toBe('allow')
  state.allowed = false
  onChange.mockClear()
  advanceMinute()
  expect(reviews.isPending(query(currentUser))).toBe(false)
  await settle()
  expect(decision()).toBe('noOpinion')
  expect(onChange).toHaveBeenCalledTimes(1)
  expect(sent).toHaveLength(2)
})

it('does not notify for an unchanged result, and stops renewing unused reviews', async () => {
  const { reviews, settle, advanceMinute, sent, onChange, timers } = createHarness()
  reviews.request([query(currentUser)], currentUser)
  await settle()
  onChange.mockClear()
  advanceMinute()
  await settle()
  expect(onChange).not.toHaveBeenCalled()
  reviews.request([], currentUser)
  advanceMinute()
  await settle()
  expect(sent).toHaveLength(2)
  expect(timers).toEqual([])
})

it.each(['unreachable', 'serverFault', 'throttled'] as const)(
  'retries a failed review (%s) without delaying the others',
  async kind => {
    const { reviews, state, settle, advanceMinute, decision } = createHarness()
    state.failure = kind
    reviews.request([query(otherUser)], currentUser)
    await settle()
    expect(decision()).toBeNull()
    state.failure = null
    reviews.request([query(otherUser), query(otherUser, 'secrets')], currentUser)
    await settle()
    expect(reviews.isDone(query(otherUser, 'secrets'))).toBe(true)
    advanceMinute()
    await settle()
    expect(decision()).toBe('allow')
  },
)

it.each(['denied', 'gone'] as const)(
  'pauses reviews of other users for a minute after a rejection (%s)',
  async kind => {
    const { reviews, state, settle, advanceMinute, sent } = createHarness()
    state.failure = kind
    reviews.request([query(otherUser)], currentUser)
    await settle()
    reviews.request([query(otherUser), query(otherUser, 'secrets'), query(currentUser)], currentUser)
    await settle()
    expect(sent.map(({ path }) => path.split('/').at(-1))).toEqual([
      'subjectaccessreviews',
      'selfsubjectaccessreviews',
    ])
    state.failure = null
    advanceMinute()
    reviews.request([query(otherUser), query(otherUser, 'secrets')], currentUser)
    await settle()
    expect(reviews.isDone(query(otherUser, 'secrets'))).toBe(true)
  },
)

it('uses a self review for a current user without a name', async () => {
  const { reviews, settle, sent } = createHarness()
  const unnamedUser = { username: '', groups: ['system:authenticated'] }
  reviews.request([query(unnamedUser)], unnamedUser)
  await settle()
  expect(sent[0]?.path).toMatch(/\/selfsubjectaccessreviews$/)
  expect(JSON.parse(String(sent[0]?.body)).spec).not.toHaveProperty('user')
})

it('leaves no timer when closed', async () => {
  const { reviews, settle, timers } = createHarness()
  reviews.request([query(currentUser)], currentUser)
  await settle()
  reviews.close()
  expect(timers).toEqual([])
})

it('repeats a review when its cache version changes, and evicts reviews that are no longer read', async () => {
  const { reviews, state, settle, sent } = createHarness()
  const read = async (version: string) => {
    reviews.access(query(otherUser), false, version)
    reviews.flush()
    await settle()
    const outcome = reviews.access(query(otherUser), false, version)
    reviews.flush()
    return outcome
  }
  expect(await read('1')).toMatchObject({ value: { decision: 'allow' } })
  state.allowed = false
  expect(await read('2')).toMatchObject({ value: { decision: 'noOpinion' } })
  expect([sent.length, reviews.results().length]).toEqual([2, 1])
  state.failure = 'denied'
  await read('3')
  expect(await read('4')).toEqual({ state: 'failed', reason: 'review failed' })
  expect(sent).toHaveLength(3)
})
