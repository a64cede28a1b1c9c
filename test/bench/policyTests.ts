/** Times `gatehouse test` on the public CEL suites, and also the Kyverno CLI and gator if they are built. */
import { execFileSync, spawnSync } from 'node:child_process'
import { existsSync, mkdtempSync, readdirSync, readFileSync, rmSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { dirname, join } from 'node:path'
import { findSuites } from '#main/cli/testSuites.ts'
import { findOracleProgram } from '../oracles/controllers.ts'
import { runCli } from '../support/cli.ts'
import { sharedFolder } from '../support/sharedFolder.ts'
import { report } from './figures.ts'

const hasCelTemplate = (suite: string): boolean =>
  readFileSync(join(dirname(suite), 'template.yaml'), 'utf8').includes('K8sNativeValidation')

const suites = [
  {
    id: 'kyverno',
    archive: 'kyverno-policies',
    program: 'kubectl-kyverno',
    command: 'test',
    paths: (root: string): readonly string[] =>
      readdirSync(root)
        .filter(name => /-(cel|vpol|mpol)$/.test(name))
        .map(name => join(root, name)),
  },
  {
    id: 'gatekeeper',
    archive: 'gatekeeper-library',
    program: 'gator',
    command: 'verify',
    paths: (root: string): readonly string[] => findSuites([root]).filter(hasCelTemplate),
  },
] as const

export async function benchPolicyTests(): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'policy-suites-'))
  try {
    for (const { id, archive, program, command, paths } of suites) {
      const file = join(sharedFolder, `suites/${archive}.tar.gz`)
      if (!existsSync(file)) continue
      execFileSync('tar', ['-xzf', file, '-C', folder])
      const args = paths(join(folder, archive))
      const start = performance.now()
      const { code, stderr } = await runCli(['test', ...args], { home: folder })
      const gatehouseMs = performance.now() - start
      // Four of Kyverno's expectations fail; see docs/development/accuracy.md.
      if (code !== 0 && (code !== 1 || stderr !== ''))
        throw new Error(`gatehouse test failed (${code}): ${stderr}`)
      report(`policyTests.${id}`, gatehouseMs / 1000, 's', '30')
      const runner = findOracleProgram(program)
      if (runner === null) continue
      const upstreamStart = performance.now()
      // gator takes one path at a time.
      const runs = program === 'gator' ? args.map(path => [path]) : [args]
      const statuses = runs.map(
        runArgs =>
          spawnSync(runner, [command, ...runArgs], { env: { HOME: folder }, stdio: 'ignore' }).status,
      )
      const upstreamMs = performance.now() - upstreamStart
      if (statuses.some(status => status !== 0)) console.log(`${program} exited with ${statuses.join(', ')}.`)
      report(`policyTests.${id}.${program}`, upstreamMs / 1000, 's')
      report(`policyTests.${id}.ratio`, gatehouseMs / upstreamMs, 'x')
    }
  } finally {
    rmSync(folder, { recursive: true, force: true })
  }
}
