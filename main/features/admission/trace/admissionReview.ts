/** Builds an AdmissionReview and validates its response. Source: apiserver, webhook/request/admissionreview.go. */

import { randomUUID } from 'node:crypto'
import { z } from 'zod'
import { type DirectCall, findReviewVersion } from '#shared/admission/trace/directCall.ts'
import type { WebhookResponse } from '#shared/apiserver/request/types.ts'
import { fieldsOf, isMapping, tryParseJson } from '#shared/kube/index.ts'

export interface AdmissionReview {
  readonly apiVersion: string
  readonly kind: 'AdmissionReview'
  readonly request: Readonly<Record<string, unknown>> & { readonly uid: string }
}

/** The review is always a dry run, even if the traced request is not. */
export function createReview({ webhook, request, object, oldObject }: DirectCall): AdmissionReview {
  const { user, subResource, options, name, namespace, ...attributes } = request
  const { extra, ...userInfo } = user
  return {
    apiVersion: `admission.k8s.io/${findReviewVersion(webhook.reviewVersions.value)}`,
    kind: 'AdmissionReview',
    request: {
      ...attributes,
      uid: randomUUID(),
      ...(subResource !== '' && { subResource, requestSubResource: subResource }),
      ...(name !== '' && { name }),
      ...(namespace !== '' && { namespace }),
      userInfo: { ...userInfo, ...(extra?.size && { extra: Object.fromEntries(extra) }) },
      object,
      oldObject,
      dryRun: true,
      options: { ...fieldsOf(options), dryRun: ['All'] },
    },
  }
}

const responseSchema = z.object({
  uid: z.string().default(''),
  allowed: z.boolean().default(false),
  status: z
    .object({ code: z.int().default(0), reason: z.string().default(''), message: z.string().default('') })
    .prefault({}),
  patch: z.base64().default(''),
  patchType: z.string().optional(),
  warnings: z.array(z.string()).default([]),
  auditAnnotations: z.record(z.string(), z.string()).default({}),
})

const failed = (message: string): WebhookResponse => ({ type: 'failed', message })
const invalid = (message: string): WebhookResponse => failed(`received invalid webhook response: ${message}`)

/** Go decodes null like a missing field. */
const parseWithoutNulls = (text: string): unknown => JSON.parse(text, (_key, value) => value ?? undefined)

/** Messages never quote the body, which can contain Secret values. */
export function readResponse({ apiVersion, kind, request }: AdmissionReview, body: string): WebhookResponse {
  const review = tryParseJson(body, parseWithoutNulls)
  if (!isMapping(review)) return failed('the response is not a JSON object')
  if (review.response === undefined) return invalid('webhook response was absent')
  const { data, error } = responseSchema.safeParse(review.response)
  if (data === undefined)
    return failed(`cannot decode ${['response', error.issues[0]?.path[0] ?? []].flat().join('.')}`)
  const { uid, patch, patchType, ...response } = data
  // The API server does not verify v1beta1 responses.
  if (apiVersion === 'admission.k8s.io/v1') {
    if (uid !== request.uid)
      return invalid(`expected response.uid="${request.uid}", got ${JSON.stringify(uid)}`)
    if (review.apiVersion !== apiVersion || review.kind !== kind)
      return invalid(
        `expected webhook response of ${apiVersion}, Kind=${kind}, got ${review.apiVersion ?? '/'}, Kind=${review.kind ?? ''}`,
      )
    if (patch !== '' && patchType === undefined)
      return invalid('webhook returned response.patch but not response.patchType')
    if (patch === '' && patchType !== undefined)
      return invalid('webhook returned response.patchType but not response.patch')
    if (patchType === '') return invalid('webhook returned invalid response.patchType of ""')
    if (response.allowed && patch !== '' && patchType !== 'JSONPatch')
      return failed(`unsupported patch type ${JSON.stringify(patchType)}`)
  }
  const text = Buffer.from(patch, 'base64').toString()
  return { type: 'responded', ...response, ...(text !== '' && { patch: { text } }) }
}
