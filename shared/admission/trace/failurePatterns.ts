/** Errors that are not admission denials. Quantifiers must be bounded to keep matching linear. */
import type { Attribution, Failure, MessagePattern } from './attribution.ts'

const failed = (failure: Failure): Attribution => ({ phase: 'builtIn', kind: '', name: '', failure })
const discovery = ([group = '', version = '']: readonly string[]) =>
  failed({ type: 'discovery', group, version })

/** Sources: apiextensions-apiserver, client-go's discovery package, and Helm's pkg/action. */
export const failurePatterns: readonly MessagePattern[] = [
  [
    /conversion webhook for ([a-z\d.-]{1,253})\/[a-z\d-]{1,63}, Kind=(\w{1,63}?) (?:failed|returned)/,
    ([group = '', kind = '']) => failed({ type: 'conversion', group, kind }),
  ],
  [/(?:list of server APIs:|get resource list for) ([a-z\d.-]{1,253})\/(v\w{1,20}):/, discovery],
  [/, ([a-z\d.-]{1,253})\/(v\w{1,20}):(?<=list of server APIs:.{1,1024})/, discovery],
  [/unable to handle the request \([a-z\d]{1,80}\.([a-z\d.-]{1,253})\)/, discovery],
  [
    /"([a-z\d.-]{1,253})" is invalid: \[?status\.storedVersions\[\d+\]: Invalid value: "([^"]{1,63})"/,
    ([crd = '', version = '']) => failed({ type: 'storedVersions', crd, version }),
  ],
  [
    /request did not complete within|unable to return a response in the time allotted/,
    () => failed({ type: 'timeout' }),
  ],
  [/another operation \(install\/upgrade\/rollback\) is in progress/, () => failed({ type: 'helmPending' })],
  [
    /current release manifest.{1,480}?no matches for kind "(\w{1,63})" in version "([^"]{1,317})"/,
    ([kind, apiVersion]) => failed({ type: 'helmRemovedApi', api: `${apiVersion} ${kind}` }),
  ],
]

/** Helm prints this before every error, so it counts only if nothing more specific is found. */
export const helmPattern: MessagePattern = [
  /(?:UPGRADE|INSTALLATION) FAILED/,
  () => failed({ type: 'helmFailed' }),
]
