// APIs of Node 24 that the bundles use and Node 20 or 22 lacks. Every thread loads this first on those
// versions (see the banner in bundle.ts).
const { X509Certificate } = require('node:crypto')
const events = require('node:events')
const workerThreads = require('node:worker_threads')
const zlib = require('node:zlib')

if (Promise.withResolvers === undefined || globalThis.Iterator === undefined) {
  require('core-js/es/array/from-async')
  require('core-js/es/iterator')
  require('core-js/es/set')
  require('core-js/modules/es.array-buffer.transfer')
  require('core-js/modules/es.map.group-by')
  require('core-js/modules/es.object.group-by')
  require('core-js/modules/es.promise.with-resolvers')
}

// Needed to keep 64-bit integers exact.
if (JSON.rawJSON === undefined) require('core-js/es/json')

URL.parse ??= (url, base) => (URL.canParse(url, base) ? new URL(url, base) : null)

// Older versions warn about more than 10 listeners on an AbortSignal.
events.setMaxListeners(0)

// undici calls this at load time, only to make structuredClone reject its fetch classes.
workerThreads.markAsUncloneable ??= () => undefined

// undici binds this at load time. Gatehouse never requests zstd.
zlib.createZstdDecompress ??= () => {
  throw new Error('zstd requires Node 22.15 or newer.')
}

for (const field of ['validFrom', 'validTo']) {
  if (`${field}Date` in X509Certificate.prototype) continue
  Object.defineProperty(X509Certificate.prototype, `${field}Date`, {
    get() {
      return new Date(this[field])
    },
  })
}
