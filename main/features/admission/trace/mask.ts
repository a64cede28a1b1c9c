import { collectSecretValues, createTextMasker, maskSecrets } from '#main/platform/secrets/index.ts'
import type { Trace } from '#shared/apiserver/request/types.ts'
import { type KubeObject, mapStrings, textAt } from '#shared/kube/index.ts'
import { containsSecretData } from '#shared/secrets/index.ts'

/**
 * Masks the Secrets in a trace, and any text that contains their values.
 * @param inputs all objects that the trace was computed from
 */
export function maskTrace(trace: Trace, inputs: Iterable<KubeObject>): Trace {
  const values = collectSecretValues([...trace.objects, ...inputs])
  if (values.size === 0) return trace
  const maskText = createTextMasker(values)
  // Expression results are already masked. This covers messages from the API server and webhooks.
  const mask = ({ objects, pods, ...rest }: Trace): Trace => ({
    ...(mapStrings(rest, maskText) as typeof rest),
    objects: maskObjects(objects, maskText),
    // The Pod is built from the mutated workload, so even its first version may contain Secret values.
    ...(pods === undefined
      ? {}
      : { pods: { ...mask(pods), objects: mapStrings(pods.objects, maskText) as Trace['objects'] } }),
  })
  return mask(trace)
}

/** The first object is the submitted one. Later ones may contain values that a mutation took from a Secret. */
function maskObjects(objects: Trace['objects'], maskText: (text: string) => string): Trace['objects'] {
  const submittedTexts = new Set<string>()
  return objects.map((object, index) => {
    const redacted = maskSecrets(object)
    if (index === 0)
      mapStrings(redacted, text => {
        submittedTexts.add(text)
        return text
      })
    const result =
      index === 0
        ? redacted
        : mapStrings(redacted, text => (submittedTexts.has(text) ? text : maskText(text)))
    return result as Trace['objects'][number]
  })
}

/** Whether an object is a Secret, or contains Secret data or a token. */
export function containsCredential(object: unknown): boolean {
  return textAt(object, 'kind') === 'Secret' || containsSecretData(object)
}
