import { parseAnsiLine } from '#shared/logs/ansi.ts'
import { compileSearch } from '#shared/logs/filter.ts'
import { detectLevel } from '#shared/logs/levels.ts'
import { report } from './figures.ts'

type Workload = (size: number) => unknown

const esc = '\u001b'
const sequences = [
  ...['\u0090', '\u0098', '\u009d', '\u009e', '\u009f', '\u009b'],
  ...['P', ']', '[', '(', ''].map(suffix => esc + suffix),
  ...['\u009dx\u0090', `\u009d${esc}`, '\u0090\u009c', `${esc}]\u009d\u0007`],
  ...['K', '1K', '31m', '1;2'].map(code => `${esc}[${code}`),
  ...['x\r', 'x\b', `x${esc}[1K`, `\bx${esc}[1K`, `x\b${esc}[K`, `x\r${esc}[2K`],
]

/** Growth in CPU time for a malformed log line four times as long: about 4 if linear, 16 if quadratic. */
export async function benchLogScaling(): Promise<void> {
  const row = `${'x'.repeat(1000)}\u0007`
  const search = compileSearch({ text: '(a+)+$', isPattern: true, isCaseSensitive: true })
  const cases: Readonly<Record<string, readonly Workload[]>> = {
    ansi: sequences.map(sequence => size => parseAnsiLine(sequence.repeat(size))),
    erase: ['1', '2', '0', ''].map(
      mode => size => parseAnsiLine(`x\b${row.repeat(size / 1000)}${`${esc}[${mode}K`.repeat(size)}`),
    ),
    level: ['{"', '[', '\\', ' ', '\\"', '{"level":'].flatMap(part =>
      ['', '{"a":"'].map(prefix => (size: number) => detectLevel(prefix + part.repeat(size))),
    ),
    search: [size => search?.(`${'a'.repeat(size)}!`)],
  }
  for (const [name, workloads] of Object.entries(cases))
    report(`logs.growth.${name}`, Math.max(...workloads.map(measureGrowth)), 'times', '9')
}

function measureGrowth(workload: Workload): number {
  let size = 1024
  while (bestTimeMs(workload, size) < 6 && size < 2 ** 18) size *= 2
  return bestTimeMs(workload, 4 * size) / Math.max(1, bestTimeMs(workload, size))
}

function bestTimeMs(workload: Workload, size: number): number {
  const times = Array.from({ length: 5 }, () => {
    const start = process.cpuUsage()
    workload(size)
    const { user, system } = process.cpuUsage(start)
    return (user + system) / 1000
  })
  return Math.min(...times)
}
