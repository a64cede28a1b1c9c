import { formatObjectName } from '#main/features/writes/plan/request.ts'
import type { Consequence } from '#shared/ipc/index.ts'
import { hangingIndent, oneLine } from './terminal.ts'

export function printConsequence({ severity, text, refs, total }: Consequence): void {
  console.error(`${severity === 'info' ? 'note' : severity}: ${hangingIndent(text)}`)
  for (const { kind, ref } of refs) console.error(`  ${oneLine(formatObjectName(kind, ref))}`)
  if (total > refs.length) console.error(`  and ${total - refs.length} more`)
}
