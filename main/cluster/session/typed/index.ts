/**
 * Fixed-shape requests, built by the typed API classes of @kubernetes/client-node. Callers send them through the
 * session, so authentication and read-only mode apply. The classes load on first use. Never pass a user's manifest
 * here: the library's serializer drops fields that it does not know.
 */
import type {
  AuthenticationV1TokenRequest,
  V1SelfSubjectAccessReviewSpec,
  V1SubjectAccessReviewSpec,
} from '@kubernetes/client-node'
import type { RequestContext } from '@kubernetes/client-node/dist/gen/http/http.js'
import type { ObjectRef } from '#shared/kube/index.ts'

interface TypedRequest {
  readonly method: 'POST'
  readonly path: string
  readonly accept: string
  readonly contentType: string
  readonly body: string
}

const authenticationV1 = 'authentication.k8s.io/v1'
const authorizationV1 = 'authorization.k8s.io/v1'

export async function selfReviewRequest(): Promise<TypedRequest> {
  const { authenticationApi } = await import('./reviewApis.ts')
  const review = { apiVersion: authenticationV1, kind: 'SelfSubjectReview' }
  return toRequest(await authenticationApi.createSelfSubjectReview(review))
}

export async function selfAccessReviewRequest(spec: V1SelfSubjectAccessReviewSpec): Promise<TypedRequest> {
  const { authorizationApi } = await import('./reviewApis.ts')
  const review = { apiVersion: authorizationV1, kind: 'SelfSubjectAccessReview', spec }
  return toRequest(await authorizationApi.createSelfSubjectAccessReview(review))
}

export async function accessReviewRequest(spec: V1SubjectAccessReviewSpec): Promise<TypedRequest> {
  const { authorizationApi } = await import('./reviewApis.ts')
  const review = { apiVersion: authorizationV1, kind: 'SubjectAccessReview', spec }
  return toRequest(await authorizationApi.createSubjectAccessReview(review))
}

export async function selfRulesReviewRequest(namespace: string): Promise<TypedRequest> {
  const { authorizationApi } = await import('./reviewApis.ts')
  const review = { apiVersion: authorizationV1, kind: 'SelfSubjectRulesReview', spec: { namespace } }
  return toRequest(await authorizationApi.createSelfSubjectRulesReview(review))
}

export async function tokenRequest(
  { name, namespace }: ObjectRef,
  spec: NonNullable<AuthenticationV1TokenRequest['spec']>,
): Promise<TypedRequest> {
  const { core } = await import('./coreApi.ts')
  const body = { apiVersion: authenticationV1, kind: 'TokenRequest', spec }
  return toRequest(await core.createNamespacedServiceAccountToken(name, namespace, body))
}

function toRequest(context: RequestContext): TypedRequest {
  return {
    method: 'POST',
    path: new URL(context.getUrl()).pathname,
    accept: 'application/json',
    contentType: 'application/json',
    body: String(context.getBody()),
  }
}
