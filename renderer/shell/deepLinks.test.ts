import { describe, expect, it } from 'vitest'
import { toDeepLink } from '#renderer/components/panels/copyLink.ts'
import { parseAddress } from '#renderer/routing/index.ts'
import type { ContextEntry } from '#shared/ipc/index.ts'
import { resolveLink } from './deepLinks.ts'

const entry = (id: string, name: string): ContextEntry => ({
  id,
  name,
  label: name,
  source: id,
  origin: 'kubeconfig',
  cluster: name,
  server: `https://${name}.example`,
  user: 'me',
  signIn: { type: 'token' },
  namespace: '',
  isCurrent: false,
  isReadOnly: false,
  color: 0,
  mergeNotes: [],
  needsConsent: false,
})
const contexts = [
  entry('/a#prod', 'prod'),
  entry('/b#dev', 'dev'),
  entry('/c#dev', 'dev'),
  entry('/d#x', '/a#prod'),
]
const openContexts =
  (...ids: readonly string[]) =>
  (id: string) =>
    ids.includes(id)
const podsUrl = (context: string, query = '') => `#/c/${encodeURIComponent(context)}/l/core/v1/pods${query}`

describe('resolveLink', () => {
  it('navigates if the link has no context', () => {
    expect(resolveLink('#/settings', contexts, openContexts())).toEqual({
      type: 'navigate',
      address: '#/settings',
    })
  })

  it('navigates to an open context by name or ID', () => {
    const expected = { type: 'navigate', address: podsUrl('/a#prod') }
    expect(resolveLink(podsUrl('prod'), contexts, openContexts('/a#prod'))).toEqual(expected)
    expect(resolveLink(podsUrl('/a#prod'), contexts, openContexts('/a#prod'))).toEqual(expected)
  })

  it('requires confirmation for a closed context', () => {
    expect(resolveLink(podsUrl('prod'), contexts, openContexts('/b#dev'))).toMatchObject({
      type: 'confirm',
      candidates: [{ id: '/a#prod' }],
    })
  })

  it('requires confirmation for an ambiguous name, even if one match is open', () => {
    expect(resolveLink(podsUrl('dev'), contexts, openContexts('/b#dev'))).toMatchObject({
      type: 'confirm',
      candidates: [{ id: '/b#dev' }, { id: '/c#dev' }],
    })
  })

  it("does not let a context's name impersonate another context's ID", () => {
    expect(resolveLink(podsUrl('/a#prod'), contexts, openContexts())).toMatchObject({
      candidates: [{ name: 'prod' }],
    })
  })

  it('rejects unknown contexts and invalid addresses', () => {
    expect(resolveLink(podsUrl('missing'), contexts, openContexts())).toEqual({
      type: 'notFound',
      name: 'missing',
    })
    expect(resolveLink('#/c/prod/x/y', contexts, openContexts())).toEqual({ type: 'notFound', name: null })
  })

  it('drops closed contexts from a multi-context list', () => {
    const mergedListQuery = '?with=%2Fb%23dev&with=%2Fc%23dev'
    expect(
      resolveLink(podsUrl('prod', mergedListQuery), contexts, openContexts('/a#prod', '/b#dev')),
    ).toEqual({
      type: 'navigate',
      address: podsUrl('/a#prod', '?with=%2Fb%23dev'),
    })
  })
})

describe('toDeepLink', () => {
  const toLink = (text: string) => {
    const address = parseAddress(text)
    return address === null ? null : toDeepLink(address, contexts)
  }

  it.each([
    ['#/', 'gatehouse://'],
    ['#/settings', 'gatehouse://settings'],
    ['#/c/%2Fb%23dev/policies', 'gatehouse://c/%2Fb%23dev/policies'],
    [
      '#/c/%2Fb%23dev/pipeline?op=delete&kind=apps%2Fv1%2Fdeployments&ns=shop',
      'gatehouse://c/%2Fb%23dev/pipeline?op=delete&kind=apps%2Fv1%2Fdeployments&ns=shop',
    ],
    // Another context's name equals this context's ID.
    ['#/c/%2Fa%23prod', 'gatehouse://c/prod'],
  ])('converts %s to %s', (text, link) => expect(toLink(text)).toBe(link))

  it('round-trips through resolveLink', () => {
    const link = toLink(podsUrl('/a#prod', '?ns=shop')) ?? ''
    const outcome = resolveLink(link.replace('gatehouse://', '#/'), contexts, openContexts('/a#prod'))
    expect(outcome).toEqual({ type: 'navigate', address: podsUrl('/a#prod', '?ns=shop') })
  })
})
