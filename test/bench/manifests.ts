import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { manifestLimits } from '#shared/manifest/limits.ts'
import { measureCommand } from './cost.ts'
import { report } from './figures.ts'
import { configMap } from './oversizedInputs.ts'
import { withFolder } from './product.ts'

const { bytes, nodes } = manifestLimits

const inputs = {
  bytes: () => `${configMap}data:\n  k: |\n${'    0123456789\n'.repeat(bytes / 15 - 100)}`,
  nodes: () => `${configMap}x:\n${'- a: 1\n'.repeat(nodes / 3 - 100)}`,
}

const commands = { trace: ['trace', '-f'], diff: ['diff', '-f'], snapshot: ['get', 'cm', '--snapshot'] }

/** Peak memory and CPU time of whole commands on input just below the size limits. */
export function benchManifests(): Promise<void> {
  return withFolder(async ({ path: home }) => {
    const file = join(home, 'input.yaml')
    for (const [limit, make] of Object.entries(inputs)) {
      await writeFile(file, make())
      for (const [command, args] of Object.entries(commands)) {
        const id = `manifests.under-${limit}.${command}`
        const { cpuSeconds, peakMb, output } = await measureCommand([...args, file], home)
        if (/input is too large|larger than the limit/.test(output)) throw new Error(`${id} was rejected`)
        report(`${id}.memory`, peakMb, 'MB', '1200')
        report(`${id}.cpu`, cpuSeconds, 's')
      }
    }
  })
}
