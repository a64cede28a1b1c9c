/** The npm package, installed outside the checkout. `npm run soak -- --install` has the full matrix. */
import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { Cluster } from '../cluster/harness/index.ts'
import { exerciseCli, pathWithNode } from '../support/exerciseCli.ts'
import { type Installation, installTarball } from '../support/install.ts'
import { sharedCluster } from './sharedCluster.ts'

let cluster: Cluster
let installation: Installation

beforeAll(async () => {
  cluster = sharedCluster()
  installation = await installTarball()
})
afterAll(() => installation?.remove())

it('contains only the bundles, launcher and package metadata, and is under 5 MiB', () => {
  expect(installation.files.filter(file => !file.startsWith('dist/')).sort()).toEqual([
    'LICENSE',
    'README.md',
    'build/gatehouse.mjs',
    'package.json',
  ])
  expect(installation.files.filter(file => /\.(test|spec)\.|\.(png|map|ts)$/.test(file))).toEqual([])
  expect(installation.size).toBeLessThan(5 * 1024 * 1024)
})

it('installs no other package', async () => {
  const names = await readdir(join(installation.folder, 'node_modules'))
  const reason =
    'libraries are bundled and belong in devDependencies; `dependencies` breaks npm install -g <git URL>'
  expect(
    names.filter(name => !name.startsWith('.')),
    reason,
  ).toEqual(['gatehouse'])
})

it('works on the oldest supported Node', () =>
  exerciseCli(join(installation.folder, 'node_modules/.bin/gatehouse'), pathWithNode('20.12.0'), cluster))
