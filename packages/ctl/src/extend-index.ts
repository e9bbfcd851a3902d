/**
 * The API for commands that other programs add. It is a separate entry point, so that programs that only start a tool
 * do not load it.
 */
export type { CommandContext } from './command-spec.ts';
export { changeLines } from './commands/diff/change-lines.ts';
export { fileFailure, snapshotFailure } from './commands/snapshot/file-failure.ts';
export { newMemberOptions, resolvedMemberOptions } from './commands/snapshot/new-member-options.ts';
export { restoreSummary } from './commands/snapshot/restore-summary.ts';
export { commandFlags } from './connection/command-flags.ts';
export { connectionSettings } from './connection/connection-settings.ts';
export { explainError } from './connection/explain-error.ts';
export { longCall } from './connection/long-call.ts';
export { ownName } from './connection/own-name.ts';
export { pastChanges } from './connection/past-changes.ts';
export { badArguments, CtlError, exitCode } from './ctl-error.ts';
export { field } from './printing/message-answer.ts';
export { type Answer, print } from './printing/print.ts';
export { tell } from './printing/tell.ts';
export { ProgressBar } from './progress/progress-bar.ts';
export { isConfirmed } from './prompt/is-confirmed.ts';
export { humanBytes } from './text/humanize.ts';
export { systemReason } from './text/system-reason.ts';
export { visibleKey } from './text/visible-key.ts';
