import { join } from 'node:path'

/** The path of the corpus's 1.4 MB CRD, which may not exist. `GATEHOUSE_SHARED` overrides the root. */
export function largeCrdPath(): string {
  const sharedDir = process.env.GATEHOUSE_SHARED ?? join(import.meta.dirname, '../../../shared')
  return join(sharedDir, 'corpus/argo-cd/crd-applicationsets-huge.yaml')
}
