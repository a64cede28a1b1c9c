/** Writes every command that Gatehouse suggests: quoted for the user's shell, and with its cluster. */
export {
  type Argument,
  type CommandTarget,
  formatClusterCommand,
  formatGatehouseCommand,
  formatLocalCommand,
} from './format.ts'
export { quoteArgument, quotePowerShellString, shellOf } from './quote.ts'
