import { describe, expect, test } from 'vitest'
import { fieldsOf, type KubeObject } from '#shared/kube/index.ts'
import { createRollout } from '#shared/policy/rollout/rollout.ts'
import { binding, manifest, namespaceWith, nativePolicy } from '#test/live/rollout/manifests.ts'
import { gatekeeperCases, kyvernoCases, nativeCase, scopeLabel } from '#test/live/rollout/objects.ts'
import { sourceOf } from '#test/support/rolloutCluster.ts'
import { type CopiedObject, describeWeakening } from './weakening.ts'

const namespaces = [namespaceWith('pay', { [scopeLabel]: 'true' }), namespaceWith('other')]
const roles: Readonly<Record<string, CopiedObject['role']>> = {
  ConfigMap: 'parameter',
  PolicyException: 'exception',
}

async function copy(
  source: readonly KubeObject[],
  target: readonly KubeObject[],
  forbidden = '',
): Promise<string> {
  const copies = source.map(
    (after, index): CopiedObject => ({
      role: index === 0 ? 'policy' : (roles[after.kind] ?? 'binding'),
      before: target[index] ?? null,
      after,
    }),
  )
  const cluster = sourceOf([...target, ...namespaces], forbidden)
  return (await describeWeakening(target[0] as KubeObject, copies, async read => read(cluster))).join('\n')
}

function withSpec(objects: readonly KubeObject[], spec: object): readonly KubeObject[] {
  return objects.map((item, index) =>
    index === 0 ? { ...item, spec: { ...fieldsOf(item.spec), ...spec } } : item,
  )
}

describe.each([nativeCase, ...kyvernoCases, ...gatekeeperCases])('$title', ({ policy, objects }) => {
  const warning = objects as readonly KubeObject[]
  const changes = createRollout(policy, sourceOf(warning)).setAction('Deny')
  const denying = warning.map(item => changes.find(({ before }) => before === item)?.after ?? item)

  test('names the namespaces that lose enforcement', async () => {
    expect(await copy(warning, denying)).toMatch(/would stop denying .* namespaces: pay\./)
  })

  test('does not warn about an identical or newly enforced policy', async () => {
    expect([await copy(denying, denying, 'Namespace'), await copy(denying, warning)]).toEqual(['', ''])
  })

  test('reports removed checks, and that the namespaces could not be compared', async () => {
    const notes = await copy(
      withSpec(denying, { validations: undefined, rules: undefined, targets: undefined }),
      denying,
      'Namespace',
    )
    expect(notes).toContain('Could not check whether')
    expect(notes).toMatch(/enforced validations|enforced rules.*host-ipc|spec\.targets/)
  })
})

const variables = [{ name: 'max', expression: '1' }]
const native = [nativePolicy('p', {}, [{ expression: 'a' }], { variables }), binding('p', 'p', 'Deny')]

test.each([
  [{ matchConditions: [{ name: 'skip', expression: 'false' }] }, /spec\.matchConditions.*may allow/],
  [{ variables: [{ name: 'max', expression: '2' }] }, /spec\.variables.*may allow/],
  [{ failurePolicy: 'Ignore' }, /spec\.failurePolicy.*may allow/],
  [{ failurePolicy: 'Fail', validations: [{ expression: 'b' }, { expression: 'a', message: 'New.' }] }, /^$/],
])('reports the change %j as %s', async (spec, expected) => {
  expect(await copy(withSpec(native, spec), native)).toMatch(expected)
})

test('reports changed parameters and added exceptions', async () => {
  const limits = (max: string): KubeObject => manifest('v1', 'ConfigMap', 'pay/limits', { data: { max } })
  const policy = manifest('policies.kyverno.io/v1', 'ValidatingPolicy', 'p')
  const exception = manifest(policy.apiVersion, 'PolicyException', 'pay/web')
  expect(await copy([...native, limits('2')], [...native, limits('1')])).toContain(
    'changes the parameter pay/limits',
  )
  expect(await copy([policy, exception], [policy])).toContain('adds the exception pay/web')
})

test('says that it cannot compare other kinds', async () => {
  const target = [manifest('policies.kyverno.io/v1', 'ImageValidatingPolicy', 'p')]
  expect(await copy(withSpec(target, { attestors: [] }), target)).toContain('Could not check whether')
})
