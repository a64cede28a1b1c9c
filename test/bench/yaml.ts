import { existsSync, readFileSync } from 'node:fs'
import { parse } from 'yaml'
import { compare, diffLines, foldUnchanged, listChanges, yamlLines } from '#shared/diff/index.ts'
import { largeCrdPath } from './corpus.ts'
import { reportSpread } from './figures.ts'

const runs = 9

/** Measures printing a 1.4 MB CRD as YAML, and computing a folded side-by-side diff of it. */
export function benchYaml(): Promise<void> {
  const file = largeCrdPath()
  if (!existsSync(file)) {
    console.log(`yaml: skipped, because ${file} does not exist. Set GATEHOUSE_SHARED to the corpus's parent.`)
    return Promise.resolve()
  }
  const before = parse(readFileSync(file, 'utf8')) as Crd
  const after = structuredClone(before)
  const [version] = after.spec.versions
  if (version === undefined) throw new Error('the CRD has no versions')
  version.schema.openAPIV3Schema.properties.spec.description = 'changed'
  const printTimes: number[] = []
  const diffTimes: number[] = []
  for (let run = 0; run < runs; run++) {
    printTimes.push(measureMs(() => yamlLines(before)))
    diffTimes.push(
      measureMs(() => {
        const node = compare(before, after)
        listChanges(node)
        foldUnchanged(diffLines(node))
      }),
    )
  }
  reportSpread('yaml.lines', printTimes, '500')
  reportSpread('yaml.diff', diffTimes, '1000')
  return Promise.resolve()
}

interface Crd {
  readonly spec: {
    readonly versions: readonly {
      readonly schema: {
        readonly openAPIV3Schema: { readonly properties: { readonly spec: { description?: string } } }
      }
    }[]
  }
}

function measureMs(run: () => unknown): number {
  const start = performance.now()
  run()
  return performance.now() - start
}
