/** Errors that are not admission denials. Quantifiers must be bounded to keep matching linear. */
import type { Attribution, MessagePattern, NonAdmissionFailure } from './attribution.ts'

const toAttribution = (failure: NonAdmissionFailure): Attribution => ({
  phase: 'builtIn',
  kind: '',
  name: '',
  failure,
})
const discoveryFailure = ([group = '', version = '']: readonly string[]) =>
  toAttribution({ type: 'discovery', group, version })

/** Sources: apiextensions-apiserver, client-go's discovery package, and Helm's pkg/action. */
export const failurePatterns: readonly MessagePattern[] = [
  [
    /conversion webhook for ([a-z\d.-]{1,253})\/[a-z\d-]{1,63}, Kind=(\w{1,63}?) (?:failed|returned)/,
    ([group = '', kind = '']) => toAttribution({ type: 'conversion', group, kind }),
  ],
  [/(?:list of server APIs:|get resource list for) ([a-z\d.-]{1,253})\/(v\w{1,20}):/, discoveryFailure],
  [/, ([a-z\d.-]{1,253})\/(v\w{1,20}):(?<=list of server APIs:.{1,1024})/, discoveryFailure],
  [/unable to handle the request \([a-z\d]{1,80}\.([a-z\d.-]{1,253})\)/, discoveryFailure],
  [
    /"([a-z\d.-]{1,253})" is invalid: \[?status\.storedVersions\[\d+\]: Invalid value: "([^"]{1,63})"/,
    ([crd = '', version = '']) => toAttribution({ type: 'storedVersions', crd, version }),
  ],
  [
    /request did not complete within|unable to return a response in the time allotted/,
    () => toAttribution({ type: 'timeout' }),
  ],
  [
    /another operation \(install\/upgrade\/rollback\) is in progress/,
    () => toAttribution({ type: 'helmPending' }),
  ],
  [
    /current release manifest.{1,480}?no matches for kind "(\w{1,63})" in version "([^"]{1,317})"/,
    ([kind, apiVersion]) => toAttribution({ type: 'helmRemovedApi', api: `${apiVersion} ${kind}` }),
  ],
]

/** Helm prints this before every error, so it counts only if nothing more specific is found. */
export const helmPattern: MessagePattern = [
  /(?:UPGRADE|INSTALLATION) FAILED/,
  () => toAttribution({ type: 'helmFailed' }),
]
