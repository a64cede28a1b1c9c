import { describe, expect, it } from 'vitest'
import { matchRules } from '#shared/admission/matching/ruleMatch.ts'
import { looksLikeError, maxErrorLength } from '#shared/admission/model/errorText.ts'
import { attributeDenial } from './attribution.ts'
import { findDenials } from './denials.ts'

// Messages in the API server's format. test/live/pastedErrors.test.ts gets them from a real server.
const policyDenial = `deployments.apps "web" is forbidden: ValidatingAdmissionPolicy 'limits' with binding 'limits-prod' denied request: replicas must be <= 5`
const webhookDenial = 'admission webhook "check.example.com" denied the request: missing label'
const quotaDenial =
  'pods "a" is forbidden: exceeded quota: compute, requested: pods=1, used: pods=2, limited: pods=2'
const messages = [
  policyDenial,
  webhookDenial,
  quotaDenial,
  'Internal error occurred: failed calling webhook "check.example.com": failed to call webhook: EOF',
  `policy 'labels' with binding 'labels-all' denied request: JSON Patch: missing path`,
  'pods "a" is forbidden: maximum cpu usage per Container is 1, but limit is 2',
  'pods "a" is forbidden: violates PodSecurity "baseline:latest": host namespaces (hostPID=true)',
  'pods is forbidden: User "system:serviceaccount:a:b" cannot list resource "pods" in API group "" in the namespace "a"',
]

const hardWrap = (text: string, width: number): string => text.replace(new RegExp(`.{${width}}`, 'g'), '$&\n')
const asGoJson = (text: string): string => JSON.stringify({ message: text }).replaceAll('<', '\\u003c')
const asFluxError = (text: string): string => `Deployment/shop/web dry-run failed (Invalid): ${text}\n`

/** The Argo CD and Flux formats are approximations, not recorded output. */
const formatters: Readonly<Record<string, (text: string) => string>> = {
  'hard-wrapped terminal output': text => hardWrap(text, 17),
  'colored output with a border': text => `\x1b[31m│\x1b[0m ${text.replaceAll(' ', '\r\n│ ')}`,
  'prefixed log lines': text => hardWrap(text, 40).replace(/^/gm, 'deploy-1  | '),
  JSON: asGoJson,
  'double-encoded JSON': text => asGoJson(asGoJson(text)),
  'folded YAML': text => `message: '${text.replaceAll("'", "''").replaceAll(': ', ':\n    ')}'`,
  'an Argo CD-style error': text => `one or more objects failed to apply, reason: ${text} (retried 5 times).`,
  'a Flux-style error': asFluxError,
}

const policyWith = (spec: object) => ({
  apiVersion: 'admissionregistration.k8s.io/v1',
  kind: 'ValidatingAdmissionPolicy',
  metadata: { name: 'limits' },
  spec,
})
const policy = policyWith({
  matchConditions: [{ name: 'team', expression: 'object.team != ""' }],
  variables: [{ name: 'text', expression: `'owner ' + object.owner + ' is unknown'` }],
  validations: [
    { expression: 'a', message: 'replicas must be' },
    { expression: 'b', message: 'replicas must be <= 5' },
    { expression: `object.name !=\n  ''` },
    {
      expression: 'c',
      message: 'fallback',
      messageExpression: `'image ' + object.labels['x'] + " is banned"`,
    },
    { expression: 'd', messageExpression: `'%s has %d ports'.format([object.name, 2])` },
    { expression: 'e', message: 'ask the platform team' },
    { expression: 'f', message: 'ask the platform team' },
    { expression: 'g', messageExpression: 'variables.text' },
    { expression: 'h', messageExpression: `object.big ? 'too large' : 'too small'` },
  ],
})
const matchedPaths = (message: string): readonly string[] =>
  matchRules(policy, message).map(({ path }) => path)

describe('findDenials', () => {
  it.each(Object.entries(formatters))('attributes a denial embedded in %s', (_, format) => {
    for (const message of messages)
      expect(findDenials(format(message)).map(({ attribution }) => attribution)).toEqual([
        attributeDenial(message, 403),
      ])
    expect(matchedPaths(findDenials(format(policyDenial))[0]?.message ?? '')).toEqual(['validations[1]'])
  })

  it('finds several errors and warnings in order', () => {
    const warning = `Warning: Validation failed for ValidatingAdmissionPolicy 'w' with binding 'b': image has no tag`
    const denials = findDenials([warning, policyDenial, quotaDenial, webhookDenial].join('\n'))
    expect(
      denials.map(({ attribution, isWarning }) => [attribution.webhook ?? attribution.name, isWarning]),
    ).toEqual([
      ['w', true],
      ['limits', false],
      ['compute', false],
      ['check.example.com', false],
    ])
  })

  it('ignores built-in phrases in the message of a webhook or policy', () => {
    expect(findDenials(`${webhookDenial}. It violates PodSecurity "baseline:latest"`)).toHaveLength(1)
    const text = `serviceaccounts "a" is forbidden: ValidatingAdmissionPolicy 'p' denied request: this is not allowed`
    expect(findDenials(text).map(({ attribution }) => attribution.name)).toEqual(['p'])
  })

  it('locates the names in the original text', () => {
    const text = asGoJson(policyDenial)
    expect(findDenials(text)[0]?.spans.map(({ start, end }) => text.slice(start, end))).toEqual([
      'limits',
      'limits-prod',
    ])
  })

  it.each([
    ['reads the namespace from a Flux error', asFluxError(quotaDenial), 'shop'],
    ['reads the namespace from a kubectl command', `$ kubectl -n blog run a\n${quotaDenial}`, 'blog'],
    [
      'reads the namespace from a kubectl apply error',
      `Name: "a", Namespace: "data"\nfor: "a.yaml": ${quotaDenial}`,
      'data',
    ],
    ['returns an empty namespace if the text has none', quotaDenial, ''],
  ])('%s', (_, text, namespace) => {
    expect(findDenials(text)[0]?.namespace).toBe(namespace)
  })

  it('does not strip a prefix that similar errors share', () => {
    const denials = findDenials(asFluxError(quotaDenial) + asFluxError(quotaDenial))
    expect(denials.map(({ namespace }) => namespace)).toEqual(['shop', 'shop'])
    expect(findDenials(`${webhookDenial}\n[c1] a\n[c2] b`)[0]?.message).toBe('missing label [c1] a [c2] b')
  })

  it('finds every group in a discovery failure', () => {
    const text =
      'Discovery failed for some groups, 2 failing: unable to retrieve the complete list of server APIs: a.io/v1: stale GroupVersion discovery: a.io/v1, b.io/v1beta1: the server is currently unable to handle the request'
    expect(findDenials(text).map(({ attribution }) => attribution.failure)).toEqual([
      { type: 'discovery', group: 'a.io', version: 'v1' },
      { type: 'discovery', group: 'b.io', version: 'v1beta1' },
    ])
  })

  it('enforces the length and count limits', () => {
    expect(findDenials(webhookDenial.padEnd(maxErrorLength))).toHaveLength(1)
    expect(findDenials(webhookDenial.padEnd(maxErrorLength + 1))).toEqual([])
    expect(findDenials(`${webhookDenial}\n`.repeat(80))).toHaveLength(50)
  })

  it('never throws, and returns ordered spans inside the text', () => {
    let seed = 19
    const randomInt = (limit: number): number => {
      seed = (seed * 48_271) % 2_147_483_647
      return seed % limit
    }
    const pieces = [...messages, '\\', '\\u00', '\\u0022', "'", '"', '\n', '\x1b[', '\ud800', '\0', '(', '😀']
    for (let run = 0; run < 2000; run++) {
      const text = Array.from({ length: randomInt(12) }, () => {
        const piece = pieces[randomInt(pieces.length)] ?? ''
        return randomInt(2) === 0 ? piece : piece.slice(randomInt(piece.length), randomInt(piece.length * 2))
      }).join('')
      const denials = findDenials(text)
      const bounds = [
        0,
        ...denials.flatMap(({ spans }) => spans.flatMap(({ start, end }) => [start, end])),
        text.length,
      ]
      expect(bounds, text).toEqual(bounds.toSorted((a, b) => a - b))
      matchRules(policyWith({ validations: [{ expression: text, messageExpression: text }] }), text)
    }
  })
})

describe('matchRules', () => {
  it.each([
    ['replicas must be <= 5 Error from server', ['validations[1]']],
    ['replicas must be', ['validations[0]']],
    ['replicas must b…', ['validations[0]', 'validations[1]']],
    [`failed expression: object.name != ''`, ['validations[2]']],
    [`expression 'object.name != ''' resulted in error: no such key: name`, ['validations[2]']],
    [`expression 'object.team != ""' resulted in error: no such key: team`, ['matchConditions[0]']],
    ['image nginx is banned', ['validations[3]']],
    ['fallback', ['validations[3]']],
    ['web has 2 ports', ['validations[4]']],
    ['ask the platform team', ['validations[5]', 'validations[6]']],
    ['failed expression: object.na...', ['validations[2]']],
    ['owner bob is unknown', ['validations[7]']],
    ['too small', ['validations[8]']],
    ['failed to configure binding: no params found', []],
  ])('attributes "%s" to %j', (message, expected) => {
    expect(matchedPaths(message)).toEqual(expected)
  })

  it('does not guess when the message has changed', () => {
    expect(matchRules(policyWith({ validations: [{ expression: 'a', message: 'new' }] }), 'old')).toEqual([])
  })
})

it.each([
  ['Error: UPGRADE FAILED: context deadline exceeded', true],
  ['The connection to the server localhost:8080 was refused', true],
  ['error: EOF', true],
  ['pod error-page shop', false],
  ['clusterrole system:controller:job-controller', false],
  ['app in (a, b), tier=web', false],
  ['error', false],
])('looksLikeError(%s) is %s', (text, expected) => {
  expect(looksLikeError(text)).toBe(expected)
})
