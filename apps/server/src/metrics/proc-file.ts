import { kernelFiles } from '@quorate/node-ports/internal/blocking';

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

/** Reads /proc, which takes about 100 µs. */
export function readProcessFacts(): ProcessFacts {
  const status = read('/proc/self/status');
  const limits = read('/proc/self/limits');
  const network = ipTotals(read('/proc/self/net/netstat'));
  const field = (name: string) => Number(new RegExp(`^${name}:\\s*(\\d+)`, 'm').exec(status)?.[1] ?? 0);
  const limit = (name: string) => {
    const soft = new RegExp(`^${name}\\s+(\\S+)`, 'm').exec(limits)?.[1] ?? '0';
    return soft === 'unlimited' ? -1 : Number(soft);
  };
  return {
    threads: field('Threads'),
    openFiles: countOpenFiles(),
    openFilesMax: limit('Max open files'),
    virtualMemoryBytes: field('VmSize') * 1024,
    virtualMemoryBytesMax: limit('Max address space'),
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
