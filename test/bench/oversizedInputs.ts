/** An input that exceeds a documented limit, and the expected error message. */
import { gzipSync } from 'node:zlib'
import { createTar, createTgz, createZip } from '../support/snapshotReader.ts'

type Input = readonly [make: () => string | Buffer | Promise<Buffer>, message: RegExp]

export const configMap = 'apiVersion: v1\nkind: ConfigMap\nmetadata: {name: a, namespace: default}\n'
const jsonStart = '{"apiVersion":"v1","kind":"ConfigMap","metadata":{"name":"a"},"x":'

/** A gzip file may consist of several members, so one compressed megabyte is repeated. */
function gzipRepeated(start: string, filler: string, megabytes: number, end = ''): Buffer {
  const block = gzipSync(filler.repeat(1e6 / filler.length))
  return Buffer.concat([gzipSync(start), ...Array<Buffer>(megabytes).fill(block), gzipSync(end)])
}

const nestedAliases = (levels: number): string =>
  Array.from(
    { length: levels },
    (_, level) => `a${level + 1}: &a${level + 1} [${`*a${level},`.repeat(9)}]\n`,
  ).join('')

/** Each of these inputs is tested both as a manifest (`-f`) and as a snapshot. */
export const manifests: Readonly<Record<string, Input>> = {
  bytes: [
    () => `${configMap}data:\n  k: |\n${`    ${'0'.repeat(95)}\n`.repeat(1e6)}`,
    /too large|larger than/,
  ],
  nodes: [() => `${configMap}x:\n${'- a: 1\n'.repeat(1_200_000)}`, /keys and values/],
  'json-nodes': [() => `${jsonStart}[${'{},'.repeat(4e6)}{}]}`, /keys and values/],
  lines: [() => `${configMap}x: |\n${' a\n'.repeat(4e6)}`, /1,000,000 lines/],
  documents: [() => '---\n\n'.repeat(2e6), /50,000 documents|keys and values/],
  characters: [() => `${configMap}a: &a ${'x'.repeat(1e6)}\nb: [${'*a,'.repeat(500)}]\n`, /characters/],
  aliases: [() => `${configMap}a0: &a0 x\n${nestedAliases(10)}`, /aliases/],
  nesting: [() => `${configMap}x: ${'['.repeat(5e6)}`, /nested more than/],
}

/** Compressed filler reaches these two limits at about the same time. */
const noObjectError = /without a readable object|expands to more than 400 times/
const ratioError = /expands to more than 400 times/
const blankFiles = (): Record<string, Buffer> =>
  Object.fromEntries(Array.from({ length: 20 }, (_, index) => [`${index}.yaml`, Buffer.alloc(30e6, '\n')]))

export const snapshots: Readonly<Record<string, Input>> = {
  'blank-lines': [() => gzipRepeated(configMap, '\n', 300), noObjectError],
  'blank-lines-uncompressed': [
    () => Buffer.concat([Buffer.from(configMap), Buffer.alloc(300e6, '\n')]),
    noObjectError,
  ],
  comments: [() => gzipRepeated(configMap, '#\n', 300), noObjectError],
  spaces: [() => gzipRepeated(configMap, ' ', 300), noObjectError],
  separators: [() => gzipRepeated(configMap, '---\n', 300), noObjectError],
  'empty-items': [() => gzipRepeated('items:\n', '-\n', 300), noObjectError],
  'json-blank-lines': [() => gzipRepeated(`${jsonStart}1}`, '\n', 300), noObjectError],
  'json-empty-values': [() => gzipRepeated('', '{}', 300), noObjectError],
  'json-string': [() => gzipRepeated(`${jsonStart}"`, 'x', 300, '"}'), noObjectError],
  'log-lines': [() => gzipRepeated(`${configMap}==== START logs\n`, '\n', 300), ratioError],
  'tar-zeros': [() => createTgz({ 'a.bin': Buffer.alloc(300e6) }), ratioError],
  'zip-blank-files': [() => createZip(blankFiles()), ratioError],
  'inner-zip': [
    () => createTar({ 'a.zip': Buffer.alloc(300e6, 'PK\x03\x04') }),
    /zip file inside another archive/,
  ],
  'nested-archives': [
    () => Array.from({ length: 10 }).reduce<Buffer>(inner => gzipSync(inner), Buffer.from(configMap)),
    /nested too deeply/,
  ],
}

const releaseJsonStart =
  '{"name":"a","namespace":"shop","version":1,"info":{"status":"failed","description":"failed"},'
const withManifest = (manifest: string): Buffer =>
  gzipSync(`${releaseJsonStart}"manifest":${JSON.stringify(manifest)}}`)

/** Gzipped Helm release data. */
export const releases: Readonly<Record<string, Input>> = {
  wide: [() => gzipRepeated(`${releaseJsonStart}"config":{"a":[`, '{},', 30, '{}]}}'), /keys and values/],
  '500mb': [
    () => gzipRepeated(`${releaseJsonStart}"manifest":"`, 'x', 500, '"}'),
    /decompressed release exceeds/,
  ],
  stored: [() => Buffer.alloc(3e6), /stored release exceeds/],
  nesting: [() => gzipRepeated(`${releaseJsonStart}"config":`, '[', 30), /levels of nesting/],
  lines: [() => gzipRepeated(`${releaseJsonStart}"manifest":"`, '\\n', 30, '"}'), /1,000,000 lines/],
  indentation: [() => gzipRepeated(`${releaseJsonStart}"config":${'['.repeat(90)}`, '1,', 1), /indentation/],
  documents: [() => withManifest('---\n'.repeat(900_000)), /50,000 documents/],
  'manifest-nodes': [() => withManifest(`---\n[${'{},'.repeat(100_000)}]\n`.repeat(90)), /keys and values/],
  aliases: [
    () => withManifest(`---\na: &a ${'x'.repeat(10_000)}\nb: [${'*a,'.repeat(900)}]\n`.repeat(300)),
    /alias expansion/,
  ],
}

const tenKilobytes = 'a := concat("", ["xxxxxxxxxx" | numbers.range(1, 1000)[_]])'

/** The body of a `violation` rule. */
export const regoRules: Readonly<Record<string, Input>> = {
  strings: [
    () =>
      `${tenKilobytes}; b := replace(a, "x", a); c := [concat("", [b, sprintf("%d", [i])]) | i := numbers.range(1, 15)[_]]; count(c) > 0`,
    /memory limit/,
  ],
  'one-string': [
    () => `${tenKilobytes}; b := replace(a, "x", concat("", [a | numbers.range(1, 20)[_]])); count(b) > 0`,
    /memory limit/,
  ],
  concat: [
    () =>
      `${tenKilobytes}; b := concat("", [a | numbers.range(1, 100)[_]]); count(concat("", [b | numbers.range(1, 1500)[_]])) > 0`,
    /memory limit/,
  ],
  // On a busy machine, the timeout comes first.
  numbers: [() => 'count(numbers.range(1, 100000000)) > 0', /memory limit|did not finish/],
  output: [() => `${tenKilobytes}; numbers.range(1, 5000)[_]; print(a); false`, /wrote more than/],
}
