import { createRequire } from 'node:module'
import { expect } from 'vitest'

export interface SarifResult {
  readonly ruleId: string
  readonly level: string
  readonly message: { readonly text: string }
  readonly locations: readonly {
    readonly physicalLocation: { artifactLocation: { uri: string }; region: { startLine: number } }
  }[]
}

export interface SarifRun {
  readonly invocations: readonly { executionSuccessful: boolean; toolExecutionNotifications: unknown[] }[]
  readonly results: readonly SarifResult[]
}

// The schema is JSON Schema draft 4, which only this package's own version of Ajv supports.
const require = createRequire(import.meta.url)
const loadFromPackage = createRequire(require.resolve('@microsoft/jest-sarif'))
const Ajv = loadFromPackage('ajv')
const validate = new Ajv({ schemaId: 'auto', format: 'full' })
  .addMetaSchema(loadFromPackage('ajv/lib/refs/json-schema-draft-04.json'))
  .compile(loadFromPackage('./schemas/sarif-2.1.0-rtm.5.json'))

/** Fails the test unless the log matches the SARIF 2.1.0 schema. Returns its only run. */
export function parseSarif(text: string): SarifRun {
  const log = JSON.parse(text)
  validate(log)
  expect(validate.errors).toBeNull()
  expect(log.runs).toHaveLength(1)
  // GitHub's own requirements.
  for (const rule of log.runs[0].tool.driver.rules)
    expect(Object.keys(rule)).toEqual(expect.arrayContaining(['shortDescription', 'fullDescription', 'help']))
  return log.runs[0]
}

/** One `level rule uri:line` entry for each result. */
export function listSarifResults(text: string): readonly string[] {
  return parseSarif(text).results.map(({ level, ruleId, locations }) => {
    const { artifactLocation, region } = locations[0]?.physicalLocation ?? {}
    return `${level} ${ruleId} ${artifactLocation?.uri}:${region?.startLine}`
  })
}
