import type { LogFields, Logger } from '@quorate/ports';
import type { LogSettings } from '../config/server-config.ts';
import { withoutSecrets } from '../config/without-secrets.ts';
import { type Gap, GapRecorder } from './gap-recorder.ts';
import type { LogOutput } from './line-writer.ts';
import { formatConsole, formatJson, type Level, type LogEntry, levelOrder } from './log-line.ts';
import { openLogOutput } from './open-log-output.ts';
import { RecentLines } from './recent-lines.ts';

/** The log of the process. Every part of the server gets its own `Logger` from it. */
export interface RootLogger {
  /**
   * Returns a logger whose lines carry `caller`, such as `member/apply.ts`. The caller is passed in, because finding it
   * from a stack trace would cost more than writing the line.
   */
  named(caller: string, fields?: LogFields): Logger;
  /** Logs a line at level `fatal`. The caller then ends the process. */
  fatal(caller: string, message: string, fields?: LogFields): void;
  /** Whether lines of this level are logged. Check this before computing expensive fields. */
  enabled(level: Level): boolean;
  /** The number of lines that the outputs have not taken, for example because a disk is full. */
  lostLines?(): number;
  /** Whether an output has taken nothing since it lost a line. */
  isLosing?(): boolean;
  /** The last lines as JSON, oldest first, without secrets and the names of keys. */
  recentLines?(): string;
  /** Closes the log files. Later lines are lost. */
  close(): void;
}

/** If the machine's clock differs from the log's by more than this, in milliseconds, it was set. */
const driftMsMax = 50;

/** Added to monotonic milliseconds, this gives the time of a line. */
let offsetMs = performance.timeOrigin;

/**
 * The machine's time. `Date` only has milliseconds, so the microseconds come from the monotonic clock, which does not
 * notice when the other one is set or the machine sleeps.
 */
function nowMicroseconds(): number {
  const monotonicMs = performance.now();
  const wallMs = Date.now();
  if (Math.abs(wallMs - monotonicMs - offsetMs) > driftMsMax) offsetMs = wallMs - monotonicMs;
  return Math.floor((monotonicMs + offsetMs) * 1_000);
}

/** Opens the configured log. Throws the system's error if a file cannot be opened. */
export function openLog(settings: LogSettings): RootLogger {
  const outputs = settings.outputs.map((name) => openLogOutput(name, settings.rotation));
  const spare = settings.outputs.includes('stderr') ? undefined : openLogOutput('stderr', undefined);
  return createLog(settings, outputs, nowMicroseconds, spare);
}

/**
 * Like `openLog`, with the given outputs and clock.
 *
 * @param spare gets only the warnings that an output is losing lines, since there may be no other to take them
 */
export function createLog(
  settings: Pick<LogSettings, 'level' | 'format'> & Partial<Pick<LogSettings, 'outputs'>>,
  outputs: readonly LogOutput[],
  clockMicroseconds: () => number = nowMicroseconds,
  spare?: LogOutput,
): RootLogger {
  const formatted = settings.format === 'console' ? formatConsole : formatJson;
  const format = (entry: LogEntry) => withoutSecrets(formatted(entry));
  const warning = (message: string, fields: LogFields) =>
    format({ level: 'warn', timeMicroseconds: clockMicroseconds(), caller: 'logging/root-logger.ts', message, fields });
  const lineFor = (gap: Gap) => warning('log lines were lost', { ...gap });
  const toSpare = spare && new GapRecorder(spare, { lineFor, warn() {} });
  const recorders: readonly GapRecorder[] = outputs.map(
    (output, index) =>
      new GapRecorder(output, {
        lineFor,
        warn(error) {
          const line = warning('a log output is losing lines', { output: settings.outputs?.[index], error });
          for (const other of [...recorders.toSpliced(index, 1), toSpare]) other?.write(line);
        },
      }),
  );
  const log = createEntryLog(settings.level, {
    now: clockMicroseconds,
    write(entry) {
      const line = format(entry);
      for (const recorder of recorders) recorder.write(line);
    },
    close() {
      for (const recorder of recorders) recorder.close();
    },
  });
  return {
    ...log,
    lostLines: () => recorders.reduce((sum, { lostLines }) => sum + lostLines, 0),
    isLosing: () => recorders.some(({ isLosing }) => isLosing),
  };
}

/** Formats and writes log entries. */
export interface EntrySink {
  write(entry: LogEntry): void;
  close(): void;
  /** Microseconds since the Unix epoch. */
  now(): number;
}

/** Creates a log that passes on entries from a minimum level. */
export function createEntryLog(lowestLevel: Level, sink: EntrySink): RootLogger {
  const lowest = levelOrder[lowestLevel];
  const recent = new RecentLines();

  function write(level: Level, caller: string, message: string, fields: LogFields | undefined): void {
    if (levelOrder[level] < lowest) return;
    const entry = { level, timeMicroseconds: sink.now(), caller, message, fields };
    recent.add(entry);
    sink.write(entry);
  }

  return {
    named(caller, common) {
      const merged = (fields: LogFields | undefined) => (common === undefined ? fields : { ...common, ...fields });
      return {
        debug: (message, fields) => write('debug', caller, message, merged(fields)),
        info: (message, fields) => write('info', caller, message, merged(fields)),
        warn: (message, fields) => write('warn', caller, message, merged(fields)),
        error: (message, fields) => write('error', caller, message, merged(fields)),
      };
    },
    fatal: (caller, message, fields) => write('fatal', caller, message, fields),
    enabled: (level) => levelOrder[level] >= lowest,
    recentLines: () => recent.text(),
    close: () => sink.close(),
  };
}
