/**
 * Lines of a text that could make it a Secret. YAML has many ways to write a kind, so that the word counts wherever
 * it is no part of a sentence, with characters escaped or a line broken in it too: rather one draft too many is not
 * kept on disk.
 */
export function signsOfSecrets(text: string): readonly string[] {
  const plain = unescaped(text)
  return sign.test(plain) ? plain.split('\n').filter(line => sign.test(line)) : []
}

const sign = /\b(?:Secret(?:List)?|stringData)\b(?<!\s[A-Za-z]+ \w+)(?!\.| [A-Za-z])/

function unescaped(text: string): string {
  if (!text.includes('\\')) return text
  return text
    .replaceAll(/\\\r?\n[ \t]*/g, '')
    .replaceAll(
      /\\(?:x([0-9a-f]{2})|u00([0-9a-f]{2})|U000000([0-9a-f]{2}))/gi,
      (_whole, ...codes: unknown[]) =>
        String.fromCharCode(
          Number.parseInt(codes.slice(0, 3).find(code => typeof code === 'string') as string, 16),
        ),
    )
}
