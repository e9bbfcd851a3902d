import { readFile } from 'node:fs/promises';
import { buffer } from 'node:stream/consumers';
import { type FileEntry, readEntries } from '@quorate/browsing/internal';
import { badArguments } from '../../ctl-error.ts';
import type { CtlIo } from '../../ctl-io.ts';
import { systemReason } from '../../text/system-reason.ts';

/**
 * Reads the keys and values that `get` has printed or the console has exported. The path `-` means standard input.
 *
 * @throws {CtlError}
 */
export async function readKeysFile(
  path: string,
  { stdin }: Pick<CtlIo, 'stdin'>,
  encoding = '',
  warn?: (text: string) => void,
): Promise<readonly FileEntry[]> {
  if (encoding !== '' && encoding !== 'text' && encoding !== 'base64')
    throw badArguments('--encoding must be text or base64');
  const file = await (path === '-' ? buffer(stdin) : readFile(path)).catch((error: unknown) => {
    throw badArguments(`open ${path}: ${systemReason(error)}`);
  });
  try {
    const encodingAdvice = 'Say how the file is written with --encoding base64 or --encoding text';
    const entries = readEntries(file, { encoding: encoding || undefined, encodingAdvice, warn });
    return entries.map(({ key, value, ...rest }) => ({ ...rest, key: Buffer.from(key), value: Buffer.from(value) }));
  } catch (error) {
    throw badArguments(`${path === '-' ? 'standard input' : path}, ${(error as Error).message}`);
  }
}
