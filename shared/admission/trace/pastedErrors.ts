/** What `why` and the palette look up for a pasted text. */

import { looksLikeError, maxErrorLength } from '#shared/admission/model/errorText.ts'
import { type Denial, findDenials, findNamespace } from './denials.ts'

/** The denials in the text. Any other error becomes one entry, which is resolved against the cluster's objects. */
export function findPastedErrors(text: string): readonly Denial[] {
  const denials = findDenials(text)
  if (text.length > maxErrorLength || denials.some(({ isWarning }) => !isWarning)) return denials
  const hasError =
    denials.length === 0 ? looksLikeError(text) : /^(error\b|The \w+ "[^"]*" is invalid)/im.test(text)
  if (!hasError) return denials
  const attribution = { phase: 'builtIn', kind: '', name: '', failure: { type: 'other' } } as const
  return [
    ...denials,
    {
      attribution,
      isWarning: false,
      compactPhrase: '',
      message: '',
      namespace: findNamespace(text),
      name: '',
      user: '',
      spans: [],
    },
  ]
}
