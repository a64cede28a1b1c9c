/** The npm package, installed outside the checkout. `npm run soak -- --install` has the full matrix. */
import { readdir } from 'node:fs/promises'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import type { Cluster } from '../cluster/harness/index.ts'
import { exerciseCli, pathWithNode } from '../support/exerciseCli.ts'
import { type Installation, installTarball } from '../support/install.ts'
import { sharedCluster } from './sharedCluster.ts'

let cluster: Cluster
let installed: Installation

beforeAll(async () => {
  cluster = sharedCluster()
  installed = await installTarball()
})
afterAll(() => installed?.remove())

it('contains only the bundles and the launcher', () => {
  expect(installed.files.filter(file => !file.startsWith('dist/')).sort()).toEqual([
    'LICENSE',
    'README.md',
    'build/gatehouse.mjs',
    'package.json',
  ])
  expect(installed.files.filter(file => /\.(test|spec)\.|\.(png|map|ts)$/.test(file))).toEqual([])
  expect(installed.size).toBeLessThan(5 * 1024 * 1024)
})

it('installs no other package', async () => {
  const names = await readdir(join(installed.folder, 'node_modules'))
  const reason =
    'libraries are bundled and belong in devDependencies; `dependencies` breaks npm install -g <git URL>'
  expect(
    names.filter(name => !name.startsWith('.')),
    reason,
  ).toEqual(['gatehouse'])
})

it('works on the oldest supported Node', () =>
  exerciseCli(join(installed.folder, 'node_modules/.bin/gatehouse'), pathWithNode('20.12.0'), cluster))
