import { AppError } from '#shared/errors/index.ts'

/** The limit of `shell.openExternal` on Windows. */
const maxLength = 2081

/**
 * Parses a link from a terminal. The result is what the user confirms and what is opened, with its host in
 * Punycode and its invisible characters escaped. @throws AppError `invalid`
 */
export function parseExternalLink(text: string): URL {
  const url = URL.parse(text)
  if (url === null || (url.protocol !== 'http:' && url.protocol !== 'https:'))
    throw new AppError({
      kind: 'invalid',
      message: 'Cannot open the link: it is not a valid HTTP or HTTPS URL.',
    })
  if (url.href.length > maxLength)
    throw new AppError({
      kind: 'invalid',
      message: `Cannot open the link: it is longer than ${maxLength} characters. Select and copy it instead.`,
    })
  return url
}
