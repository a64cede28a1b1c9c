import type { ClusterSession } from '#main/cluster/session/index.ts'

/** Gets the JSON at any API path, with an optional query, without validating it. @throws AppError */
export async function getJson(
  { session }: { readonly session: ClusterSession },
  url: string,
  purpose: string,
  signal?: AbortSignal,
): Promise<unknown> {
  const [path = '', search = ''] = url.split('?')
  const query = Object.fromEntries(new URLSearchParams(search))
  const request = { method: 'GET', path, query, accept: 'application/json', purpose } as const
  return (await session.request({ ...request, ...(signal && { signal }) })).json()
}
