import { mkdtempSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, describe, expect, it } from 'vitest'
import { warmCli } from '#test/support/warmCli.ts'

const runCli = warmCli()
const folder = mkdtempSync(join(tmpdir(), 'findings-'))
const invalidSnapshot = join(folder, 'invalid.yaml')
const healthySnapshot = join(folder, 'healthy.yaml')
afterAll(() => rmSync(folder, { recursive: true, force: true }))

const policy = (expression: string) => `
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicy
metadata: {name: replicas, creationTimestamp: "2026-01-01T00:00:00Z", uid: "1"}
spec:
  failurePolicy: Fail
  matchConstraints:
    resourceRules: [{operations: [CREATE], apiGroups: [""], apiVersions: [v1], resources: [configmaps]}]
  validations: [{expression: '${expression}'}]
---
apiVersion: admissionregistration.k8s.io/v1
kind: ValidatingAdmissionPolicyBinding
metadata: {name: replicas, creationTimestamp: "2026-01-01T00:00:00Z", uid: "2"}
spec: {policyName: replicas, validationActions: [Deny]}
`

beforeAll(() => {
  writeFileSync(invalidSnapshot, policy('object.data.flag'))
  writeFileSync(healthySnapshot, policy('object.data.flag == "on"'))
})

const run = (...args: readonly string[]) => runCli(['findings', ...args], { home: folder })

describe('gatehouse findings', () => {
  it.each([
    ['an unknown severity', ['--fail-on', 'invalid']],
    ['an unknown output format', ['-o', 'xml']],
    ['a missing snapshot', ['--snapshot', '/does/not/exist']],
    ['--snapshot with --context', ['--snapshot', '/tmp', '--context', 'a']],
    ['an unknown flag', ['--nonsense']],
  ])('prints an error and exits with 2 for %s', async (_name, args) => {
    const { code, stdout, stderr } = await run(...args)
    expect([code, stdout]).toEqual([2, ''])
    expect(stderr).toMatch(/error/)
  })

  it.each([
    // The snapshot has no namespaces or other kinds, so every result is incomplete.
    ['exits with 3 for an incomplete result without --fail-on', invalidSnapshot, [], 3],
    ['exits with 1 for a finding at the threshold', invalidSnapshot, ['--fail-on', 'high'], 1],
    ['exits with 1 for a finding above the threshold', invalidSnapshot, ['--fail-on', 'low'], 1],
    ['exits with 3 for an incomplete result below the threshold', healthySnapshot, ['--fail-on', 'high'], 3],
  ])('%s', async (_name, file, args, code) => {
    const result = await run('--snapshot', file, ...args)
    expect([result.code, result.stderr.includes('incomplete: ')]).toEqual([code, true])
    expect(result.stdout.includes('[expression-invalid]')).toBe(file === invalidSnapshot)
    expect(result.stdout).toMatch(
      file === invalidSnapshot ? /^\d+ findings? \(incomplete\)/ : /^Check incomplete/,
    )
  })

  it('prints versioned JSON with gaps separate from findings', async () => {
    const { stdout } = await run('--snapshot', invalidSnapshot, '-o', 'json')
    const { version, findings, gaps, omitted } = JSON.parse(stdout)
    expect([version, omitted]).toEqual([1, 0])
    expect(Object.keys(findings[0]).join()).toBe('id,key,severity,title,objects,evidence,why,fix,docs')
    expect(Object.keys(findings[0].fix).join()).toMatch(/^words(,diff)?$/)
    expect(findings[0]).toMatchObject({
      id: 'expression-invalid',
      severity: 'high',
      objects: [
        {
          kind: 'ValidatingAdmissionPolicy',
          ref: { name: 'replicas' },
          field: 'spec.validations[0].expression',
        },
      ],
      docs: 'docs/findings.md#expression-invalid',
    })
    expect(gaps.map(({ kind }: { kind: string }) => kind)).toContain('Namespace')
  })

  it('prints SARIF whose results point at their rules', async () => {
    const { stdout } = await run('--snapshot', invalidSnapshot, '-o', 'sarif')
    const log = JSON.parse(stdout)
    const [{ tool, results, invocations }] = log.runs
    expect(invocations[0].toolExecutionNotifications).toContainEqual(
      expect.objectContaining({ level: 'warning' }),
    )
    expect(JSON.stringify(invocations[0].toolExecutionNotifications)).toContain('Namespace')
    expect(log.version).toBe('2.1.0')
    for (const { ruleId, ruleIndex, level } of results) {
      expect(tool.driver.rules[ruleIndex].id).toBe(ruleId)
      expect(['error', 'warning', 'note']).toContain(level)
    }
    expect(results[0].locations[0].logicalLocations[0].fullyQualifiedName).toContain('replicas')
  })

  it('exits with 3 if the cluster is unreachable', async () => {
    const config = join(folder, 'kubeconfig')
    writeFileSync(
      config,
      JSON.stringify({
        apiVersion: 'v1',
        kind: 'Config',
        'current-context': 'a',
        clusters: [{ name: 'c', cluster: { server: 'https://127.0.0.1:1' } }],
        users: [{ name: 'u', user: {} }],
        contexts: [{ name: 'a', context: { cluster: 'c', user: 'u' } }],
      }),
    )
    const { code, stdout, stderr } = await run('--kubeconfig', config)
    expect([code, stdout]).toEqual([3, ''])
    expect(stderr).toContain('error: ')
  })
})

it('counts Kyverno findings toward the exit code only with --fail-on-engines', {
  timeout: 60_000,
}, async () => {
  const file = join(folder, 'kyverno.yaml')
  writeFileSync(
    file,
    '{apiVersion: kyverno.io/v1, kind: ClusterPolicy, metadata: {name: old}, spec: {rules: []}}',
  )
  const args = ['--snapshot', file, '--assume-complete', '--fail-on', 'low']
  const stdout = expect.stringContaining('[kyverno-kind-deprecated]')
  expect(await run(...args)).toMatchObject({ code: 0, stdout })
  expect(await run(...args, '--fail-on-engines')).toMatchObject({ code: 1, stdout })
})
