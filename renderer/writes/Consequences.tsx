export { Consequences } from '../ui/index.ts'
