/** The input for a SARIF (Static Analysis Results Interchange Format) log. */
export interface SarifRun {
  readonly toolVersion: string
  readonly rules: readonly { readonly id: string; readonly name: string }[]
  readonly results: readonly object[]
  /** Reasons that the results are incomplete. Any entry marks the run as unsuccessful. */
  readonly gaps: readonly string[]
  /** Informational notes about the results. */
  readonly notes: readonly string[]
}

/** Formats one run as a SARIF 2.1.0 log. */
export function formatSarif({ toolVersion, rules, results, gaps, notes }: SarifRun): string {
  const toNotifications = (level: 'warning' | 'note', texts: readonly string[]) =>
    texts.map(text => ({ level, message: { text: escapeSarifText(text) } }))
  const log = {
    $schema: 'https://json.schemastore.org/sarif-2.1.0.json',
    version: '2.1.0',
    runs: [
      {
        tool: { driver: { name: 'Gatehouse', version: toolVersion, rules } },
        invocations: [
          {
            executionSuccessful: gaps.length === 0,
            toolExecutionNotifications: [
              ...toNotifications('warning', gaps),
              ...toNotifications('note', notes),
            ],
          },
        ],
        results,
      },
    ],
  }
  return `${JSON.stringify(log, null, 2)}\n`
}

/**
 * Escapes `[text](url)`, which SARIF viewers render as a link (SARIF 2.1.0, section 3.11.6). Messages contain
 * untrusted cluster data.
 */
export function escapeSarifText(text: string): string {
  return text.replaceAll('](', '\\](')
}
