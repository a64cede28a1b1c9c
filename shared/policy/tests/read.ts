import { textAt } from '#shared/kube/index.ts'
import { readGatorSuite } from './gator.ts'
import { readKyvernoTest } from './kyverno.ts'
import { readNativeSuite } from './native.ts'
import { type Suite, SuiteNode, type SuiteSource } from './suite.ts'

/** Reads a suite document and the files that it references. @throws SuiteError */
export function readSuite(document: unknown, source: SuiteSource): Suite {
  const root = new SuiteNode(document)
  // Kyverno still accepts test files without apiVersion and kind.
  const kind = textAt(document, 'kind') || (root.get('policies').isSet ? 'Test' : '')
  if (kind === 'Test') return readKyvernoTest(root, source)
  if (kind === 'Suite') return readGatorSuite(root, source)
  if (kind === 'PolicyTest') return readNativeSuite(root, source)
  throw root.get('kind').error('must be Test (Kyverno), Suite (gator) or PolicyTest')
}
