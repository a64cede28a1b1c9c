/** The contracts of the first release (00fd7aa), recorded by record.ts. Later releases may only add to them. */
import { mkdtemp, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { addressOfLink } from '../../main/hosts/electron/links.ts'
import { parseAddress } from '../../renderer/routing/address.ts'
import { findingIds } from '../../shared/admission/findings/ids.ts'
import addresses from '../cases/release-1/addresses.json' with { type: 'json' }
import commands from '../cases/release-1/commands.json' with { type: 'json' }
import releasedIds from '../cases/release-1/findingIds.json' with { type: 'json' }
import { observe } from './observe.ts'

/** Recorded output that came from a wrong result. Other recorded commands still cover these fields. */
const corrected: Record<string, RegExp> = {
  // Release 1 predicted that the ServiceAccount plugin denies a Pod without `serviceAccountName`.
  'trace -f pod.yaml --snapshot policy.yaml configmap.yaml -o json': /^\.steps\[\]\.status\./,
}

it.for(commands.map(each => [each.command, each] as const))(
  'gatehouse %s',
  async ([command, released], { onTestFinished }) => {
    const home = await mkdtemp(join(tmpdir(), 'gatehouse-compat-'))
    onTestFinished(() => rm(home, { recursive: true }))
    const { code, contract } = await observe(command, { home })
    const missing = released.contract.filter(
      entry => !contract.includes(entry) && !corrected[command]?.test(entry),
    )
    expect({ code, missing }).toEqual({ code: released.code, missing: [] })
  },
)

it.each(addresses)('opens $address', ({ address, route }) => {
  expect(parseAddress(address)).toMatchObject(route)
})

// The release rejected links to Diagnostics and links that contain line breaks.
it.each(addresses.filter(({ address }) => !/diagnostics|%0A/.test(address)))(
  'opens $address as a link',
  ({ address, route }) => {
    expect(parseAddress(addressOfLink(address.replace('#/', 'gatehouse://')) ?? 'rejected')).toMatchObject(
      route,
    )
  },
)

it('keeps every finding ID', () => {
  expect(findingIds).toEqual(expect.arrayContaining(releasedIds))
})
