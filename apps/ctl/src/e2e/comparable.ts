import type { ToolResult } from './run-tool.ts';

/** The parts of a result that must be the same for both tools. */
export interface Comparable {
  readonly stdout: string;
  readonly stderr: string;
  readonly code: number | null;
}

/** Removes what differs between runs: ids, addresses and times. */
export function comparable({ stdout, stderr, code }: ToolResult): Comparable {
  return { stdout: withoutChance(stdout.toString('latin1')), stderr: withoutChance(errorsOf(stderr)), code };
}

/** Removes the padding of a table, whose width depends on its contents. Expects text decoded as Latin-1. */
function withoutWidths(text: string): string {
  return text.replace(/(\xe2\x94\x80)+/g, '-').replace(/^\xe2\x94\x82.*$/gm, (row) => row.replace(/ +/g, ' '));
}

function withoutChance(text: string): string {
  return (
    withoutWidths(text)
      .replace(ownFlags, '')
      // Ids are hashes. Short ones are padded.
      .replace(/\b[0-9a-f]{11,16}\b/g, '<id>')
      .replace(/\b\d{11,20}\b/g, '<id>')
      .replace(/\b(Member|cluster) +(?=<id>)/g, '$1 ')
      .replace(/127\.0\.0\.1:\d+/g, '<address>')
      .replace(/\b\d+(\.\d+)?(ns|\u00b5s|\u00c2\u00b5s|ms|s)\b/g, '<time>')
      .replace(/("raft_term"|"raftTerm"|"RaftTerm"|"raftIndex"|"raftAppliedIndex"|"RaftTerm" )( ?: ?)\d+/g, '$1$2<n>')
      .replace(/^(https?:\/\/<address>, )\d+\b/gm, '$1<hash>')
      .replace(/("hash":|"Hash" : )\d+/g, '$1<hash>')
      .replace(/(<hash>, |^"HashRevision" : )\d+$/gm, '$1<n>')
      .replace(/,"hash_revision":\d+/g, '')
      .replace(/"ttl":\d+/g, '"ttl":<n>')
      .replace(/^"TTL" : \d+$/gm, '"TTL" : <n>')
  );
}

/** Flags that etcd's tools do not have. */
const ownFlags = /^ {6}--(keep|make-room|if-missing|member(?= string +Name of the member to restore))\b.*\n/gm;

/** Drops the log output of Go's client. */
function errorsOf(stderr: string): string {
  return stderr
    .split('\n')
    .filter((line) => !line.startsWith('{"level":'))
    .join('\n');
}
