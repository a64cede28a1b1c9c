/** Prints a measurement and its required value on one line. */
export function figure(id: string, value: string | number, unit: string, must: string): void {
  console.log(`figure ${id} ${value} ${unit} must ${must}`)
}
