/** The contracts of every release. Later releases may only add to them. */
import { mkdtemp, readFile, rm } from 'node:fs/promises'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { addressOfLink } from '../../main/hosts/electron/links.ts'
import { parseAddress } from '../../renderer/routing/address.ts'
import { findingIds } from '../../shared/admission/findings/ids.ts'
import { warmCli } from '../support/warmCli.ts'
import { observe } from './observe.ts'
import { releases } from './releases.ts'

const runCli = warmCli()

/** The entries of one recorded file in every release. */
async function recorded<Entry>(name: string): Promise<Entry[]> {
  const files = releases.map(release => join(import.meta.dirname, '../cases', release, name))
  return (await Promise.all(files.map(file => readFile(file, 'utf8')))).flatMap(text => JSON.parse(text))
}

const addresses = await recorded<{ address: string; route: object }>('addresses.json')
const commands = await recorded<{ command: string; code: number; contract: string[] }>('commands.json')
const releasedIds = await recorded<string>('findingIds.json')

/** Recorded output that came from a wrong result. Other recorded commands still cover these fields. */
const corrected: Record<string, RegExp> = {
  // Release 1 predicted that the ServiceAccount plugin denies a Pod without `serviceAccountName`.
  'trace -f pod.yaml --snapshot policy.yaml configmap.yaml -o json': /^\.steps\[\]\.status\./,
}

it.for([...Map.groupBy(commands, ({ command }) => command)])(
  'gatehouse %s',
  async ([command, recordings], { onTestFinished }) => {
    const home = await mkdtemp(join(tmpdir(), 'gatehouse-compat-'))
    onTestFinished(() => rm(home, { recursive: true }))
    const { code, contract } = await observe(command, { home }, runCli)
    for (const released of recordings) {
      const missing = released.contract.filter(
        entry => !contract.includes(entry) && !corrected[command]?.test(entry),
      )
      expect({ code, missing }).toEqual({ code: released.code, missing: [] })
    }
  },
)

it.each(addresses)('opens $address', ({ address, route }) => {
  expect(parseAddress(address)).toMatchObject(route)
})

// All releases rejected links that contain line breaks.
it.each(addresses.filter(({ address }) => !address.includes('%0A')))(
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
