/** An array repeats the parameter, and `true` is written as `1`. */
export type QueryValues = Readonly<Record<string, string | readonly string[] | boolean | null | undefined>>

/** Formats a query with its `?`. Falsy values are omitted; use `['']` to write an empty parameter. */
export function toQueryString(values: QueryValues): string {
  const params = new URLSearchParams()
  for (const [name, value] of Object.entries(values))
    for (const item of [value || []].flat()) params.append(name, item === true ? '1' : item)
  return params.size === 0 ? '' : `?${params}`
}

/** Reads string parameters. Missing parameters are empty. */
export function readStringParams<Name extends string>(params: URLSearchParams, ...names: readonly Name[]) {
  return Object.fromEntries(names.map(name => [name, params.get(name) ?? ''])) as Record<Name, string>
}
