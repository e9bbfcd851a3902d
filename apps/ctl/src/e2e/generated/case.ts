/** Bytes, one in each character. */
export type Bytes = string;

export const utf8 = (text: string): Bytes => Buffer.from(text).toString('latin1');

/** All that is compared. */
export interface Outcome {
  /** The exit code, or the signal that ended the tool. */
  readonly status: number | string;
  readonly stdout: Bytes;
  readonly stderr: Bytes;
  /** The server's keys with their values, leases and revisions, and which of its leases remain. */
  readonly stored: unknown;
}

/** A tool while it runs. */
export interface Running {
  /** Resolves once it has printed this. */
  printed(text: Bytes): Promise<void>;
  type(text: Bytes): void;
  signal(name: NodeJS.Signals, whom?: 'tool' | 'group'): void;
  exited(): Promise<unknown>;
  /** Creates the file `go`, for which jobs wait. */
  go(): void;
  /** Resolves once it has called the server that never responds. */
  calledSilent(): Promise<void>;
  /** Resolves once the server has this many keys with the prefix, and a watcher. */
  isQueued(prefix: Bytes, count: number): Promise<void>;
}

/** Something to do with both tools. */
export interface Case {
  /** `$REVISION` stands for that of the stored keys, and `$SILENT` for a server that never responds. */
  readonly args: readonly Bytes[];
  /** Standard input, in the parts in which it arrives. */
  readonly input?: readonly Bytes[];
  readonly env?: Readonly<Record<string, Bytes>>;
  /** A line of bash, in which `"$@"` is the tool with its arguments. Without it, ours runs inside the test. */
  readonly shell?: string;
  readonly isAtTerminal?: boolean;
  /** What happens while it runs. Standard input stays open. */
  readonly meanwhile?: (tool: Running) => Promise<void>;
  /** The password that the user `u` must have if the tool succeeds. */
  readonly password?: string;
  /** Where ours differs on purpose. */
  readonly ours?: Partial<Outcome>;
}

/** The keys that each case finds. */
export const storedKeys: readonly [Bytes, ...Bytes[]] = [
  'k',
  'k/a',
  'k/b c',
  utf8('k/é'),
  'k\xfe',
  'k\xff',
  utf8('k\ufffd'),
];

/** Their values, in turn. */
export const storedValues: readonly [Bytes, ...Bytes[]] = [
  'a\nb',
  utf8('Zürich'),
  '\xc3\x00"\\',
  utf8('山田　太郎'),
  '',
];

/** The leases that each case finds. */
export const leaseIds = [0x1dn, -5n, -(2n ** 63n), 2n ** 63n - 1n];
