import { appError } from '#shared/errors/index.ts'
import type { Resource } from '#shared/kube/index.ts'
import type { ApiClient, ListOptions, ObjectList } from './types.ts'

/**
 * Yields the pages of a list. It ends without an error only after the last page, so a loop that finishes has
 * seen every object.
 * @param readPage receives an empty token for the first page
 * @throws the error of `readPage`, or AppError `serverFault` if the list would never end
 */
export async function* listPages<Page extends { readonly continue: string }>(
  readPage: (continueToken: string) => Promise<Page>,
): AsyncGenerator<Page, undefined> {
  const usedTokens = new Set<string>()
  let continueToken = ''
  do {
    const page = await readPage(continueToken)
    continueToken = page.continue
    if (usedTokens.has(continueToken))
      throw appError(
        'serverFault',
        'The API server response is not a valid list: it repeats a continue token.',
      )
    usedTokens.add(continueToken)
    yield page
  } while (continueToken !== '')
}

/** `listPages` for JSON objects. `limit` is the size of a page. @throws AppError */
export function listObjectPages(
  api: Pick<ApiClient, 'list'>,
  resource: Resource,
  options: Omit<ListOptions, 'continue'>,
): AsyncGenerator<ObjectList, undefined> {
  return listPages(token => api.list(resource, { ...options, continue: token }))
}
