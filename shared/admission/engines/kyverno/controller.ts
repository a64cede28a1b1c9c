/** The settings in the Deployment of Kyverno's admission controller. */

import { at, listAt, listObjects, stringsOf, textAt } from '#shared/kube/index.ts'
import type { EngineObjects } from '../model.ts'
import { findWebhookNamespace } from '../webhookNamespace.ts'

/** Kyverno 1.19, which is assumed where there is no controller, as in policy tests. */
const modeledMinor = 19

export interface Controller {
  readonly namespace: string
  /** The 19 of 1.19. Null if unknown. */
  readonly minor: number | null
  /** The name of Kyverno's ConfigMap. Null if unknown. */
  readonly configName: string | null
  /** The command line, or null if the Deployment was not found. */
  readonly args: readonly string[] | null
}

export function readController(source: EngineObjects): Controller {
  const webhookNamespace = findWebhookNamespace(source, /^kyverno-/)
  const namespace = webhookNamespace ?? 'kyverno'
  const lookup = listObjects(source, { group: 'apps', version: 'v1', kind: 'Deployment' }, namespace)
  const container = (lookup.state === 'known' ? lookup.items : [])
    .flatMap(item => listAt(item, 'spec', 'template', 'spec', 'containers'))
    .find(item => textAt(item, 'name') === 'kyverno')
  if (container === undefined) {
    const isAbsent = webhookNamespace !== null && lookup.state === 'known' && lookup.error === undefined
    return {
      namespace,
      args: null,
      minor: isAbsent ? modeledMinor : null,
      configName: isAbsent ? 'kyverno' : null,
    }
  }
  const minor = /:v?1\.(\d+)\.\d[^/]*$/.exec(textAt(container, 'image'))?.[1]
  const variable = listAt(container, 'env').findLast(item => textAt(item, 'name') === 'INIT_CONFIG')
  return {
    namespace,
    minor: minor === undefined ? null : Number(minor),
    configName: at(variable, 'valueFrom') ? null : textAt(variable, 'value') || 'kyverno',
    args: stringsOf(listAt(container, 'args')),
  }
}

function getFlag(args: readonly string[], name: string): string | undefined {
  const index = args.findLastIndex(arg => arg.replace(/^--?/, '').split('=')[0] === name)
  if (index < 0) return undefined
  return args[index]?.split('=')[1] ?? (name.startsWith('enable') ? 'true' : args[index + 1])
}

/** See `Installation.exceptionNamespace`. Source: kyverno, cmd/internal/engine.go and pkg/cel/engine/exception.go. */
export function getExceptionNamespace({ args, minor }: Controller, isLegacy: boolean): string | null {
  if (args === null) return null
  if (!/^(true|t|1)$/i.test(getFlag(args, 'enablePolicyException') ?? '')) return ''
  const namespace = getFlag(args, 'exceptionNamespace')
  if (namespace || !isLegacy) return namespace || '*'
  // Since 1.13, kyverno.io exceptions need both flags.
  if (minor === null) return null
  return minor >= 13 ? '' : '*'
}
