import { kyverno } from '#shared/admission/engines/kyverno/engine.ts'
import type { EngineObjects } from '#shared/admission/engines/model.ts'
import { appError } from '#shared/errors/index.ts'
import { apiVersionOf, type KubeObject, listAt } from '#shared/kube/index.ts'
import { addItem, listAll, setField, toChanges, toExceptionName, withReason } from './objects.ts'
import type { Exemption, RolloutChange } from './types.ts'

const kind = 'PolicyException'

/** Creates or replaces a PolicyException in a namespace from which Kyverno accepts it. */
export function writeException(
  { group, policy, spec }: Readonly<{ group: string; policy: string; spec: object }>,
  exemption: Exemption,
  source: EngineObjects,
): RolloutChange {
  const versions = source.servedApis.resources.filter(item => item.group === group && item.kind === kind)
  const info = versions.find(({ preferred }) => preferred) ?? versions[0]
  if (info === undefined) throw appError('gone', `The cluster has no CRD for ${kind} (${group}).`)
  const allowed = kyverno.read([], source, false).exceptionNamespace(group === 'kyverno.io')
  const namespace = allowed && allowed !== '*' ? allowed : exemption.namespace || 'kyverno'
  const name = toExceptionName(exemption, policy)
  const existing = listAll(source, group, kind, namespace).find(({ metadata }) => metadata.name === name)
  const base = existing ?? { apiVersion: apiVersionOf(info), kind, metadata: { name, namespace } }
  const changes = toChanges(existing ?? null, withReason(replaceSpec(base, spec), exemption))
  return { changes, warnings: allowed === '*' ? [] : [describeRestriction(allowed)] }
}

/** Keeps the Pod Security controls that an earlier exception lifted, unless the new one lifts the whole rule. */
function replaceSpec(exception: KubeObject, spec: object): KubeObject {
  const path = ['spec', 'podSecurity']
  const replaced: KubeObject = { ...exception, spec }
  const controls = listAt(replaced, ...path)
  if (controls.length === 0) return replaced
  const earlier = setField(replaced, path, listAt(exception, ...path))
  return controls.reduce<KubeObject>((result, control) => addItem(result, path, control), earlier)
}

function describeRestriction(allowed: string | null): string {
  if (allowed === null) return 'Could not check whether Kyverno has exceptions turned on.'
  return allowed === ''
    ? 'Exceptions are turned off, so this one has no effect. Start Kyverno with --enablePolicyException and --exceptionNamespace.'
    : `Kyverno accepts exceptions only from namespace ${allowed}, so this one is created there.`
}
