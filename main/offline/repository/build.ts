import type { BuildTools } from './buildTools.ts'
import type { FileTree, SourceFile } from './fileTree.ts'
import type { BuildError } from './omissions.ts'
import type { ChartSummary } from './types.ts'

/** Records what one deployer's build reads and leaves out, also if the build then fails. */
export class Build {
  readonly tools: BuildTools
  /** In the order in which they take effect. */
  readonly files = new Set<SourceFile>()
  /** The objects besides the delivery that decide the result, such as its source. */
  readonly inputs: unknown[] = []
  readonly errors: BuildError[] = []
  readonly assumptions: string[] = []
  /** The build may use files that the reader cannot identify. */
  hasUnknownFiles = false
  chart: ChartSummary | undefined
  /** The build may use the files whose paths start with one of these. */
  pathPrefixes: readonly string[] = []
  /** The files whose objects were all built, and that cannot affect what was left out. */
  readonly independentFiles = new Set<SourceFile>()
  /** An error ended the build, as opposed to leaving out one entry. */
  isStopped = false

  constructor(tools: BuildTools) {
    this.tools = tools
  }

  read(tree: FileTree, path: string): SourceFile {
    const file = tree.read(path)
    this.files.add(file)
    return file
  }
}
