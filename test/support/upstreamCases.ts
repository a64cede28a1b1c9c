import { readFileSync } from 'node:fs'
import { parseAllDocuments } from 'yaml'
import type { KubeObject } from '#shared/kube/index.ts'

/** The objects in files of `test/cases/upstream`. */
export function readUpstreamCases(...names: readonly string[]): readonly KubeObject[] {
  return names
    .flatMap(name =>
      parseAllDocuments(readFileSync(new URL(`../cases/upstream/${name}.yaml`, import.meta.url), 'utf8')),
    )
    .map(document => document.toJS())
}
