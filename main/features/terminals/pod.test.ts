import { describe, expect, it } from 'vitest'
import { type AppErrorBody, isAppError } from '#shared/errors/index.ts'
import { exitCodeOf, getNotRunningError, isWindowsPod, type Pod, parsePod, resolveContainer } from './pod.ts'

function createPod(overrides: { annotations?: object; spec?: object; status?: object } = {}): Pod {
  const value = {
    metadata: { name: 'p', namespace: 'n', uid: 'u', annotations: overrides.annotations ?? {} },
    spec: {
      containers: [
        { name: 'a', image: 'x' },
        { name: 'b', tty: true },
      ],
      ...overrides.spec,
    },
    status: overrides.status ?? {},
  }
  const parsed = parsePod({ ...value, spec: { initContainers: [{ name: 'i' }], ...value.spec } })
  if (parsed === null) throw new Error('invalid Pod fixture')
  return parsed
}

const defaultContainerAnnotation = { 'kubectl.kubernetes.io/default-container': 'b' }

describe('resolveContainer', () => {
  it.each([
    ['the first container by default', {}, '', 'a'],
    ['the annotated default container', { annotations: defaultContainerAnnotation }, '', 'b'],
    [
      'the first container if the annotated one is missing',
      { annotations: { 'kubectl.kubernetes.io/default-container': 'z' } },
      '',
      'a',
    ],
    ['the requested container', { annotations: defaultContainerAnnotation }, 'a', 'a'],
    ['an init container by its name', {}, 'i', 'i'],
    [
      'a debug container by its name',
      { spec: { ephemeralContainers: [{ name: 'debugger-x' }] } },
      'debugger-x',
      'debugger-x',
    ],
  ] as const)('returns %s', (_label, overrides, requested, expected) => {
    expect(resolveContainer(createPod(overrides), requested).name).toBe(expected)
  })

  it('throws for an unknown container', () => {
    let body: AppErrorBody | null = null
    try {
      resolveContainer(createPod(), 'z')
    } catch (error) {
      body = isAppError(error) ? error.body : null
    }
    expect(body).toMatchObject({ reason: 'ContainerNotFound', message: 'Pod p has no container z.' })
  })
})

describe('getNotRunningError', () => {
  const withContainerState = (containerState: object) => ({
    status: { phase: 'Running', containerStatuses: [{ name: 'a', state: containerState }] },
  })
  it.each([
    ['returns null for a running container', withContainerState({ running: { startedAt: 'x' } }), null],
    [
      'describes a waiting container',
      withContainerState({ waiting: { reason: 'ImagePullBackOff', message: 'no such image' } }),
      'Container a of Pod p is waiting: ImagePullBackOff.',
    ],
    [
      'describes a terminated container',
      withContainerState({ terminated: { exitCode: 137, reason: 'OOMKilled' } }),
      'Container a of Pod p exited with code 137 (OOMKilled).',
    ],
    [
      'falls back to the Pod phase',
      { status: { phase: 'Pending' } },
      'Container a of Pod p is not running yet. The Pod is Pending.',
    ],
    ['handles a missing status', {}, 'Container a of Pod p is not running yet.'],
  ])('%s', (_label, overrides, message) => {
    expect(getNotRunningError(createPod(overrides), 'a')?.message ?? null).toBe(message)
  })

  it("includes the kubelet's message as a cause", () => {
    expect(
      getNotRunningError(
        createPod(withContainerState({ waiting: { reason: 'x', message: 'no such image' } })),
        'a',
      )?.causes,
    ).toEqual(['no such image'])
  })
})

it.each([
  [{}, false],
  [{ os: { name: 'windows' } }, true],
  [{ os: { name: 'linux' } }, false],
  [{ nodeSelector: { 'kubernetes.io/os': 'windows' } }, true],
])('isWindowsPod(%o) is %s', (spec, expected) => {
  expect(isWindowsPod(createPod({ spec }))).toBe(expected)
})

it.each([
  null,
  'x',
  [],
  {},
  { metadata: {} },
  { metadata: {}, spec: { containers: [{}] } },
  { metadata: 1, spec: {} },
])('parsePod does not throw for %o', value => {
  expect(() => parsePod(value)).not.toThrow()
})

describe('exitCodeOf', () => {
  const podWithStatus = (status: object) =>
    createPod({ status: { containerStatuses: [{ name: 'a', ...status }] } })
  it.each([
    [
      'uses the current state if it is terminated',
      { restartCount: 2, state: { terminated: { exitCode: 3 } } },
      3,
    ],
    [
      'uses lastState after a restart',
      { restartCount: 3, state: { running: {} }, lastState: { terminated: { exitCode: 4 } } },
      4,
    ],
    [
      'returns null while running',
      { restartCount: 2, state: { running: {} }, lastState: { terminated: { exitCode: 9 } } },
      null,
    ],
    ['returns null without a state', {}, null],
  ])('%s', (_label, status, code) => {
    const initialRestartCount = 2
    expect(exitCodeOf(podWithStatus(status), 'a', initialRestartCount)).toBe(code)
  })
})
