import { formatObjectName } from '#main/features/writes/plan/request.ts'
import {
  describeComparison,
  formatDecision,
  type PolicyComparison,
} from '#shared/policy/audit/comparisonVerdict.ts'
import { ExitError } from './exit.ts'
import { printIncomplete } from './incomplete.ts'
import { indentLines, oneLine } from './terminal.ts'

/** @throws ExitError with code 1 if the policies differ, or 3 if the verdict is unknown */
export function printComparison(
  comparison: PolicyComparison,
  assumptions: readonly string[],
  output: string,
): void {
  const { verdict, policies, objects, gaps } = comparison
  const objectLines = objects.flatMap(({ object, decisions }) => [
    '',
    formatObjectName(object.kind, object),
    ...decisions.flatMap((item, side) =>
      indentLines(`${side === 0 ? 'first' : 'second'}: ${formatDecision(item)}`),
    ),
  ])
  const sides = `First: ${policies[0]?.name}. Second: ${policies[1]?.name}.`
  const lines = [...describeComparison(comparison), sides, ...objectLines, '', ...assumptions]
  if (output === 'json') console.log(JSON.stringify({ version: 1, ...comparison, assumptions }, null, 2))
  else console.log(lines.map(oneLine).join('\n'))
  printIncomplete(gaps)
  if (verdict !== 'same') throw new ExitError(verdict === 'different' ? 1 : 3)
}
