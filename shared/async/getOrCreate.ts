/** A `Map`, a `WeakMap` or an `LRUCache`. */
interface Cache<Key, Value> {
  get(key: Key): Value | undefined
  set(key: Key, value: NoInfer<Value>): unknown
}

/** Returns the value of a key, after creating and storing it if it is missing. */
export function getOrCreate<Key, Value>(
  cache: Cache<Key, Value>,
  key: Key,
  create: () => NoInfer<Value>,
): Value {
  const cached = cache.get(key)
  if (cached !== undefined) return cached
  const value = create()
  cache.set(key, value)
  return value
}
