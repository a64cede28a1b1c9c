/** Prints a measurement and its required value on one line. */
export function reportFigure(id: string, value: string | number, unit: string, target: string): void {
  console.log(`figure ${id} ${value} ${unit} must ${target}`)
}
