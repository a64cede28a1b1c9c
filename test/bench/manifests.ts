import { writeFile } from 'node:fs/promises'
import { join } from 'node:path'
import { pathToFileURL } from 'node:url'
import { manifestLimits } from '../../shared/manifest/index.ts'
import { runCli } from '../support/cli.ts'
import { report } from './figures.ts'
import { withFolder } from './product.ts'

const head = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, namespace: default}\n'
const { bytes, nodes } = manifestLimits

const overLimit = {
  bytes: () => `${head}data:\n  k: |\n${`    ${'0'.repeat(95)}\n`.repeat(1_000_000)}`,
  nodes: () => `${head}x:\n${'- a: 1\n'.repeat(1_200_000)}`,
}

const underLimit = {
  bytes: () => `${head}data:\n  k: |\n${'    0123456789\n'.repeat(bytes / 15 - 100)}`,
  nodes: () => `${head}x:\n${'- a: 1\n'.repeat(nodes / 3 - 100)}`,
}

const commands = { trace: ['trace', '-f'], diff: ['diff', '-f'], snapshot: ['get', 'cm', '--snapshot'] }

/** Peak memory and CPU time of whole commands on input above and just below the size limits. */
export function benchManifests(): Promise<void> {
  return withFolder(async ({ path: home }) => {
    const [file, probe] = [join(home, 'input.yaml'), join(home, 'probe.mjs')]
    // VmHWM, because maxRSS starts at the size of the parent process.
    await writeFile(
      probe,
      `import fs from 'node:fs'
      process.on('exit', () => fs.writeSync(2, fs.readFileSync('/proc/self/status') + 'CPU: ' + process.cpuUsage().user))`,
    )
    const env = { NODE_OPTIONS: `--import=${pathToFileURL(probe)}` }
    for (const [group, inputs, bound] of [
      ['over', overLimit, '400'],
      ['under', underLimit, '1200'],
    ] as const)
      for (const [limit, make] of Object.entries(inputs)) {
        await writeFile(file, make())
        for (const [command, args] of Object.entries(commands)) {
          const id = `manifests.${group}-${limit}.${command}`
          const { stderr } = await runCli([...args, file], { home, env })
          if (/input is too large|larger than the limit/.test(stderr) !== (group === 'over'))
            throw new Error(`${id}: ${stderr}`)
          report(`${id}.memory`, Number(/.*VmHWM:\s*(\d+)/s.exec(stderr)?.[1]) * 1024e-6, 'MB', bound)
          report(`${id}.cpu`, Number(/.*CPU: (\d+)/s.exec(stderr)?.[1]) / 1e6, 's')
        }
      }
  })
}
