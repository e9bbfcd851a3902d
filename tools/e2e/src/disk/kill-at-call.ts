import { execFileSync, spawnSync } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import type { MemberProcess } from '../process/member-process.ts';

/** Where a member dies. `kill-at-call.c` explains each field. */
export interface KillPlan {
  /** Below the member's data directory. */
  readonly paths: string;
  readonly call: number;
  readonly fromBytes?: number;
  readonly within?: 'block' | 'byte' | undefined;
  readonly hold?: string;
}

export const canKillAtCall = process.platform === 'linux' && spawnSync('cc', ['--version']).status === 0;

let library: string | undefined;

/** From its next start on, kills a member at one of its system calls. */
export function killAtCall(member: MemberProcess, { paths, call, fromBytes, within, hold }: KillPlan): void {
  library ??= compile();
  const settings = { PATHS: member.dataDir + paths, CALL: call, FROM_BYTES: fromBytes, WITHIN: within, HOLD: hold };
  const words = Object.entries(settings).flatMap(([name, value]) => (value ? [`KILL_${name}=${value}`] : []));
  member.startThrough(['env', `LD_PRELOAD=${library}`, ...words]);
}

function compile(): string {
  const folder = mkdtempSync(join(tmpdir(), 'quorate-kill-'));
  process.once('exit', () => rmSync(folder, { recursive: true, force: true }));
  const path = join(folder, 'kill-at-call.so');
  execFileSync('cc', ['-shared', '-fPIC', join(import.meta.dirname, 'kill-at-call.c'), '-ldl', '-o', path]);
  return path;
}
