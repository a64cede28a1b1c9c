import { describe, expect, test } from 'vitest'
import type { AppErrorBody, AppErrorKind } from '#shared/errors/index.ts'
import {
  type Decision,
  decideNextStep,
  getFirstStep,
  type ReflectorState,
  type Step,
  type WatchOutcome,
} from './decisions.ts'

const initialState: ReflectorState = {
  canList: true,
  canWatch: true,
  canStream: true,
  hasResourceVersion: false,
  failures: 0,
  relists: 0,
}
const watchingState: ReflectorState = { ...initialState, hasResourceVersion: true }
const createError = (
  kind: AppErrorKind,
  status?: number,
  overrides: Partial<AppErrorBody> = {},
): AppErrorBody => ({
  kind,
  message: kind,
  ...(status === undefined ? {} : { status }),
  ...overrides,
})
const failed = (kind: AppErrorKind, status?: number, overrides?: Partial<AppErrorBody>): WatchOutcome => ({
  type: 'failed',
  error: createError(kind, status, overrides),
})
/**
 * Formats a decision as "next step, status update, wait type". The step `stream` is a streaming list and
 * `pages` a paginated list. `keep` leaves the status unchanged. `pause` waits for Retry-After.
 */
const summarize = ({ step, status, wait }: Decision) => `${step}, ${status.type}, ${wait.type}`

test.each([
  [initialState, 'stream'],
  [{ ...initialState, canStream: false }, 'pages'],
  [{ ...initialState, canWatch: false }, 'poll'],
  [{ ...initialState, canList: false }, null],
] as const)('chooses the first step from the supported verbs (%#)', (state, step) => {
  expect(getFirstStep(state)).toBe(step)
})

const cases: readonly [string, ReflectorState, Step, WatchOutcome, string][] = [
  ['watches after a paginated list', initialState, 'pages', { type: 'listed' }, 'watch, keep, none'],
  [
    'keeps polling after a poll',
    { ...initialState, canWatch: false },
    'poll',
    { type: 'listed' },
    'poll, keep, poll',
  ],
  [
    'resumes the watch after a normal close',
    watchingState,
    'watch',
    { type: 'ended' },
    'watch, keep, backoff',
  ],
  [
    'delays the stale status after a disconnect',
    watchingState,
    'watch',
    { type: 'disconnected', error: createError('unreachable') },
    'watch, pendingStale, backoff',
  ],
  [
    'restarts an interrupted initial list',
    initialState,
    'stream',
    { type: 'disconnected', error: createError('unreachable') },
    'stream, pendingStale, backoff',
  ],
  [
    'reports a stall immediately',
    watchingState,
    'watch',
    { type: 'stalled', error: createError('unreachable') },
    'watch, stale, none',
  ],
  [
    'relists after ECONNREFUSED',
    watchingState,
    'watch',
    failed('unreachable', undefined, { reason: 'ECONNREFUSED' }),
    'stream, stale, backoff',
  ],
  [
    'resumes the watch after EHOSTUNREACH',
    watchingState,
    'watch',
    failed('unreachable', undefined, { reason: 'EHOSTUNREACH' }),
    'watch, stale, backoff',
  ],
  ['renews a watch immediately', watchingState, 'watch', { type: 'renewed' }, 'watch, keep, none'],
  [
    'resumes with backoff after system sleep',
    watchingState,
    'watch',
    { type: 'resumed' },
    'watch, keep, backoff',
  ],
  [
    'paginates if the initial events never end',
    initialState,
    'stream',
    { type: 'incompleteStream' },
    'pages, keep, none',
  ],
  [
    'relists after a malformed event',
    watchingState,
    'watch',
    { type: 'malformed', error: createError('serverFault') },
    'stream, relisting, backoff',
  ],
  [
    'reports repeated malformed events',
    { ...watchingState, relists: 1 },
    'watch',
    { type: 'malformed', error: createError('serverFault') },
    'stream, stale, backoff',
  ],
  ['relists on 410', watchingState, 'watch', failed('gone', 410), 'stream, relisting, backoff'],
  ['restarts pagination on 410', initialState, 'pages', failed('gone', 410), 'pages, relisting, backoff'],
  [
    'reports a removed kind on 404',
    watchingState,
    'watch',
    failed('gone', 404),
    'stream, kindNotFound, recheck',
  ],
  [
    'waits for a login on 401',
    watchingState,
    'watch',
    failed('loginNeeded', 401),
    'watch, loginNeeded, recheck',
  ],
  [
    'paginates if the streaming list is forbidden',
    initialState,
    'stream',
    failed('denied', 403),
    'pages, keep, none',
  ],
  ['polls if watch is forbidden', watchingState, 'watch', failed('denied', 403), 'poll, keep, none'],
  ['reports a forbidden list', initialState, 'pages', failed('denied', 403), 'pages, denied, recheck'],
  [
    'reports a forbidden poll',
    { ...watchingState, canWatch: false },
    'poll',
    failed('denied', 403),
    'poll, denied, recheck',
  ],
  [
    'paginates if the streaming list is rejected',
    initialState,
    'stream',
    failed('invalid', 422),
    'pages, keep, none',
  ],
  ['fails if the list is rejected', initialState, 'pages', failed('invalid', 400), 'stream, failed, recheck'],
  [
    'relists if the resource version is too large',
    watchingState,
    'watch',
    failed('serverFault', 504, { message: 'Timeout: Too large resource version: 90, current: 50' }),
    'stream, relisting, backoff',
  ],
  [
    'backs off on other 504 errors',
    watchingState,
    'watch',
    failed('serverFault', 504, { message: 'Timeout' }),
    'watch, stale, backoff',
  ],
  ['polls if watch returns 405', watchingState, 'watch', failed('serverFault', 405), 'poll, keep, none'],
  [
    'relists if the resource version is rejected',
    watchingState,
    'watch',
    failed('invalid', 400),
    'stream, relisting, backoff',
  ],
  [
    'honors Retry-After on 429',
    watchingState,
    'watch',
    failed('throttled', 429, { retryAfterSeconds: 7 }),
    'watch, stale, pause',
  ],
  [
    'backs off on 429 without Retry-After',
    watchingState,
    'watch',
    failed('throttled', 429),
    'watch, stale, backoff',
  ],
  [
    'backs off if the server is unreachable',
    watchingState,
    'watch',
    failed('unreachable'),
    'watch, stale, backoff',
  ],
  ['backs off on 500', watchingState, 'watch', failed('serverFault', 500), 'watch, stale, backoff'],
  [
    'paginates after a second streaming list failure',
    { ...initialState, failures: 1 },
    'stream',
    failed('serverFault', 500),
    'pages, stale, backoff',
  ],
  [
    'fails and waits after an internal error',
    watchingState,
    'watch',
    failed('internal'),
    'watch, failed, recheck',
  ],
]

test.each(cases)('%s', (_label, state, step, outcome, expected) => {
  const connectedMs = state.failures > 0 ? 0 : 5000
  expect(summarize(decideNextStep(state, step, outcome, connectedMs))).toBe(expected)
})

describe('backoff', () => {
  const decideRepeatedly = (outcome: WatchOutcome, connectedMs: number, times: number) => {
    let decision = decideNextStep(watchingState, 'watch', outcome, connectedMs)
    for (let count = 1; count < times; count++)
      decision = decideNextStep(
        { ...decision.state, hasResourceVersion: true },
        'watch',
        outcome,
        connectedMs,
      )
    return decision
  }

  test('grows when connections drop immediately', () => {
    expect(decideRepeatedly({ type: 'disconnected', error: createError('unreachable') }, 10, 5).wait).toEqual(
      {
        type: 'backoff',
        failures: 4,
      },
    )
  })

  test('grows when watches end immediately', () => {
    expect(decideRepeatedly({ type: 'ended' }, 10, 5).wait).toEqual({ type: 'backoff', failures: 4 })
  })

  test('grows when the resourceVersion expires repeatedly', () => {
    expect(decideRepeatedly(failed('gone', 410), 5000, 5).wait).toEqual({ type: 'backoff', failures: 4 })
  })

  test('resets after 30 seconds of stable watching', () => {
    expect(decideRepeatedly(failed('gone', 410), 31_000, 5).wait).toEqual({ type: 'backoff', failures: 0 })
    expect(decideRepeatedly({ type: 'ended' }, 300_000, 5).wait).toEqual({ type: 'backoff', failures: 0 })
  })

  test('waits at least one second for Retry-After: 0', () => {
    expect(
      decideNextStep(watchingState, 'watch', failed('throttled', 429, { retryAfterSeconds: 0 }), 0).wait,
    ).toEqual({
      type: 'pause',
      delayMs: 1000,
    })
  })
})

test('caps the backoff at 5 seconds for server errors', () => {
  const manyFailures = { ...watchingState, failures: 30 }
  expect(decideNextStep(manyFailures, 'watch', failed('serverFault', 503), 0).wait).toMatchObject({
    maxDelayMs: 5000,
  })
  expect(decideNextStep(manyFailures, 'watch', failed('unreachable'), 0).wait).not.toHaveProperty(
    'maxDelayMs',
  )
})
