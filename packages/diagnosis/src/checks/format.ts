/** Created on first use, because that takes 20 ms, and a member loads this file when it starts. */
let grouped: Intl.NumberFormat | undefined;

/** Formats 1234567 as `1,234,567`. */
export function formatCount(count: number): string {
  grouped ??= new Intl.NumberFormat('en');
  return grouped.format(count);
}

/** Formats a size with a unit that leaves at most four digits, e.g. `1.5 MiB`. */
export function formatBytes(bytes: number): string {
  const units = ['B', 'KiB', 'MiB', 'GiB', 'TiB'];
  let size = bytes;
  let unit = 0;
  while (size >= 1024 && unit < units.length - 1) {
    size /= 1024;
    unit++;
  }
  return `${unit === 0 || size >= 100 ? Math.round(size) : size.toFixed(1)} ${units[unit]}`;
}

/** Formats milliseconds for people: `0.4 ms`, `12 ms`, `1.2 s`. */
export function formatMs(ms: number): string {
  if (ms >= 1000) return `${(ms / 1000).toFixed(1)} s`;
  return `${ms < 10 ? ms.toFixed(1) : Math.round(ms)} ms`;
}

/** Formats seconds with at most two units: `45 s`, `3 min 20 s`, `5 h 2 min`, `3 d 4 h`. */
export function formatDuration(seconds: number): string {
  const units = [
    ['d', 86_400],
    ['h', 3600],
    ['min', 60],
    ['s', 1],
  ] as const;
  const whole = Math.max(0, Math.floor(seconds));
  const first = units.findIndex(([, size]) => whole >= size);
  if (first < 0) return '0 s';
  const [name, size] = units[first] as (typeof units)[number];
  const next = units[first + 1];
  const rest = next === undefined ? 0 : Math.floor((whole % size) / next[1]);
  return `${Math.floor(whole / size)} ${name}${rest > 0 && next !== undefined ? ` ${rest} ${next[0]}` : ''}`;
}

export function formatTime(date: Date): string {
  return date.toLocaleTimeString('en-GB');
}

/** Formats a count with its noun: `1 key`, `3 keys`. */
export function plural(count: number, one: string, many = `${one}s`): string {
  return `${formatCount(count)} ${count === 1 ? one : many}`;
}

/** Converts a lease or member id from the gateway's decimal form to the hexadecimal one of etcd's tools. */
export function hexId(decimal: string): string {
  return BigInt.asUintN(64, BigInt(decimal)).toString(16);
}

/** Formats 0.968 as `96 %`. It rounds down, so that only what is full shows 100 %. */
export function formatShare(share: number): string {
  // In binary, 0.29 * 100 is a little less than 29.
  return `${Math.floor(share * 100 + 1e-9)} %`;
}
