import { appError } from '#shared/errors/index.ts'

/** The limit of `shell.openExternal` on Windows. */
const maxLength = 2081

/**
 * Parses a link from a terminal, converting the host to Punycode and escaping invisible characters. The same
 * URL is shown for confirmation and opened.
 * @throws AppError `invalid`
 */
export function parseExternalLink(text: string): URL {
  const url = URL.parse(text)
  if (url === null || (url.protocol !== 'http:' && url.protocol !== 'https:'))
    throw appError('invalid', 'Cannot open the link: it is not a valid HTTP or HTTPS URL.')
  if (url.href.length > maxLength)
    throw appError(
      'invalid',
      `Cannot open the link: it is longer than ${maxLength} characters. Select and copy it instead.`,
    )
  return url
}
