import { type PageFile, pageFile } from '../files.ts'
import { isOurPage } from './origin.ts'

/** Responds to an `app://gatehouse/…` request with a renderer asset or a plain-text error. */
export async function answerPage(folder: string, url: string, method: string): Promise<PageFile> {
  if (method !== 'GET' && method !== 'HEAD') return refused(405, 'Only GET is allowed.')
  if (!isOurPage(url)) return refused(404, 'Page not found.')
  return pageFile(folder, new URL(url).pathname, [])
}

function refused(status: number, text: string): PageFile {
  return {
    status,
    headers: { 'content-type': 'text/plain; charset=utf-8', 'x-content-type-options': 'nosniff' },
    body: new TextEncoder().encode(text),
  }
}
