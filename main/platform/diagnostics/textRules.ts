import { mask } from './mask.ts'

/** Masks one kind of credential, keeping its label for context. */
type RedactionRule = (text: string) => string

function regexRule(pattern: RegExp, replacement: string): RedactionRule {
  return text => text.replace(pattern, replacement)
}

/** A quoted value, up to the next quote with the same level of escaping. */
const quotedValue = String.raw`(?<quote>\\*["'])(?<inner>[^\n]{0,10000}?)(?<!\\)\k<quote>`
/** An unquoted value. `,` or `;` ends it only before a space, quote, key or the end. */
const unquotedValue = String.raw`\\*["']?(?!\[redacted\])(?:[^\s"'\\,;&}]|[,;](?![\s"'\\]|[\w-]+[=:]|$))`

/**
 * Matches `name: value`, `name=value` and `"name":"value"`, escaped or not.
 * @param minLength shorter values are kept, since ordinary messages also use words like "token"
 */
function fieldRule(names: string, minLength: number, flags = 'gi'): RedactionRule {
  const name = String.raw`((?:${names})\\*["']?\s*[:=]\s*)`
  const pattern = new RegExp(`${name}(?:${quotedValue}|${unquotedValue}{${minLength},})`, flags)
  return text =>
    text.replace(pattern, (match: string, ...groups: readonly unknown[]) => {
      const { quote, inner = '' } = groups.at(-1) as { readonly quote?: string; readonly inner?: string }
      if (quote === undefined) return `${groups[0]}${mask}`
      return inner.length < minLength ? match : `${groups[0]}${quote}${mask}${quote}`
    })
}

/** Values of these headers are masked to the end of the line: cookies and schemes have several parts. */
const headerPattern =
  /((?:proxy-)?authorization|(?:set-)?cookie|\bx-[\w-]{0,60}?(?:token|key|secret|password|signature))(\\*["']?\s*[:=]\s*\\*["']?)(?!\[redacted\]$)[^\r\n"'\\]{3,}/gi

/** URL parameters with credentials: OAuth and presigned object store URLs. */
const parameterPattern =
  /([?&](?:[\w-]*token|[\w-]*secret|[\w-]*password|api[-_]?key|key|sig|signature|code|assertion|x-amz-(?:signature|credential|security-token)|x-goog-(?:signature|credential))=)(?!\[redacted\])[^&\s"'\\#]+/gi

/** Matches credential flags, such as `--client-secret X`. */
const flagPattern =
  /((?:^|\s|["'])--?[\w-]*(?:token|password|passwd|secret|api[-_]?key)[\w-]*(?:=|\s+|\\*["'],\s*\\*["']))(?!\[redacted\])(?!-)[^\s"'\\,]+/gi

/** Matches credential variable names, such as `AWS_SECRET_ACCESS_KEY` and `DB_PASS`. */
const variableNames =
  '\\b[A-Z][A-Z0-9_]*(?:TOKEN|SECRET|PASSWORD|PASSWD|PASSPHRASE|CREDENTIALS?|API_?KEY|ACCESS_KEY(?:_ID)?|PRIVATE_KEY)[A-Z0-9_]*|\\b(?:[A-Z][A-Z0-9_]*_)?PASS|\\b[A-Z][A-Z0-9_]*_PWD'

/** Password-like field names, whose values are masked even when short. */
const passwordNames =
  'password|passwd|passphrase|(?<=[_-])(?:pass|pwd)|client[-_]?secret|secret[-_]?(?:access[-_]?)?key|api[-_]?key|client[-_]?key(?:[-_]?data)?|private[-_]?key'

/** An unquoted YAML value, which can contain spaces and runs to the end of the line. */
const yamlLinePattern = new RegExp(
  String.raw`^([ \t]*(?:-[ \t]+)*(?:[\w-]*[-_])?(?:${passwordNames})[ \t]*:[ \t]+)(?!\[redacted\])[^\s"'{[|>&*!][^\n]*`,
  'gim',
)

/** Known token formats: OpenShift, GitHub, GitLab, Slack, AWS, EKS, Google and bootstrap tokens. */
const tokenFormatPattern =
  /\b(?:sha256~[\w-]{20,}|gh[pousr]_\w{20,}|github_pat_\w{20,}|glpat-[\w-]{16,}|xox[abeoprs]-[\w-]{10,}|(?:AKIA|ASIA)[A-Z0-9]{16}|k8s-aws-v1\.[\w-]+|ya29\.[\w-]{20,}|[a-z0-9]{6}\.[a-z0-9]{16})(?![\w.-])/g

/** Redaction rules for free text, applied in order. */
export const textRules: readonly RedactionRule[] = [
  regexRule(/-----BEGIN [A-Z ]*PRIVATE KEY-----[\s\S]*?(?:-----END [A-Z ]*PRIVATE KEY-----|$)/g, mask),
  regexRule(/\b(Bearer|Basic|Negotiate|Digest)\s+(?!\[redacted\])[\w.~+/=-]{6,}/gi, `$1 ${mask}`),
  // A JWT: two base64url JSON objects and a signature.
  regexRule(/\beyJ[\w-]{6,}\.eyJ[\w-]*(?:\.[\w-]*)*/g, mask),
  // Base64-encoded PEM data. The prefix decodes to `-----BEGIN`.
  regexRule(/\bLS0tLS1CRUdJTi[\w+/=]{20,}/g, mask),
  // Credentials in a URL. Passwords may contain unescaped `/` and `@`. Digits before a slash are a port.
  regexRule(
    /\b([a-z][a-z0-9+.-]{0,30}:\/\/)(?!\[redacted\])[^\s/?#@:"'\\]{0,300}:(?!\d{1,5}[/?#])[^\s"'\\]{0,300}@/gi,
    `$1${mask}@`,
  ),
  regexRule(/\b([a-z][a-z0-9+.-]{0,30}:\/\/)(?!\[redacted\])[^\s/?#"'\\]{1,300}@/gi, `$1${mask}@`),
  regexRule(headerPattern, `$1$2${mask}`),
  regexRule(parameterPattern, `$1${mask}`),
  regexRule(flagPattern, `$1${mask}`),
  fieldRule(variableNames, 1, 'g'),
  regexRule(tokenFormatPattern, mask),
  // Validation errors quote the rejected value, which may come from a Secret.
  regexRule(/(Invalid value: )(?:\\*"(?:[^"\\]|\\(?!")){3,}\\*"|'[^'\n]{3,}'|\{[^\n]*)/g, `$1${mask}`),
  fieldRule('(?:id|access|refresh|bearer|session|security)[-_]?token|token', 12),
  regexRule(yamlLinePattern, `$1${mask}`),
  fieldRule(passwordNames, 3),
]
