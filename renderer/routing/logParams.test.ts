import { expect, it } from 'vitest'
import {
  defaultLogDisplay,
  defaultLogFilter,
  defaultLogOptions,
  logTargetKey,
  parseLogParams,
} from './logParams.ts'

const podQuery = 'kind=/v1/pods&ns=shop&name=web-0'

it('ignores invalid parameters and keeps the valid ones', () => {
  const invalidQuery =
    'tail=-1&since=0&around=1000&level=invalid&time=invalid&column=&findPattern=1&field=is:status&field=like:a:b&field=is:%25E0:x&container=&follow=yes'
  expect(parseLogParams(new URLSearchParams(`${podQuery}&${invalidQuery}`))).toEqual({
    target: {
      type: 'object',
      ref: { resource: { group: '', version: 'v1', resource: 'pods' }, namespace: 'shop', name: 'web-0' },
    },
    options: defaultLogOptions,
    filter: {
      ...defaultLogFilter,
      fields: [{ key: 'status', how: 'is', value: '' }],
    },
    // `looks` holds the display options. The key is kept for compatibility.
    looks: { ...defaultLogDisplay, search: { ...defaultLogDisplay.search, isPattern: true } },
  })
})

it('returns equal keys only for equal targets', () => {
  const selector = { type: 'selector', namespace: 'shop', labelSelector: 'app=web' } as const
  const key = logTargetKey(selector)
  expect(logTargetKey({ ...selector })).toBe(key)
  expect(logTargetKey({ ...selector, namespace: '' })).not.toBe(key)
  expect(logTargetKey({ ...selector, labelSelector: 'app=web&ns=shop' })).not.toBe(key)
})
