import type { EngineOptions } from '#main/engine/engine.ts'

/** `gatehouse mcp` runs each tool call as a command, and passes its limits in this variable as JSON. */
export const toolCallVariable = 'GATEHOUSE_TOOL_CALL'

export type ToolCallLimits = Pick<EngineOptions, 'requestLimit' | 'impersonate'>

/** Undefined unless `gatehouse mcp` started this process. */
export function getToolCallLimits(): ToolCallLimits | undefined {
  const text = process.env[toolCallVariable]
  return text === undefined ? undefined : JSON.parse(text)
}
