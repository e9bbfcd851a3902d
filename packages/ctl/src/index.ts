export type { CommandSpec, Tool } from './command-spec.ts';
export type { CtlIo, CtlOutput } from './ctl-io.ts';
export { processIo } from './main-io.ts';
export { runCtl } from './run-ctl.ts';
export { loadTool, type ToolName, toolNames } from './tools/load-tool.ts';
