/** The Overview of a context: ranked problems with their causes, then capacity and inventory. */
export { OverviewView } from './OverviewView.tsx'
