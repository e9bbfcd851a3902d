import { kernelFiles } from '@quorate/node-ports/blocking';

/** The kernel's data about this process; zeros if there is no /proc. */
export interface ProcessFacts {
  readonly threads: number;
  readonly openFiles: number;
  readonly openFilesMax: number;
  readonly virtualMemoryBytes: number;
  /** -1 if there is no limit. */
  readonly virtualMemoryBytesMax: number;
  readonly networkReceivedBytes: number;
  readonly networkSentBytes: number;
}

function read(path: string): string {
  try {
    return kernelFiles.readFileSync(path, 'utf8');
  } catch {
    // Not on Linux, or in a locked-down container. The values are then zero.
    return '';
  }
}

/** Since Linux 6.2 the size of the folder is their number. Listing 10,000 of them would take more than 10 ms. */
function countOpenFiles(): number {
  const path = '/proc/self/fd';
  try {
    return kernelFiles.statSync(path).size || kernelFiles.readdirSync(path).length;
  } catch {
    return 0;
  }
}

/** A figure of /proc/self/status; 0 if it is missing. */
function fieldIn(status: string, name: string): number {
  return Number(new RegExp(`^${name}:\\s*(\\d+)`, 'm').exec(status)?.[1] ?? 0);
}

/** A soft limit of /proc/self/limits; -1 if there is none, and 0 if it is missing. */
function limitIn(limits: string, name: string): number {
  const soft = new RegExp(`^${name}\\s+(\\S+)`, 'm').exec(limits)?.[1] ?? '0';
  return soft === 'unlimited' ? -1 : Number(soft);
}

/** What `ulimit -v` and `ulimit -d` limit, in bytes. Both count memory that is only reserved. */
export interface MappedBytes {
  readonly addresses: number;
  readonly data: number;
}

/** The limits of the process; -1 for none, and 0 if they cannot be read. */
export function readMappedBytesMax(): MappedBytes {
  const limits = read('/proc/self/limits');
  return { addresses: limitIn(limits, 'Max address space'), data: limitIn(limits, 'Max data size') };
}

/** What counts against those limits without being in use. */
export function readReservedBytes(): MappedBytes {
  const status = read('/proc/self/status');
  const unused = (name: string) => (fieldIn(status, name) - fieldIn(status, 'RssAnon')) * 1024;
  return { addresses: unused('VmSize'), data: unused('VmData') };
}

/** How long this thread has waited for a processor since its start, in milliseconds; 0 if that is not known. */
export function threadQueuedMs(): number {
  return Number(read('/proc/thread-self/schedstat').split(' ')[1] ?? 0) / 1e6;
}

/** Reads /proc, which takes about 100 µs. */
export function readProcessFacts(): ProcessFacts {
  const status = read('/proc/self/status');
  const limits = read('/proc/self/limits');
  const network = ipTotals(read('/proc/self/net/netstat'));
  return {
    threads: fieldIn(status, 'Threads'),
    openFiles: countOpenFiles(),
    openFilesMax: limitIn(limits, 'Max open files'),
    virtualMemoryBytes: fieldIn(status, 'VmSize') * 1024,
    virtualMemoryBytesMax: limitIn(limits, 'Max address space'),
    networkReceivedBytes: network.InOctets ?? 0,
    networkSentBytes: network.OutOctets ?? 0,
  };
}

/** Parses the `IpExt` section of netstat: one line with names and one with numbers. */
function ipTotals(text: string): Readonly<Record<string, number>> {
  const [names = [], values = []] = text
    .split('\n')
    .filter((line) => line.startsWith('IpExt:'))
    .map((line) => line.split(' '));
  return Object.fromEntries(names.map((name, index) => [name, Number(values[index])]));
}
