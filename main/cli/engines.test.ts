/** Kyverno and Gatekeeper in the CLI, on the sample cluster. */
import { mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, expect, test } from 'vitest'
import { findOpa } from '#main/platform/opa/program.ts'
import { warmCli } from '#test/support/warmCli.ts'

const runCli = warmCli()
const home = mkdtempSync(join(tmpdir(), 'cli-engines-'))
afterAll(() => rmSync(home, { recursive: true, force: true }))

const opa = findOpa('', process.env.PATH ?? '')

const run = (args: readonly string[], input: string, env = {}) =>
  runCli([...args, '-f', '-', '--context', 'sample'], { home, input, env })

test('audits a draft with a PolicyException, a Gatekeeper constraint and a rule that is not evaluated', async () => {
  const draft = `apiVersion: policies.kyverno.io/v1
kind: PolicyException
metadata: {name: notebook, namespace: labs}
spec:
  policyRefs: [{kind: ValidatingPolicy, name: require-owner}]
  matchConditions: [{name: notebook, expression: "object.metadata.name == 'notebook'"}]
---
apiVersion: constraints.gatekeeper.sh/v1beta1
kind: RequiredAnnotation
metadata: {name: cart-contact}
spec:
  match: {kinds: [{apiGroups: [apps], kinds: [Deployment]}], namespaces: [shop], name: cart}
  parameters: {key: contact}
---
apiVersion: kyverno.io/v1
kind: ClusterPolicy
metadata: {name: signed}
spec:
  rules: [{name: any, match: {resources: {kinds: [Deployment]}}, validate: {manifests: {}}}]
`
  const { code, stdout, stderr } = await run(['audit', '--fail-on', 'error', '--fail-on-engines'], draft)
  expect(stdout).toContain('resolved: require-owner: 1 object denied')
  expect(stdout).toContain('new: requiredannotation, cart-contact: 1 object denied')
  expect(stderr).toContain('signed/any was not evaluated')
  expect(code).toBe(1)
})

test.runIf(opa !== null && process.platform !== 'win32')(
  'starts opa once for all documents of a trace',
  async () => {
    const log = join(home, 'opa.log')
    writeFileSync(join(home, 'opa'), `#!/bin/sh\necho "$1" >> '${log}'\nexec '${opa}' "$@"\n`, {
      mode: 0o755,
    })
    const images = ['a.example/app:1', 'registry.lanternfish.example/app:1', 'c.example/app:1']
    const documents = images.map(
      (image, index) => `apiVersion: apps/v1
kind: Deployment
metadata: {name: app-${index}, namespace: labs, annotations: {expires: never}}
spec:
  selector: {matchLabels: {owner: ada}}
  template:
    metadata: {labels: {owner: ada}}
    spec: {containers: [{name: app, image: '${image}'}]}
`,
    )
    const { stdout } = await run(['trace', '-o', 'json'], documents.join('---\n'), { PATH: home })
    const warning = [expect.stringContaining('[labs-registry]')]
    expect(JSON.parse(stdout).traces).toMatchObject([
      { warnings: warning },
      { warnings: [] },
      { warnings: warning },
    ])
    expect(readFileSync(log, 'utf8')).toBe('capabilities\neval\n')
  },
)
