/** Shortens a message before it is stored. */
export function cut(text: string, most = 400): string {
  return text.length <= most ? text : `${text.slice(0, most - 1)}…`
}
