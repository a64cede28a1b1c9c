import { stripVTControlCharacters } from 'node:util'
import { redactText } from '#main/platform/diagnostics/redact.ts'
import type { OutputPart } from '#shared/ipc/index.ts'

/** Matches an ASCII URL, excluding trailing punctuation. */
const linkPattern = /(https?:\/\/[\w~:/?#[\]@!$&()*+,;=%.|-]*[\w/=&#~-])/

/** Splits a plugin's standard error into text and links, with credentials masked and colors removed. */
export function parsePluginOutput(stderr: string): readonly OutputPart[] {
  const plainText = stripVTControlCharacters(stderr).replace(/\r+\n?/g, '\n')
  return plainText
    .split(linkPattern)
    .map((text, index): OutputPart => {
      const url = index % 2 === 1 ? URL.parse(text) : null
      // A user name in a link can disguise its host.
      if (url === null || url.username !== '' || url.password !== '') return { text: redactText(text) }
      // A device code in a link must stay readable. A link with a credential is masked but still opens.
      const hasCredential = /(token|secret|password|key|signature|credential)=/i.test(text)
      return { text: hasCredential ? redactText(text) : text, url: url.href }
    })
    .filter(({ text }) => text !== '')
}
