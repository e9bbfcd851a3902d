import { readFile } from 'node:fs/promises';
import { buffer } from 'node:stream/consumers';
import { type FileEntry, readEntries } from '@quorate/browsing/files';
import { badArguments } from '../../ctl-error.ts';
import type { CtlIo } from '../../ctl-io.ts';
import { untilInterrupted } from '../../prompt/until-interrupted.ts';
import { systemReason } from '../../text/system-reason.ts';

/**
 * Reads the keys and values that `get` has printed or the console has exported. The path `-` means standard input.
 *
 * @throws {CtlError}
 */
export async function readKeysFile(
  path: string,
  io: CtlIo,
  encoding = '',
  warn?: (text: string) => void,
): Promise<readonly FileEntry[]> {
  if (encoding !== '' && encoding !== 'text' && encoding !== 'base64')
    throw badArguments('--encoding must be text or base64');
  const reading = (path === '-' ? buffer(io.stdin) : readFile(path)).catch((error: unknown) => {
    throw badArguments(`open ${path}: ${systemReason(error)}`);
  });
  const file = await untilInterrupted(io, reading);
  try {
    const encodingAdvice = 'Say how the file is written with --encoding base64 or --encoding text';
    const entries = readEntries(file, { encoding: encoding || undefined, encodingAdvice, warn });
    return entries.map(({ key, value, ...rest }) => ({ ...rest, key: Buffer.from(key), value: Buffer.from(value) }));
  } catch (error) {
    throw badArguments(`${path === '-' ? 'standard input' : path}, ${(error as Error).message}`);
  }
}
