import { expect, it } from 'vitest'
import { type DenialSummary, formatDenialReport, summarizeDenial } from './denialSummary.ts'
import { findDenials } from './denials.ts'

function summarize(text: string): DenialSummary {
  const [denial] = findDenials(text)
  if (denial === undefined) throw new Error('The text has no denial.')
  return summarizeDenial(denial, text)
}

const prefix =
  'Error from server (Forbidden): error when creating "/home/ada/web.yaml": pods "web" is forbidden: '

const prompts = [
  'ada@laptop:~/shop$',
  '$',
  '#',
  '%',
  'bash-5.2$',
  'ada@mac shop %',
  '(venv) ada@mac shop %',
  '[ada@laptop shop]$',
  '➜  shop git:(main)',
  '❯',
  '~/shop main ❯',
  '(venv) $',
  'MacBook-Pro:shop ada$',
  '+',
  '++',
  'PS C:\\shop>',
]
const suffixes = [
  '',
  '\nError from server: something else',
  '\nkubectl create secret generic db --from-literal=password=hunter2',
  '\nstringData:\n  password: hunter2',
  ...prompts.map(prompt => `\n${prompt} cat db.yaml\npassword: hunter2`),
]

it('keeps the continuation lines of a message', () => {
  const message = 'Blocked by:\n\nlimits:\n  cpu: at most\n50% of the quota. Ask\nops@example.com for more.'
  expect(summarize(`admission webhook "a.example.com" denied the request: ${message}`).message).toBe(
    message.replace(/\s+/g, ' '),
  )
})

it.each([
  [
    "ValidatingAdmissionPolicy 'tags' with binding 'all' denied request: Pin the tag.",
    'ValidatingAdmissionPolicy tags, binding all',
    'Pin the tag.',
  ],
  ['admission webhook "a.example.com" denied the request: No owner.', 'Webhook a.example.com', 'No owner.'],
  ['exceeded quota: compute, requested: cpu=2', 'ResourceQuota compute', 'requested: cpu=2'],
  [
    'violates PodSecurity "baseline:latest": hostPort',
    'Pod Security',
    'violates PodSecurity "baseline:latest": hostPort',
  ],
  [
    'maximum cpu usage per Container is 1',
    'LimitRanger admission plugin',
    'maximum cpu usage per Container is 1',
  ],
])('summarizes %s', (error, rule, message) => {
  for (const suffix of suffixes)
    expect(summarize(`${prefix}${error}${suffix}`)).toEqual({ request: 'pods web', rule, message })
})

it.each([
  '/Users/ada/shop/web.yaml',
  'C:\\Users\\ada\\web.yaml',
  'Bearer ada123',
  'eyJada.eyJada.ada',
  '--token=ada123',
  "--token 'ada123'",
  '--from-literal=password="my ada123"',
  '--set password=ada123',
  '--set-string=password=ada123',
  '--from-literal=password=ada123',
])('leaves %s out of a report', text => {
  const report = formatDenialReport(
    { request: '', rule: 'Webhook a', message: `Bad: ${text} here` },
    'prod',
    'link',
  )
  expect(report).toMatch(/Message: Bad: .*\(hidden\) here/)
  expect(report).not.toContain('ada')
})

it.each([
  '{"data":{"password":"aHVudGVyMg=="}}',
  '{\\"data\\":{\\"password\\":\\"aHVudGVyMg==\\"}}',
  '\n  data:\n    password: aHVudGVyMg==',
  'map[data:map[password:aHVudGVyMg==]]',
])('masks %j if only the text before the denial names a Secret', object => {
  const { message } = summarize(
    `error when creating "secret.yaml": admission webhook "a.example.com" denied the request: Bad: ${object}`,
  )
  expect(message).toMatch(/^Bad: .*hidden/)
  expect(message).not.toContain('aHVudGVyMg')
})

it('drops an echoed value if the text before the denial has the kind Secret', () => {
  const text =
    '(shop/db; /v1, Kind=Secret): admission webhook "a.example.com" denied the request: expected string, got 1234'
  expect(summarize(text).message).toBe('expected string')
})
