import { expect, it } from 'vitest'
import { addressOfLink } from '#main/hosts/electron/links.ts'
import { toDeepLink } from '#renderer/components/panels/copyLink.ts'
import { formatAddress, parseAddress, urlFor } from '#renderer/routing/index.ts'
import { routes } from '#renderer/routing/routes.ts'
import { resolveLink } from '#renderer/shell/deepLinks.ts'
import type { ContextEntry } from '#shared/ipc/index.ts'

type View = keyof typeof routes

const ref = { resource: { group: '', version: 'v1', resource: 'pods' }, namespace: 'shop', name: 'web' }
const contextsIn = (file: string) => ['a', 'b'].map(name => ({ id: `${file}#${name}`, name }) as ContextEntry)

function addressOf(view: View, file: string) {
  const context = `${file}#a`
  const other = `${file}#b`
  const examples: Partial<Record<View, string>> = {
    contexts: urlFor.contexts(),
    settings: urlFor.settings('storage'),
    diagnostics: urlFor.diagnostics(),
    drift: urlFor.drift({ reference: context, contexts: [other], column: other }),
    access: urlFor.access(context, { cluster: other }),
    compare: urlFor.compare(context, { before: { context, ref }, after: { context: other, ref }, other }),
    list: urlFor.list(context, ref.resource, { merged: [other] }),
    logs: urlFor.logs(context, { type: 'object', ref }),
    object: urlFor.object(context, ref),
  }
  const address = parseAddress(examples[view] ?? urlFor.view(context, view))
  expect(address?.view).toBe(view)
  return address!
}

it.each(Object.keys(routes) as View[])('opens a copied link to %s on another machine', view => {
  const link = toDeepLink(addressOf(view, '/sender'), contextsIn('/sender'))
  expect(link).not.toContain('sender')
  expect(resolveLink(addressOfLink(link) ?? 'rejected', contextsIn('/receiver'), () => true)).toEqual({
    type: 'navigate',
    address: formatAddress(addressOf(view, '/receiver')),
  })
})
