import { existsSync, readFileSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { parse } from 'yaml'
import { formatPath, type KubeObject, ownersAt, readOwnership } from '#shared/kube/index.ts'
import { listChanges } from './changes.ts'
import { compare } from './compare.ts'
import { getDefaultRules } from './defaults.ts'
import { diffLines, foldUnchanged } from './lines.ts'
import { withoutServerFields } from './normalize.ts'
import { printYaml, yamlLines } from './yaml.ts'

const sharedDir = process.env.GATEHOUSE_SHARED ?? join(import.meta.dirname, '../../../shared')
const corpusDir = join(sharedDir, 'corpus/argo-cd')
const hasCorpus = existsSync(corpusDir)
if (!hasCorpus) console.warn(`skipped: no corpus at ${corpusDir}; set GATEHOUSE_SHARED to its parent`)

const readManifest = (name: string): KubeObject =>
  parse(readFileSync(join(corpusDir, name), 'utf8')) as KubeObject

describe.skipIf(!hasCorpus)('Argo CD corpus', () => {
  it('finds the injected caBundle and its field manager', () => {
    const desired = readManifest('diff-desired-vwc.yaml')
    const live = readManifest('diff-live-vwc.yaml')
    const node = compare(withoutServerFields(desired), withoutServerFields(live), {
      defaults: getDefaultRules(live.kind),
    })
    expect(listChanges(node).map(change => formatPath(change.path))).toEqual([
      'webhooks[name=validate.externalsecret.external-secrets.io].clientConfig.caBundle',
    ])
    const owners = ownersAt(readOwnership(live), ['webhooks', 0, 'clientConfig', 'caBundle'])
    expect(owners.map(owner => owner.manager)).toEqual(['external-secrets'])
  })

  it('round-trips and diffs a 1.4 MB CRD', () => {
    const crd = readManifest('crd-applicationsets-huge.yaml')
    const changed = { ...crd, metadata: { ...crd.metadata, labels: { changed: 'yes' } } }
    const startedAt = performance.now()
    const lines = yamlLines(crd)
    const printedAt = performance.now()
    const rows = diffLines(compare(crd, changed))
    const comparedAt = performance.now()
    console.log(
      `1.4 MB CRD: ${lines.length} lines: print ${Math.round(printedAt - startedAt)} ms, compare ${Math.round(comparedAt - printedAt)} ms`,
    )
    expect(parse(printYaml(crd))).toEqual(crd)
    expect(foldUnchanged(rows).filter(segment => segment.type === 'rows')).toHaveLength(1)
  }, 30_000)
})
