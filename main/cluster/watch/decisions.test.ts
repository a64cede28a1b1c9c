import { describe, expect, test } from 'vitest'
import type { AppErrorBody, AppErrorKind } from '#shared/errors/index.ts'
import {
  type Decision,
  decideNextStep,
  getFirstStep,
  type Outcome,
  type ReflectorState,
  type Step,
} from './decisions.ts'

const fresh: ReflectorState = {
  canList: true,
  canWatch: true,
  canStream: true,
  hasVersion: false,
  failures: 0,
  relists: 0,
}
const live: ReflectorState = { ...fresh, hasVersion: true }
const error = (kind: AppErrorKind, status?: number, overrides: Partial<AppErrorBody> = {}): AppErrorBody => ({
  kind,
  message: kind,
  ...(status === undefined ? {} : { status }),
  ...overrides,
})
const failed = (kind: AppErrorKind, status?: number, overrides?: Partial<AppErrorBody>): Outcome => ({
  type: 'failed',
  error: error(kind, status, overrides),
})
const summary = ({ step, status, wait }: Decision) => `${step}, ${status.type}, ${wait.type}`

test.each([
  [fresh, 'stream'],
  [{ ...fresh, canStream: false }, 'pages'],
  [{ ...fresh, canWatch: false }, 'poll'],
  [{ ...fresh, canList: false }, null],
] as const)('chooses the first step from the supported verbs (%#)', (state, step) => {
  expect(getFirstStep(state)).toBe(step)
})

const cases: readonly [string, ReflectorState, Step, Outcome, string][] = [
  ['watches after a paginated list', fresh, 'pages', { type: 'listed' }, 'watch, keep, none'],
  [
    'keeps polling after a poll',
    { ...fresh, canWatch: false },
    'poll',
    { type: 'listed' },
    'poll, keep, poll',
  ],
  ['resumes from the version after a normal close', live, 'watch', { type: 'ended' }, 'watch, keep, backoff'],
  [
    'delays the stale status after a disconnect',
    live,
    'watch',
    { type: 'disconnected', error: error('unreachable') },
    'watch, staleSoon, backoff',
  ],
  [
    'restarts an interrupted initial list',
    fresh,
    'stream',
    { type: 'disconnected', error: error('unreachable') },
    'stream, staleSoon, backoff',
  ],
  [
    'reports a stall immediately',
    live,
    'watch',
    { type: 'stalled', error: error('unreachable') },
    'watch, stale, none',
  ],
  [
    'relists after ECONNREFUSED',
    live,
    'watch',
    failed('unreachable', undefined, { reason: 'ECONNREFUSED' }),
    'stream, stale, backoff',
  ],
  [
    'resumes from the version after EHOSTUNREACH',
    live,
    'watch',
    failed('unreachable', undefined, { reason: 'EHOSTUNREACH' }),
    'watch, stale, backoff',
  ],
  ['renews a watch immediately', live, 'watch', { type: 'renewed' }, 'watch, keep, none'],
  ['resumes with jitter after a wake-up', live, 'watch', { type: 'woken' }, 'watch, keep, backoff'],
  [
    'paginates if the initial events never end',
    fresh,
    'stream',
    { type: 'incompleteStream' },
    'pages, keep, none',
  ],
  [
    'relists after a malformed event',
    live,
    'watch',
    { type: 'malformed', error: error('serverFault') },
    'stream, relisting, backoff',
  ],
  [
    'reports repeated malformed events',
    { ...live, relists: 1 },
    'watch',
    { type: 'malformed', error: error('serverFault') },
    'stream, stale, backoff',
  ],
  ['relists on 410', live, 'watch', failed('gone', 410), 'stream, relisting, backoff'],
  ['restarts pagination on 410', fresh, 'pages', failed('gone', 410), 'pages, relisting, backoff'],
  ['reports a removed kind on 404', live, 'watch', failed('gone', 404), 'stream, kindGone, hold'],
  ['waits for a login on 401', live, 'watch', failed('loginNeeded', 401), 'watch, loginNeeded, hold'],
  [
    'paginates if the streaming list is forbidden',
    fresh,
    'stream',
    failed('denied', 403),
    'pages, keep, none',
  ],
  ['polls if watch is forbidden', live, 'watch', failed('denied', 403), 'poll, keep, none'],
  ['reports a forbidden list', fresh, 'pages', failed('denied', 403), 'pages, denied, hold'],
  [
    'reports a forbidden poll',
    { ...live, canWatch: false },
    'poll',
    failed('denied', 403),
    'poll, denied, hold',
  ],
  [
    'paginates if the streaming list is rejected',
    fresh,
    'stream',
    failed('invalid', 422),
    'pages, keep, none',
  ],
  ['fails if the list is rejected', fresh, 'pages', failed('invalid', 400), 'stream, failed, hold'],
  [
    'relists if the resource version is too large',
    live,
    'watch',
    failed('serverFault', 504, { message: 'Timeout: Too large resource version: 90, current: 50' }),
    'stream, relisting, backoff',
  ],
  [
    'backs off on other 504 errors',
    live,
    'watch',
    failed('serverFault', 504, { message: 'Timeout' }),
    'watch, stale, backoff',
  ],
  ['polls if watch returns 405', live, 'watch', failed('serverFault', 405), 'poll, keep, none'],
  [
    'relists if the resource version is rejected',
    live,
    'watch',
    failed('invalid', 400),
    'stream, relisting, backoff',
  ],
  [
    'honors Retry-After on 429',
    live,
    'watch',
    failed('throttled', 429, { retryAfterSeconds: 7 }),
    'watch, stale, pause',
  ],
  ['backs off on 429 without Retry-After', live, 'watch', failed('throttled', 429), 'watch, stale, backoff'],
  ['backs off if the server is unreachable', live, 'watch', failed('unreachable'), 'watch, stale, backoff'],
  ['backs off on 500', live, 'watch', failed('serverFault', 500), 'watch, stale, backoff'],
  [
    'paginates after a second streaming list failure',
    { ...fresh, failures: 1 },
    'stream',
    failed('serverFault', 500),
    'pages, stale, backoff',
  ],
  ['fails and waits after an internal error', live, 'watch', failed('internal'), 'watch, failed, hold'],
]

test.each(cases)('%s', (_label, state, step, outcome, expected) => {
  expect(summary(decideNextStep(state, step, outcome, state.failures > 0 ? 0 : 5000))).toBe(expected)
})

describe('backoff', () => {
  const repeat = (outcome: Outcome, openMs: number, times: number) => {
    let decision = decideNextStep(live, 'watch', outcome, openMs)
    for (let count = 1; count < times; count++)
      decision = decideNextStep({ ...decision.state, hasVersion: true }, 'watch', outcome, openMs)
    return decision
  }

  test('grows when connections drop immediately', () => {
    expect(repeat({ type: 'disconnected', error: error('unreachable') }, 10, 5).wait).toEqual({
      type: 'backoff',
      failures: 4,
    })
  })

  test('grows when watches end immediately', () => {
    expect(repeat({ type: 'ended' }, 10, 5).wait).toEqual({ type: 'backoff', failures: 4 })
  })

  test('grows when versions expire repeatedly', () => {
    expect(repeat(failed('gone', 410), 5000, 5).wait).toEqual({ type: 'backoff', failures: 4 })
  })

  test('resets after 30 seconds of stable watching', () => {
    expect(repeat(failed('gone', 410), 31_000, 5).wait).toEqual({ type: 'backoff', failures: 0 })
    expect(repeat({ type: 'ended' }, 300_000, 5).wait).toEqual({ type: 'backoff', failures: 0 })
  })

  test('waits at least one second for Retry-After: 0', () => {
    expect(decideNextStep(live, 'watch', failed('throttled', 429, { retryAfterSeconds: 0 }), 0).wait).toEqual(
      {
        type: 'pause',
        milliseconds: 1000,
      },
    )
  })
})

test('caps the backoff at 5 seconds for server errors', () => {
  const manyFailures = { ...live, failures: 30 }
  expect(decideNextStep(manyFailures, 'watch', failed('serverFault', 503), 0).wait).toMatchObject({
    maxDelayMs: 5000,
  })
  expect(decideNextStep(manyFailures, 'watch', failed('unreachable'), 0).wait).not.toHaveProperty(
    'maxDelayMs',
  )
})
