/** The MCP tools. Each runs the command of the same name, and can set only the flags that are listed here. */

import { z } from 'zod'
import { maxErrorLength } from '#shared/admission/model/errorText.ts'
import { driftInclusions } from '#shared/drift/types.ts'

interface Tool {
  readonly description: string
  /** Each becomes the flag of the same name. `manifest`, `text` and `files` are the command's input instead. */
  readonly parameters: z.ZodRawShape
  /** The parameters that are arguments instead of flags, in order. */
  readonly positionals?: readonly string[]
}

const wordPattern = /^[\w*/:][\w*/.,:@-]{0,511}$/
const word = (description: string): z.ZodString => z.string().regex(wordPattern).describe(description)
const namespace = z.optional(z.string().regex(/^[a-z\d][a-z\d-]{0,62}$/))
const namespaceFilter = namespace.describe('Only this namespace. Default: all namespaces.')
const fileText = z.string().min(1).max(5_000_000)
const manifest = fileText.describe('YAML or JSON text with one or more objects, not a path')
const relativePath = z.string().regex(/^(\.?\w[\w.-]{0,99}\/){0,9}\.?\w[\w.-]{0,99}$/)

export const tools: Readonly<Record<string, Tool>> = {
  problems: {
    description: 'List what is broken in the cluster, what it blocks, and the root causes.',
    parameters: { namespace: namespaceFilter },
  },
  why: {
    description: 'Find the policy, webhook, quota or RBAC rule behind an error from kubectl or Helm.',
    parameters: {
      text: z.string().min(1).max(maxErrorLength).describe('The error message'),
      namespace: namespace.describe('The namespace of the request, if the error does not name it'),
    },
  },
  trace: {
    description: 'Predict whether admission allows a manifest, step by step. Webhooks are not called.',
    parameters: {
      manifest,
      operation: z.enum(['create', 'update', 'patch', 'delete']).optional().describe('Default: create'),
      namespace: namespace.describe('The namespace of objects that have none'),
      assumeWebhooks: z.enum(['allow', 'deny', 'unknown']).optional().describe('Default: unknown'),
    },
  },
  plan: {
    description:
      'Predict what applying a manifest, deleting objects or draining nodes would break. Changes nothing.',
    parameters: {
      manifest: manifest.optional(),
      delete: z.array(word('KIND/NAME, such as service/web')).max(100).optional(),
      drain: z.array(word('The name of a node')).max(100).optional(),
      namespace: namespace.describe('The namespace of deleted objects, and of objects that have none'),
    },
  },
  audit: {
    description: 'Evaluate the draft policies in a manifest, or the installed ones, on existing objects.',
    parameters: {
      manifest: manifest.optional(),
      policy: word('Policy names, comma-separated').optional(),
      namespace: namespaceFilter,
    },
  },
  test: {
    description: 'Run Kyverno, gator or Gatehouse policy tests without a cluster.',
    parameters: {
      files: z
        .record(relativePath, fileText)
        .refine(files => Object.keys(files).length <= 500, 'Pass at most 500 files.')
        .describe('The text of each suite and of every file that it refers to, by relative path'),
    },
  },
  findings: {
    description: 'Report errors and risks in the webhook and admission policy configuration.',
    parameters: { include: z.optional(z.array(z.enum(['access', 'network']))).describe('Additional checks') },
  },
  'who-can': {
    description: 'List the subjects that RBAC allows to make a request.',
    parameters: {
      verb: word('A verb, or several separated by commas'),
      resource: word('RESOURCE[.GROUP], such as secrets or pods/exec, or a URL path such as /metrics'),
      name: word('The name of one object').optional(),
      namespace: namespace.describe('Default: the namespace of the context'),
      allNamespaces: z.boolean().optional().describe('Include subjects that are allowed in any namespace'),
    },
    positionals: ['verb', 'resource', 'name'],
  },
  network: {
    description: 'List the connections that network policies allow. With from and to, explain one.',
    parameters: {
      from: word('NAMESPACE/KIND/NAME of a workload, an address or a CIDR block').optional(),
      to: word('NAMESPACE/KIND/NAME of a workload or Service, an address or a CIDR block').optional(),
      port: word('For example 443 or 53/UDP').optional(),
      namespace: namespaceFilter,
    },
  },
  'check-upgrade': {
    description: 'Check what new CRDs (manifest) or a newer Kubernetes version (to) would break.',
    parameters: {
      manifest: manifest.optional(),
      to: word('A version such as 1.37').optional(),
      namespace: namespaceFilter,
    },
  },
  drift: {
    description: 'Compare the policies, webhooks, Pod Security, CRDs, Helm releases and RBAC of clusters.',
    parameters: {
      namespace: namespaceFilter,
      include: z
        .optional(z.array(z.enum(driftInclusions)))
        .describe('Also compare the images and versions of applications, or Roles and RoleBindings'),
    },
  },
}

/** Values are joined to their flags, and positionals follow `--`, so that no value can become a flag. */
export function toCommandArgs(name: string, values: Readonly<Record<string, unknown>>): readonly string[] {
  const positionals = tools[name]?.positionals?.filter(key => key in values) ?? []
  const flags = Object.entries(values).flatMap(([key, value]) => {
    const flag = `--${key.replace(/[A-Z]/g, '-$&').toLowerCase()}`
    return positionals.includes(key) ? [] : [value].flat().map(item => `${flag}=${item}`)
  })
  return [...flags, '--', ...positionals.map(key => String(values[key]))]
}
