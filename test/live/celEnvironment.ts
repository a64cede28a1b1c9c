import { types } from '#shared/cel/check/types.ts'
import { type CompiledExpression, Environment, type Evaluation } from '#shared/cel/environment.ts'
import {
  admissionStructs,
  createTypeProvider,
  namespaceType,
  requestType,
} from '#shared/cel/kubernetes/structs.ts'
import { authorizerType } from '#shared/cel/libraries/authorizer.ts'
import { kubernetesLibraries } from '#shared/cel/libraries/index.ts'
import { fromJson } from '#shared/cel/values/json.ts'

const variables = new Map([
  ['object', types.dyn],
  ['oldObject', types.dyn],
  ['params', types.dyn],
  ['request', requestType],
  ['namespaceObject', namespaceType],
  ['authorizer', authorizerType],
])

/** A minor version high enough to enable every library. */
const latestMinor = 99

const environments = new Map<number, Environment>()

/** Returns the policy environment for a server version. */
export function getEnvironment(version: string, isNew: boolean): Environment {
  const minor = isNew ? Number(version.split('.')[1]) : latestMinor
  const cached = environments.get(minor)
  if (cached !== undefined) return cached
  const environment = new Environment({
    minor,
    variables,
    libraries: kubernetesLibraries,
    provider: createTypeProvider(admissionStructs),
  })
  environments.set(minor, environment)
  return environment
}

/** Evaluates against `object`. The other variables are null, as in the oracle. */
export function evaluateOn(object: unknown, compiled: CompiledExpression): Evaluation {
  const value = fromJson(object)
  const resolve = (name: string) => (name === 'object' ? value : variables.has(name) ? null : undefined)
  return compiled.evaluate({ activation: { resolve } })
}
