import { existsSync, readdirSync } from 'node:fs'
import path from 'node:path'
import { expect, it } from 'vitest'
import { setUpTempFolder } from '#test/support/snapshotReader.ts'

/** Manifests from public projects, kept outside this repository. */
const corpusPath = path.join(
  process.env.GATEHOUSE_SHARED ?? path.join(import.meta.dirname, '../../../../../shared'),
  'corpus',
)
if (!existsSync(corpusPath))
  console.log(`skipped: the corpus is not at ${corpusPath}; set GATEHOUSE_SHARED to its parent folder`)

const folder = setUpTempFolder()

/** These corpus files are intentionally invalid. */
const expectedProblems: Readonly<Record<string, readonly RegExp[]>> = {
  'kubernetes-enhancements/kep3962-sidecar-policy.yaml.invalid': [/:23 Syntax error/],
  'kubernetes-website/broken-failure-policy-ignore-ellipsis.yaml': [
    /ValidatingAdmissionPolicy has no name/,
    /kubectl would ignore/,
    /no apiVersion or no kind/,
  ],
  'kubernetes-website/vwc-match-conditions-authorizer.yaml': [/ValidatingWebhookConfiguration has no name/],
}

const files = existsSync(corpusPath)
  ? readdirSync(corpusPath, { recursive: true, encoding: 'utf8' }).filter(name => /\.yaml/.test(name))
  : []

it.skipIf(files.length === 0)('reads every corpus file and reports only the expected problems', async () => {
  for (const name of files) {
    const { objectCount, problems } = await folder.read([path.join(corpusPath, name)])
    const expected = expectedProblems[name.replaceAll(path.sep, '/')] ?? []
    expect(problems, name).toEqual(expected.map(pattern => expect.stringMatching(pattern)))
    if (expected.length === 0) expect(objectCount, name).toBeGreaterThan(0)
  }
})
