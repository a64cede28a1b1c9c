import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { expect, it } from 'vitest'
import { connectivityTexts } from '#shared/admission/findings/texts/connectivity.ts'
import { crdTexts } from '#shared/admission/findings/texts/crds.ts'
import { policyEngineTexts } from '#shared/admission/findings/texts/engines.ts'
import { optionalCheckTexts } from '#shared/admission/findings/texts/optional.ts'
import { policyTexts } from '#shared/admission/findings/texts/policies.ts'
import { matchingCheckTexts } from '#shared/admission/findings/texts/reach.ts'
import type { CheckText } from '#shared/admission/findings/texts/text.ts'

const docsPath = join(import.meta.dirname, '../../../docs/reference/findings.md')
const indexPath = join(import.meta.dirname, '../../../docs/findings.md')
const marker =
  '<!-- Generated from shared/admission/findings/texts. To update: npx vitest run -u shared/policy/findings/docs.test.ts -->'

const textsByHeading: Readonly<Record<string, Readonly<Record<string, CheckText>>>> = {
  'Connectivity and certificates': connectivityTexts,
  'Availability, rules and selectors': matchingCheckTexts,
  'Policies, expressions and configuration': policyTexts,
  'CRD versions': crdTexts,
  'Kyverno and Gatekeeper': policyEngineTexts,
  'Access and network (only with `--include`)': optionalCheckTexts,
}

function formatSection([id, { title, severity, description, impact, fix }]: [string, CheckText]): string {
  return `### ${id}\n\n**${title}** (${severity}). ${description}\n\n*Why it matters*: ${impact}\n\n*Fix*: ${fix}`
}

it('generates the check reference in docs/reference/findings.md from the finding texts', async () => {
  const [introduction] = readFileSync(docsPath, 'utf8').split(marker)
  const reference = Object.entries(textsByHeading).flatMap(([heading, texts]) => [
    `## ${heading}`,
    ...Object.entries(texts).map(formatSection),
  ])
  await expect(`${introduction}${[marker, ...reference].join('\n\n')}\n`).toMatchFileSnapshot(docsPath)
})

// Findings print `docs/findings.md#<id>` in JSON and SARIF, so that page needs an anchor for every ID.
it('generates the page that findings link to, with an anchor for each ID', async () => {
  const [introduction] = readFileSync(indexPath, 'utf8').split(marker)
  const entries = Object.values(textsByHeading)
    .flatMap(texts => Object.entries(texts))
    .map(([id, { title }]) => `## ${id}\n\n[${title}](reference/findings.md#${id})`)
  await expect(`${introduction}${[marker, ...entries].join('\n\n')}\n`).toMatchFileSnapshot(indexPath)
})
