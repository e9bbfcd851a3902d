import { constants } from 'node:fs';
import { logFiles } from '@quorate/node-ports/blocking';
import type { LogRotation } from '../config/server-config.ts';
import { appending, LineWriter, type LogOutput } from './line-writer.ts';
import { LogCalls } from './log-calls.ts';
import { RotatingFile } from './rotating-file.ts';

/** The descriptors for standard output and standard error, which stay open. */
const standardDescriptors = new Map<1 | 2, number>();

/** Opens an output: `stderr`, `stdout` or a file to append to. Throws the system's error. */
export function openLogOutput(name: string, rotation: LogRotation | undefined): LogOutput {
  if (name === 'stderr') return standardOutput(2);
  if (name === 'stdout') return standardOutput(1);
  return openLogFile(name, rotation);
}

/** Only an ordinary file is rotated. Renaming a link, a pipe or a device would cut off its reader, or break /dev. */
export function openLogFile(path: string, rotation: LogRotation | undefined): LogOutput {
  const isOrdinary = logFiles.lstatSync(path, { throwIfNoEntry: false })?.isFile() ?? true;
  if (rotation !== undefined && isOrdinary) return new RotatingFile(path, rotation);
  let descriptor: number | undefined;
  const open = () => (descriptor ??= logFiles.openSync(path, appending, 0o600));
  try {
    open();
  } catch (error) {
    // A named pipe can only be opened once it has a reader. Until then its lines wait.
    if ((error as NodeJS.ErrnoException).code !== 'ENXIO' || !logFiles.statSync(path).isFIFO()) throw error;
  }
  const calls = callsFor(descriptor).start();
  return outputOf(new LineWriter(open, true, calls), () => calls.close(descriptor));
}

function standardOutput(standard: 1 | 2): LogOutput {
  const descriptor = standardDescriptors.get(standard) ?? withoutBlocking(standard);
  standardDescriptors.set(standard, descriptor);
  const calls = callsFor(descriptor);
  return outputOf(new LineWriter(() => descriptor, false, calls), () => calls.close());
}

function callsFor(descriptor: number | undefined): LogCalls {
  try {
    return new LogCalls(descriptor !== undefined && logFiles.fstatSync(descriptor).isFile() ? 'file' : 'pipe');
  } catch {
    // The process was started without this output, so its lines are lost either way.
    return new LogCalls('pipe');
  }
}

/**
 * Whether writes block is shared by all processes that have inherited a descriptor, and any of them may change it. So a
 * pipe or a terminal is opened again. Where that is refused, as for a socket, Node's own stream makes the change.
 */
function withoutBlocking(standard: 1 | 2): number {
  try {
    const kind = logFiles.fstatSync(standard);
    if (kind.isFile()) return standard;
    return logFiles.openSync(`/proc/self/fd/${standard}`, appending & ~constants.O_CREAT);
  } catch {
    return (standard === 1 ? process.stdout : process.stderr).fd ?? standard;
  }
}

function outputOf(writer: LineWriter, close: () => void): LogOutput {
  return { write: (lines) => writer.write(lines), resume: () => writer.resume(), calls: writer.calls, close };
}
