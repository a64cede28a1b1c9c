import { errorResponse, type StaticResponse, serveStaticFile } from '../staticFiles.ts'
import { isAppUrl } from './origin.ts'

/** Responds to an `app://gatehouse/…` request with a renderer asset or a plain-text error. */
export async function handlePageRequest(
  folder: string,
  url: string,
  method: string,
): Promise<StaticResponse> {
  if (method !== 'GET' && method !== 'HEAD') return errorResponse(405, 'Only GET is allowed.')
  if (!isAppUrl(url)) return errorResponse(404, 'Page not found.')
  return serveStaticFile(folder, new URL(url).pathname, [])
}
