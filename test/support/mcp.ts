import { Client } from '@modelcontextprotocol/client'
import { StdioClientTransport } from '@modelcontextprotocol/client/stdio'
import { expect } from 'vitest'
import { builtCli, type CliResult, isolatedEnv } from './cli.ts'
import { boundPolicy, createRule, gadget, gadgetCrd, toManifest } from './upgradeObjects.ts'

export interface ToolResult {
  readonly isError: boolean
  readonly texts: readonly string[]
}

export interface McpClient {
  readonly client: Client
  call(name: string, args?: object): Promise<ToolResult>
}

/** Starts the built `gatehouse mcp`. Close `client` to stop it. */
export async function connectMcp(args: readonly string[], home: string, cli = builtCli): Promise<McpClient> {
  const client = new Client({ name: 'test', version: '0' })
  const server = {
    command: process.execPath,
    args: [cli, 'mcp', ...args],
    env: isolatedEnv(home),
    cwd: home,
  }
  await client.connect(new StdioClientTransport({ ...server, stderr: 'ignore' }))
  return {
    client,
    async call(name, toolArgs = {}) {
      const { isError, content } = await client.callTool({ name, arguments: { ...toolArgs } })
      return {
        isError: isError === true,
        texts: content.map(item => (item.type === 'text' ? item.text : '')),
      }
    },
  }
}

const namespace = 'mcp'
const configMap = (name: string) => ({ apiVersion: 'v1', kind: 'ConfigMap', metadata: { name, namespace } })
const inNamespace = { namespaceSelector: { matchLabels: { 'kubernetes.io/metadata.name': namespace } } }

function policyFor(resource: string, name: string, expression: string, messageExpression?: string): object[] {
  const matchConstraints = { ...inNamespace, resourceRules: [createRule(['v1'], '', resource)] }
  const spec = { matchConstraints, validations: [{ expression, messageExpression }] }
  return boundPolicy(name, {}, { spec })
}

const namePolicy = policyFor('configmaps', 'mcp-names', "object.metadata.name != 'bad'")
const secretValue = 'correct-horse-battery'
export const secretValues: readonly string[] = [secretValue, btoa(secretValue)]

/** What the calls below expect in the cluster. */
export const mcpObjects: readonly object[] = [
  {
    apiVersion: 'v1',
    kind: 'Namespace',
    metadata: { name: namespace, labels: inNamespace.namespaceSelector.matchLabels },
  },
  configMap('settings'),
  { ...configMap('password'), kind: 'Secret', data: { password: btoa(secretValue) } },
  ...namePolicy,
  ...policyFor(
    'secrets',
    'mcp-secrets',
    "object.metadata.name != 'password' || object.data.password == ''",
    'string(object.data.password)',
  ),
  gadgetCrd(),
  gadget('large', { size: 9 }, 'v1', namespace),
]

/** A draft whose verdict would reveal the first character of the Secret. */
export const secretDraft = toManifest(
  ...policyFor('secrets', 'mcp-draft', "!object.data.password.startsWith('Y')"),
)

export const suiteFiles: Readonly<Record<string, string>> = {
  'policies/names.yaml': toManifest(...namePolicy),
  'gatehouse-test.yaml': toManifest({
    ...{ apiVersion: 'gatehouse/v1', kind: 'PolicyTest', objects: ['policies'] },
    tests: [{ name: 'denies bad', object: configMap('bad'), expect: { verdict: 'denied' } }],
  }),
}

interface ToolCase {
  /** The equivalent command. Its first word is the tool. */
  readonly command: string
  readonly args: Readonly<Record<string, unknown>>
  /** Text that shows that the result is not empty. */
  readonly contains: string
}

const denial = "ValidatingAdmissionPolicy 'mcp-names' with binding 'mcp-names' denied request: no"
const newSecret = { ...configMap('new'), kind: 'Secret', stringData: {} }
const smallerCrd = gadgetCrd({ fields: { size: { type: 'integer', maximum: 5 } } })

/** One call for each tool that reads one cluster. */
export const toolCases: readonly ToolCase[] = [
  { command: 'problems -n mcp', args: { namespace }, contains: '"problems"' },
  { command: 'why', args: { text: denial }, contains: 'mcp-names' },
  {
    command: 'trace -f - --assume-webhooks allow',
    args: { manifest: toManifest(configMap('bad'), newSecret), assumeWebhooks: 'allow' },
    contains: '"verdict": "denied"',
  },
  {
    command: 'audit -f - -n mcp',
    args: { manifest: toManifest(...policyFor('configmaps', 'mcp-draft', 'false')), namespace },
    contains: '"name": "settings"',
  },
  { command: 'audit --policy mcp-secrets', args: { policy: 'mcp-secrets' }, contains: '"name": "password"' },
  { command: 'findings --include network', args: { include: ['network'] }, contains: '"findings"' },
  {
    command: 'who-can get,list secrets password -A',
    args: { name: 'password', verb: 'get,list', resource: 'secrets', allNamespaces: true },
    contains: 'system:masters',
  },
  { command: 'network -n mcp', args: { namespace }, contains: '"connections"' },
  { command: 'check-upgrade -f -', args: { manifest: toManifest(smallerCrd) }, contains: 'cannotRecreate' },
  { command: 'check-upgrade --to 1.37', args: { to: '1.37' }, contains: '"blockers"' },
]

/** Calls a tool, runs its command, and expects the same JSON and exit code, without a Secret value. */
export async function expectSameAsCli(
  mcp: McpClient,
  { command, args, contains }: ToolCase,
  runCli: (args: readonly string[], input: string) => Promise<CliResult>,
): Promise<void> {
  const words = command.split(' ')
  const [{ isError, texts }, cli] = await Promise.all([
    mcp.call(words[0] ?? '', args),
    runCli([...words, '-o', 'json'], String(args.manifest ?? args.text ?? '')),
  ])
  expect(JSON.parse(texts[0] ?? '')).toEqual({ ...JSON.parse(cli.stdout), counts: expect.any(Object) })
  expect(cli.stdout).toContain(contains)
  expect(texts[1]).toMatch(new RegExp(`^Exit code ${cli.code}\\b`))
  expect(texts[1]).not.toMatch(/ …$/m)
  expect(isError).toBe(false)
  for (const value of secretValues) expect(texts.join()).not.toContain(value)
}
