import { globSync, readFileSync } from 'node:fs'
import { dirname, join } from 'node:path'
import { runPackage } from '../../build/run-tool.ts'
import { report } from './figures.ts'

/** Matches the lines that `reportBudget` prints: `figure ID VALUE UNIT must LIMIT`. */
const figureLine = /figure (scenario\.\S+) (\S+) (\S+) must (\S+)/g

/** True if the file, or a suite that it loads, calls `reportBudget`. */
function reportsBudget(file: string): boolean {
  const text = readFileSync(file, 'utf8')
  const suites = text.match(/[\w./]+\.suite\.ts(?='\))/g) ?? []
  return text.includes('reportBudget(') || suites.some(suite => reportsBudget(join(dirname(file), suite)))
}

/** Runs the tests that call `reportBudget`, one at a time, and reports the worst value of each figure. */
export async function benchScenarios(): Promise<void> {
  const runners = [
    ['vitest', ['run', '--reporter=default', '--no-file-parallelism'], 'test'],
    ['playwright', ['test', '--workers=1'], 'spec'],
  ] as const
  for (const [tool, args, suffix] of runners) {
    const files = globSync(`{main,renderer,shared,build,test}/**/*.${suffix}.ts`).filter(reportsBudget)
    const { code, output } = await runPackage(tool, [...args, ...files], {
      quiet: true,
      env: { NO_COLOR: '1', GATEHOUSE_SOAK: '1' },
    })
    for (const [id, lines] of Map.groupBy(output.matchAll(figureLine), ([, id = '']) => id)) {
      const [, , , unit = '', limit] = lines[0] ?? []
      report(id, Math.max(...lines.map(([, , value]) => Number(value))), unit, limit)
    }
    if (code !== 0) throw new Error(`${tool} failed:\n${output.slice(-4000)}`)
  }
}
