import { join } from 'node:path'

/** The path of the corpus's 1.4 MB CRD, which may not exist. `GATEHOUSE_SHARED` overrides the root. */
export function largeDefinition(): string {
  const shared = process.env.GATEHOUSE_SHARED ?? join(import.meta.dirname, '../../../shared')
  return join(shared, 'corpus/argo-cd/crd-applicationsets-huge.yaml')
}
