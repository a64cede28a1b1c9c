import { describe, expect, it } from 'vitest'
import { detectFileType } from './fileType.ts'

const encode = (text: string): Uint8Array => new TextEncoder().encode(text)
const kubeconfig = `# made by a tool
apiVersion: v1
clusters:
- cluster:
    server: https://127.0.0.1:6443
  name: prod
contexts:
- context: {cluster: prod, user: me}
  name: prod
current-context: prod
kind: Config
users: []
`

describe('detects a kubeconfig', () => {
  it.each([
    ['as kubectl writes it', kubeconfig],
    ['with a byte order mark and CRLF', `\uFEFF${kubeconfig.replaceAll('\n', '\r\n')}`],
    ['after a document separator', `---\n${kubeconfig}`],
    ['without kind and version', kubeconfig.replace('kind: Config\n', '').replace('apiVersion: v1\n', '')],
    ['with quoted keys', '"kind": "Config"\n"apiVersion": \'v1\'\n'],
    ['with a trailing comment', 'kind: Config # comment\n'],
    ['as JSON', JSON.stringify({ kind: 'Config', apiVersion: 'v1', clusters: [{ kind: 'x' }] }, null, 2)],
    ['as JSON without a kind', JSON.stringify({ clusters: [{ name: 'a' }], users: [], contexts: [] })],
    [
      'as truncated JSON',
      JSON.stringify({ clusters: [{ name: 'a', cluster: { server: 'x'.repeat(300) } }], contexts: [] })
        .replace('{', '{"kind":"Config",')
        .slice(0, 120),
    ],
  ])('%s', (_name, text) => expect(detectFileType(encode(text))).toBe('kubeconfig'))
})

describe('classifies any other file as Kubernetes objects', () => {
  it.each([
    ['an object', 'apiVersion: v1\nkind: Pod\nmetadata:\n  name: a\n'],
    ['a List', 'apiVersion: v1\nitems:\n- apiVersion: v1\n  kind: Config\nkind: List\n'],
    ['a Config of another group', 'apiVersion: config.gatekeeper.sh/v1alpha1\nkind: Config\n'],
    ['an object with data named like a kubeconfig', 'kind: ConfigMap\nclusters: []\ncontexts: []\n'],
    ['a kubeconfig inside a string', 'kind: Secret\ndata: |\n  kind: Config\n  apiVersion: v1\n'],
    ['JSON objects', JSON.stringify({ kind: 'List', apiVersion: 'v1', items: [{ kind: 'Config' }] })],
    ['an empty file', ''],
    ['JSON with a Config inside', JSON.stringify({ items: [{ kind: 'Config', apiVersion: 'v1' }] })],
  ])('%s', (_name, text) => expect(detectFileType(encode(text))).toBe('objects'))

  it.each([
    ['gzip', [0x1f, 0x8b, 8, 0]],
    ['zip', [0x50, 0x4b, 3, 4]],
    ['tar', [...Array.from({ length: 257 }, () => 0), ...encode('ustar')]],
    ['binary data', [0xff, 0xfe, 0x00, 0x80]],
  ])('%s', (_name, leadingBytes) => expect(detectFileType(Uint8Array.from(leadingBytes))).toBe('objects'))
})
