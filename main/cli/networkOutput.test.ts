import { Command } from 'commander'
import { afterEach, expect, it, vi } from 'vitest'
import { addNetwork } from './network.ts'
import { optionalChecks } from './optionalFindings.ts'
import { type OpenedSource, withSource } from './session.ts'

vi.mock('./session.ts', () => ({ withSource: vi.fn() }))
afterEach(() => vi.restoreAllMocks())

const listObjectsMock = vi.fn()

/** A fake source with one stream that always returns `value`. */
const fakeSource = (method: string, value: object) =>
  ({
    engine: { handlers: { [method]: () => ({ nextValue: () => value, close: () => undefined }) } },
    api: { findKind: () => null, list: listObjectsMock, session: { knownNamespaces: () => [] } },
    entry: { id: 'test' },
    signal: new AbortController().signal,
  }) as unknown as OpenedSource

it.each([
  ['shop', [], 'No connections are allowed.'],
  ['shpo', [], 'No workloads found in namespace shpo.'],
  ['shop', ['Malformed.'], 'Incomplete. No allowed connections were found.'],
])(
  'explains why no connections are listed (namespace: %s, warnings: %j)',
  async (namespace, incomplete, message) => {
    const result = { list: [], workloads: [{ namespace: 'shop' }], incomplete }
    vi.mocked(withSource).mockImplementation(async (_options, use) => {
      await use(fakeSource('network.view', { sources: [], result }))
      return 0
    })
    const log = vi.spyOn(console, 'log').mockReturnValue()
    vi.spyOn(console, 'error').mockReturnValue()
    const program = new Command()
    addNetwork(program)
    await program.parseAsync(['network', '-n', namespace], { from: 'user' })
    expect(log.mock.calls).toEqual([[message]])
    // The list call registers the namespace for users who cannot list namespaces.
    expect(listObjectsMock).toHaveBeenLastCalledWith(
      expect.anything(),
      expect.objectContaining({ namespace }),
    )
  },
)

it('reports an escalation by a user who was added to a default binding', async () => {
  const binding = { apiVersion: 'rbac.authorization.k8s.io/v1', kind: 'ClusterRoleBinding', name: 'built-in' }
  const step = {
    from: { kind: 'User', namespace: '', name: 'ada' },
    to: null,
    summary: 'bind any role',
    permissions: [{ grant: { binding, isDefault: true } }],
  }
  const result = { type: 'risks', paths: [{ isDefault: false, steps: [step] }], problems: [] }
  const { findings } = await optionalChecks.access(
    fakeSource('access.view', { sources: [], malformed: [], result }),
  )
  expect(findings).toMatchObject([{ id: 'rbac-escalation', objects: [{ ref: { name: 'built-in' } }] }])
})
