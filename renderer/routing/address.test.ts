import { describe, expect, it } from 'vitest'
import { type Address, formatAddress, parseAddress, urlFor, withoutSecrets } from './address.ts'
import { defaultAdmissionQuery } from './admissionQuery.ts'
import { defaultListQuery } from './listQuery.ts'
import { defaultLogDisplay, defaultLogFilter, defaultLogOptions } from './logParams.ts'

const eksContext = 'arn:aws:eks:eu-central-1:1234:cluster/shop#/home/me/.kube/config'
const pods = { group: '', version: 'v1', resource: 'pods' }

describe('formatAddress and parseAddress', () => {
  // Released names: the views `fleet`, `scratchpad` and `whatif` are Drift, Playground and Trace. `place` and
  // `scratch` hold a view's parameters, `question` an admission query and `looks` the log display options.
  const addresses: readonly Address[] = [
    { view: 'contexts' },
    {
      view: 'drift',
      params: {
        reference: eksContext,
        contexts: ['a,b', '/home/me/config#c&d'],
        group: 'west coast',
        item: 'helm/shop/cart',
        column: 'a,b',
        category: 'helm',
        filter: 'a b',
        includeSame: true,
      },
    },
    { view: 'settings' },
    { view: 'settings', section: 'editor' },
    { view: 'start', context: eksContext },
    { view: 'policies', context: 'a b%2F' },
    { view: 'webhooks', context: '..' },
    {
      view: 'policies',
      context: eksContext,
      selection: {
        policy: 'validating/a',
        binding: 'validating/b',
        rules: ['validations[0]', 'validations[2]'],
      },
    },
    { view: 'policies', context: eksContext, selection: { policy: '', binding: 'mutating/b', rules: [] } },
    {
      view: 'webhooks',
      context: eksContext,
      selection: { webhook: 'a.example.com', configuration: 'mutating/a' },
    },
    {
      view: 'object',
      context: eksContext,
      ref: { resource: { group: '', version: 'v1', resource: 'namespaces' }, namespace: '', name: 'shop' },
      tab: 'summary',
      violation: { level: 'baseline:latest', checks: ['host namespaces (hostPID=true)'] },
    },
    { view: 'findings', context: eksContext, finding: '' },
    { view: 'findings', context: eksContext, finding: 'service-missing|Webhook//a#b[0]|&?' },
    { view: 'fleet', context: eksContext },
    { view: 'events', context: eksContext },
    { view: 'usage', context: 'c' },
    {
      view: 'logs',
      context: eksContext,
      place: {
        target: { type: 'object', ref: { resource: pods, namespace: 'shop', name: 'web-0' } },
        options: defaultLogOptions,
        filter: defaultLogFilter,
        looks: defaultLogDisplay,
      },
    },
    {
      view: 'logs',
      context: 'c',
      place: {
        target: { type: 'selector', namespace: '', labelSelector: 'app in (a,b),x!=y&z' },
        options: {
          containers: ['web', 'a&b'],
          isAll: true,
          follow: false,
          tail: null,
          sinceSeconds: 3600,
          previous: true,
        },
        filter: {
          text: '^a|b?c=1&d#',
          isPattern: true,
          isCaseSensitive: true,
          isInverted: true,
          levels: ['warn', 'none'],
          fields: [
            { key: 'http:status', how: 'is', value: '5:0%0&x' },
            { key: 'ü', how: 'exists', value: '' },
          ],
          around: 3,
        },
        looks: {
          time: 'full',
          isWrapped: true,
          columns: ['level', 'a&b', 'ü'],
          search: { text: 'x=1&y', isPattern: true, isCaseSensitive: true },
        },
      },
    },
    { view: 'audit', context: 'c', audit: { policies: [], namespaces: [], draft: null } },
    {
      view: 'audit',
      context: 'c',
      audit: { policies: ['a', 'b&c'], namespaces: ['shop'], draft: 'kind: Secret\n# ü&' },
    },
    {
      view: 'scratchpad',
      context: 'c',
      scratch: { type: 'expression', text: "object.metadata.name == 'ü&?'", from: '' },
      question: { ...defaultAdmissionQuery, resource: pods, object: { type: 'text', text: 'kind: Pod\n' } },
    },
    {
      view: 'scratchpad',
      context: 'c',
      scratch: { type: 'policy', text: '', from: 'validating/no-latest-tag' },
      question: defaultAdmissionQuery,
    },
    { view: 'pipeline', context: eksContext, question: defaultAdmissionQuery },
    {
      view: 'pipeline',
      context: 'c',
      question: { ...defaultAdmissionQuery, operation: 'DELETE', resource: pods, namespace: 'shop' },
    },
    {
      view: 'whatif',
      context: 'c',
      question: {
        ...defaultAdmissionQuery,
        operation: 'CONNECT',
        resource: pods,
        subresource: 'exec',
        name: 'a&b=?#/ü',
        user: { username: 'system:serviceaccount:a:b', groups: ['a,b', 'c'] },
        assumeWebhooks: 'deny',
      },
    },
    {
      view: 'whatif',
      context: 'c',
      question: {
        ...defaultAdmissionQuery,
        object: { type: 'text', text: 'kind: Pod\n# 50 % & more: ?#+\n' },
      },
    },
    {
      view: 'whatif',
      context: 'c',
      question: { ...defaultAdmissionQuery, object: { type: 'stored' }, name: 'x' },
    },
    { view: 'list', context: eksContext, resource: pods, query: defaultListQuery },
    {
      view: 'list',
      context: 'prod',
      resource: { group: 'apps', version: 'v1', resource: 'deployments' },
      query: {
        namespaces: ['shop', 'payments'],
        filter: 'status!=Succeeded cart|pay & more',
        labelSelector: 'app.kubernetes.io/part-of in (shop, x)',
        fieldSelector: 'spec.nodeName=node-1',
        sort: { column: 'Nominated Node', descending: true },
        isWide: true,
        hidden: ['Node', 'A & B'],
        merged: [eksContext, 'dev'],
        row: 4200,
      },
    },
    {
      view: 'object',
      context: eksContext,
      ref: {
        resource: { group: 'rbac.authorization.k8s.io', version: 'v1', resource: 'clusterroles' },
        namespace: '',
        name: 'system:node/100%?#ü',
      },
      tab: 'yaml',
    },
    {
      view: 'object',
      context: 'c',
      ref: { resource: pods, namespace: 'shop', name: 'web-0' },
      tab: 'summary',
    },
  ]
  it.each(addresses.map(address => [formatAddress(address), address] as const))(
    'round-trips %s',
    (text, address) => {
      expect(parseAddress(text)).toEqual(address)
    },
  )
})

describe('parseAddress', () => {
  it.each([
    '#/x',
    '#/c/',
    '#/c/a/l/apps/v1',
    '#/c/a/o/apps/v1/deployments/ns',
    '#/c/a/policies/x',
    '#/c/a/events/x',
    '#/c/a/logs',
    '#/c/a/logs?ns=shop&name=web',
    '#/c/a/logs?kind=/v1/pods&ns=shop',
    '#/c/a/whatif/x',
    '#/c/%E0%A4%A',
  ])('rejects %s', text => expect(parseAddress(text)).toBeNull())
})

it.each(['-1', 'x', '1e9', '99999999', ''])('ignores the invalid row %j', text => {
  expect(parseAddress(`#/c/dev/l/core/v1/pods?row=${text}`)).toMatchObject({ query: { row: 0 } })
})

it('formats the core group as "core"', () => {
  expect(urlFor.list('dev', pods, { namespaces: ['shop'] })).toBe('#/c/dev/l/core/v1/pods?ns=shop')
})

it('uses _ as the namespace of a cluster-scoped object', () => {
  const ref = { resource: { group: '', version: 'v1', resource: 'nodes' }, namespace: '', name: 'n1' }
  expect(urlFor.object('dev', ref, 'yaml')).toBe('#/c/dev/o/core/v1/nodes/_/n1/yaml')
})

describe('withoutSecrets', () => {
  const secret = encodeURIComponent('kind: Secret\nstringData: {a: hunter2}')

  it.each([
    `#/c/dev/whatif?object=yaml&yaml=${secret}`,
    `#/c/dev/audit?draft=${secret}`,
    `#/c/dev/scratchpad?scratch=policy&text=${secret}`,
    `#/c/dev/scratchpad?object=yaml&yaml=${secret}`,
    `#/c/dev/unknown-view?yaml=${secret}`,
  ])('removes the Secret from %s', text => expect(withoutSecrets(text)).not.toContain('hunter2'))

  it.each(['#/c/dev/whatif?object=yaml&yaml=kind%3A+Pod', '#/c/dev/l/core/v1/pods?q=yaml', '#/unknown-view'])(
    'leaves %s unchanged',
    text => expect(withoutSecrets(text)).toBe(text),
  )
})
