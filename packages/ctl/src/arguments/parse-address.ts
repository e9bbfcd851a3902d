import { badArguments } from '../ctl-error.ts';

/** Reads the `host:port` of a flag. Without a host, it means all addresses. */
export function parseAddress(text: string): { readonly host: string; readonly port: number } {
  const match = /^(?:\[(.+)\]|([^:]*)):(\d+)$/.exec(text);
  const port = Number(match?.[3]);
  if (match === null || port > 65_535) throw badArguments(`"${text}" is not a valid address: write host:port`);
  return { host: match[1] ?? (match[2] || '0.0.0.0'), port };
}
