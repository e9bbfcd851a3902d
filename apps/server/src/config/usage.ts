import { flagSections } from './flags.ts';

/** Printed to standard error if the command line cannot be parsed, and above the flags in `--help`. */
export const usageText = `Usage:

  quorate [flags]
    Start a member.

  quorate dev [flags]
    Run a cluster of three members on this machine, to develop and try things with.

  quorate gateway start [flags]
    Forward TCP connections to the members of a cluster.

  quorate grpc-proxy start [flags]
    Serve many clients through a few connections to the members, combining their watches and leases.

  quorate --check-config [flags]
    Check whether a member could start with these flags and their files, and change nothing.

  quorate --version
    Show the versions.

  quorate -h | --help
    Show the flags.

  quorate --config-file FILE
    Read the configuration from a file. Other flags and environment variables are ignored.
`;

/** Lists all flags with their defaults, for `--help`. */
export function flagsText(): string {
  const lines: string[] = [];
  for (const [section, flags] of Object.entries(flagSections)) {
    lines.push('', `${section}:`);
    for (const [name, { default: value, help }] of Object.entries(flags)) {
      lines.push(`  --${name} '${value}'`, `    ${help}`);
    }
  }
  return `${lines.join('\n')}\n`;
}
