/**
 * The Kubernetes CEL libraries and the minor versions that added them (0: always). The standard library is
 * part of `Environment`. Source: apiserver, `pkg/cel/environment/base.go`.
 */

import { authorizerFunctions, selectorFunctions } from './authorizer.ts'
import { celListFunctions } from './celLists.ts'
import { cidrFunctions, cidrType } from './cidr.ts'
import type { Library } from './define.ts'
import { formatFunctions } from './format.ts'
import { validateFormatCalls } from './formatValidation.ts'
import { ipFunctions, ipType } from './ip.ts'
import { jsonPatchFunctions } from './jsonPatch.ts'
import { listFunctions } from './lists.ts'
import { quantityFunctions } from './quantity.ts'
import { regexFunctions } from './regex.ts'
import { semverFunctions } from './semver.ts'
import { setFunctions } from './sets.ts'
import { formatFunction } from './stringFormat.ts'
import { joinFunctions, legacyJoinFunctions, quoteFunction, stringFunctions } from './strings.ts'
import { urlFunctions } from './urls.ts'

/** In the API server's registration order, which determines overload resolution. */
export const kubernetesLibraries: readonly Library[] = [
  { since: 0, functions: urlFunctions },
  { since: 0, functions: regexFunctions },
  { since: 0, functions: listFunctions },
  { since: 27, functions: authorizerFunctions },
  { since: 28, functions: quantityFunctions },
  { since: 0, functions: stringFunctions },
  { since: 0, until: 29, functions: legacyJoinFunctions },
  { since: 29, functions: [...joinFunctions, formatFunction, quoteFunction], validate: validateFormatCalls },
  { since: 29, functions: setFunctions },
  { since: 30, functions: ipFunctions, types: new Map([['net.IP', ipType]]) },
  { since: 30, functions: cidrFunctions, types: new Map([['net.CIDR', cidrType]]) },
  { since: 31, functions: formatFunctions },
  { since: 31, functions: selectorFunctions },
  { since: 33, functions: semverFunctions },
  { since: 34, functions: celListFunctions },
]

/** Available only to mutating policies. */
export const patchLibrary: Library = { since: 0, functions: jsonPatchFunctions }
