import { formatAnnotations } from '#shared/printing/annotations.ts'
import type { CheckReport } from '#shared/printing/results.ts'
import { formatResultsMarkdown } from '#shared/printing/resultsMarkdown.ts'
import { formatSarif } from '#shared/printing/sarif.ts'
import { version } from '../version.ts'

const writers = { sarif: formatSarif, markdown: formatResultsMarkdown, github: formatAnnotations }

/** The output formats for pull requests. See docs/reference/output.md. */
export type CiFormat = keyof typeof writers

export const ciFormats: readonly string[] = Object.keys(writers)

export function isCiFormat(format: string): format is CiFormat {
  return ciFormats.includes(format)
}

export function formatReport(report: CheckReport, format: CiFormat): string {
  return writers[format](report, version).trimEnd()
}
