import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { connectMcp } from '../support/mcp.ts'
import { shapeOf } from './observe.ts'

export interface ToolContract {
  readonly name: string
  readonly required: readonly string[]
  /** The parameters, and the exit code and JSON fields of one result. */
  readonly contract: readonly string[]
}

const inputPath = (name: string) => join(import.meta.dirname, 'inputs', name)
const read = (name: string) => readFileSync(inputPath(name), 'utf8')

const toolArgs: Record<string, object> = {
  why: { text: "ValidatingAdmissionPolicy 'no-data' with binding 'no-data' denied request: no" },
  trace: { manifest: read('configmap.yaml'), assumeWebhooks: 'allow' },
  plan: { manifest: read('configmap.yaml') },
  audit: { manifest: read('policy.yaml') },
  test: {
    files: {
      'gatehouse-test.yaml': read('policy-test.yaml'),
      'policy.yaml': read('policy.yaml'),
      'configmap.yaml': read('configmap.yaml'),
    },
  },
  'who-can': { verb: 'get', resource: 'secrets', allNamespaces: true },
  'check-upgrade': { manifest: read('crd.yaml') },
}

/** Calls every tool of a server that has two snapshots. */
export async function observeMcp(home: string, cli?: string): Promise<readonly ToolContract[]> {
  const snapshots = ['staging.yaml', 'production.yaml'].flatMap(name => ['--snapshot', inputPath(name)])
  const mcp = await connectMcp([...snapshots, '--assume-complete'], home, cli)
  try {
    const contracts: ToolContract[] = []
    for (const { name, inputSchema } of (await mcp.client.listTools()).tools) {
      const { properties = {}, required = [] } = inputSchema
      const {
        isError,
        texts: [json = '', status = ''],
      } = await mcp.call(name, toolArgs[name])
      if (isError) throw new Error(`${name}: ${json} ${status}`)
      const parameters = Object.entries(properties).map(
        ([key, schema]) => `parameter ${key}: ${Object(schema).type}`,
      )
      const exitCode = /^Exit code \d+/.exec(status)?.[0] ?? status
      contracts.push({
        name,
        required,
        contract: [...parameters, exitCode, ...new Set(shapeOf(JSON.parse(json), ''))],
      })
    }
    return contracts
  } finally {
    await mcp.client.close()
  }
}
