export { processIo } from './main-io.ts';
export { runCtl } from './run-ctl.ts';
export { loadTool, type ToolName, toolNames } from './tools/load-tool.ts';

// For programs that add their own commands. What those commands use is in `@quorate/ctl/extend`.

export type { CommandContext, CommandRun, CommandSpec, Tool } from './command-spec.ts';
export type { UsageCounters } from './commands/usage/usage-counters.ts';
export type { CtlIo, CtlOutput } from './ctl-io.ts';
export type { BackupWorks } from './tools/backup-commands.ts';
export type { DatabaseWorks } from './tools/database-commands.ts';
export type { ProgramWorks } from './tools/quoratectl.ts';
