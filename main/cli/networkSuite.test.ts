/** Compares connections with the scenarios of netpol-analyzer. docs/development/accuracy.md describes the method. */
import { execFileSync } from 'node:child_process'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { expect, onTestFinished, test } from 'vitest'
import { kindInfo, kindOf } from '#shared/kinds/index.ts'
import type { KubeObject } from '#shared/kube/index.ts'
import { readObjects } from '#shared/manifest/objects.ts'
import { parseCidrBlock } from '#shared/network/addresses.ts'
import { listConnections, type PeerRef } from '#shared/network/connections.ts'
import { NetworkModel } from '#shared/network/model.ts'
import { toWorkloadInfo } from '#shared/network/workloads.ts'
import { sharedFolder } from '#test/support/sharedFolder.ts'

const archive = join(sharedFolder, 'suites/netpol-analyzer.tar.gz')

/** The name of a workload, or the start and end of an IP range. */
type Endpoint = string | readonly bigint[]

function loadModel(folder: string) {
  const objects = readdirSync(folder, { recursive: true, encoding: 'utf8' })
    .filter(file => /\.(ya?ml|json)$/.test(file))
    .flatMap(file => {
      const parsed = readObjects(readFileSync(join(folder, file), 'utf8'))
      if (!parsed.ok) throw new Error(`${folder}/${file}: ${parsed.message}`)
      return parsed.objects.map(({ object }) => object as unknown as KubeObject)
    })
    .map(object =>
      /^Namespace$|AdminNetworkPolicy$/.test(object.kind)
        ? object
        : { ...object, metadata: { ...object.metadata, namespace: object.metadata.namespace || 'default' } },
    )
  const workloads = objects
    .filter(object => kindInfo(kindOf(object)).podTemplate !== undefined)
    .map(toWorkloadInfo)
  return new NetworkModel({ objects, workloads })
}

/** One line for each pair of workloads, and for each workload and port set with its merged IPv4 ranges. */
function formatConnections(entries: { from: Endpoint; to: Endpoint; ports: string }[]) {
  const rangesByConnection = new Map<string, (readonly bigint[])[]>()
  for (const { from, to, ports } of entries) {
    const range = [from, to].find(Array.isArray)
    const key = `${Array.isArray(from) ? 'external' : from} => ${Array.isArray(to) ? 'external' : to} : ${ports}`
    rangesByConnection.set(key, [...(rangesByConnection.get(key) ?? []), ...(range ? [range] : [])])
  }
  return [...rangesByConnection]
    .map(([key, ranges]) => {
      // Adjacent ranges share a bound, so dropping repeated bounds merges them.
      const bounds = ranges.flat().sort((a, b) => (a < b ? -1 : 1))
      return `${key} ${bounds.filter((bound, index) => bound !== bounds[index - 1] && bound !== bounds[index + 1])}`
    })
    .sort()
}

function parseExpected(text: string) {
  const parsePeer = (name: string): Endpoint => {
    const [, first, last = ''] = /^([\d.]+)-([\d.]+)\[External]$/.exec(name) ?? []
    return first === undefined ? name : [parseCidrBlock(first)?.[0] ?? 0n, parseCidrBlock(last)?.[1] ?? 0n]
  }
  const normalizePorts = (list: string) => {
    let protocol = ''
    return list === 'All Connections'
      ? 'all'
      : list
          .split(',')
          .map(part => {
            const [range = '', namedProtocol] = part.split(' ').reverse()
            protocol = namedProtocol ?? protocol
            return `${protocol} ${range.includes('-') ? range : `${range}-${range}`}`
          })
          .sort()
          .join()
  }
  return formatConnections(
    [...text.matchAll(/^([^{\s]\S*) => (\S+) : (.+?)\s*$/gm)].map(([, from = '', to = '', list = '']) => ({
      from: parsePeer(from),
      to: parsePeer(to),
      ports: normalizePorts(list),
    })),
  )
}

function computeActual(model: NetworkModel) {
  const toEndpoint = (ref: PeerRef): Endpoint =>
    'cidr' in ref ? (parseCidrBlock(ref.cidr) ?? []) : `${ref.namespace}/${ref.name}[${ref.kind}]`
  return formatConnections(
    [...listConnections(model)]
      .filter(
        ({ from, to, ports }) =>
          ports.length > 0 && ![from, to].some(ref => 'cidr' in ref && ref.cidr.includes(':')),
      )
      .map(({ from, to, ports }) => ({
        from: toEndpoint(from),
        to: toEndpoint(to),
        ports:
          ports === 'all'
            ? ports
            : ports
                .map(({ protocol, start, end }) => `${protocol} ${start}-${end}`)
                .sort()
                .join(),
      })),
  )
}

test.skipIf(!existsSync(archive))(
  'computes the expected connections and reports secondary networks as unevaluated',
  () => {
    const folder = mkdtempSync(join(tmpdir(), 'netpol-'))
    onTestFinished(() => rmSync(folder, { recursive: true, force: true }))
    execFileSync('tar', ['-xzf', archive, '-C', folder])
    const root = join(folder, 'netpol-analyzer')
    let passedCount = 0
    for (const scenario of readdirSync(join(root, 'tests'))) {
      const model = loadModel(join(root, 'tests', scenario))
      // NetworkAttachmentDefinition and (Cluster)UserDefinedNetwork scenarios.
      if (/^(nad|c?udn)_/.test(scenario)) {
        expect.soft(model.unevaluated, scenario).not.toEqual([])
        continue
      }
      const expected = parseExpected(
        readFileSync(join(root, `test_outputs/connlist/${scenario}_connlist_output.txt`), 'utf8'),
      )
      const actual = computeActual(model)
      expect
        .soft(
          {
            missing: expected.filter(line => !actual.includes(line)).slice(0, 4),
            extra: actual.filter(line => !expected.includes(line)).slice(0, 4),
          },
          scenario,
        )
        .toEqual({ missing: [], extra: [] })
      if (actual.join() === expected.join()) passedCount++
    }
    // The benchmark report format: figure <id> <value> <unit> must <target>.
    console.log(`figure network.suite ${passedCount}/74 scenarios must all`)
    expect(passedCount).toBe(74)
  },
  120_000,
)
