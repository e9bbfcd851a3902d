import { mkdtemp, readFile, rm, writeFile } from 'node:fs/promises';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { decodeText } from '@quorate/go-text/decode';
import { runChild } from '../../child/run-child.ts';
import type { CommandContext } from '../../command-spec.ts';
import { Cluster } from '../../connection/cluster.ts';
import { badArguments, CtlError, exitCode } from '../../ctl-error.ts';
import type { CtlIo } from '../../ctl-io.ts';
import { acceptBrokenJson } from './accept-broken-json.ts';
import { acceptNewKey } from './accept-new-key.ts';
import { type EditableValue, editableValue } from './editable-value.ts';
import { readKey, writePlan } from './write-plan.ts';

/** `edit <key>` */
export async function edit(context: CommandContext): Promise<void> {
  const { args, io } = context;
  const [key] = args;
  if (key === undefined || args.length > 1) throw badArguments('edit takes one key');
  using cluster = await Cluster.connect(context);
  const before = await readKey(cluster, Buffer.from(key));
  if (before === undefined) await acceptNewKey(context, cluster, key);
  const { text, extension, encode } = await editableValue(key, before?.value ?? Buffer.alloc(0));
  const folder = await mkdtemp(join(tmpdir(), 'quoratectl-'));
  const file = join(folder, `value${extension}`);
  try {
    const edited = await editText(io, file, text, encode);
    if (edited !== undefined) await acceptBrokenJson(io, key, text, Buffer.from(edited).toString());
    const write = { key: Buffer.from(key), value: edited, modRevision: before?.modRevision ?? 0 };
    if (edited !== undefined) await writePlan(context, cluster, [write]);
    io.stdout.write(edited === undefined ? 'Nothing changed\n' : 'OK\n');
  } catch (error) {
    const isKept = error instanceof CtlError && (await readFile(file, 'utf8')) !== text;
    if (!isKept) await rm(folder, { recursive: true });
    throw isKept ? new CtlError(error.exitCode, `${error.message}. Your version is in ${file}`, error.hint) : error;
  }
  await rm(folder, { recursive: true });
}

/**
 * Lets the user change a text until it can be encoded. A mistake is noted below its line, and the editor opens again.
 *
 * @returns `undefined` if nothing was changed
 */
async function editText(
  io: CtlIo,
  file: string,
  text: string,
  encode: EditableValue['encode'],
): Promise<Uint8Array | undefined> {
  let note = '';
  for (let last = text; ;) {
    await writeFile(file, note === '' ? text : withNote(last, note), { mode: 0o600 });
    await runEditor(io, file);
    const lines = (await savedText(file, text)).split('\n').filter((line) => note === '' || line !== commentOf(note));
    const edited = withSameEnd(lines.join('\n'), text);
    if (edited === text) return undefined;
    try {
      return encode(edited);
    } catch (error) {
      const { message } = error as Error;
      if (edited === last) throw new CtlError(exitCode.error, `${message}. Nothing was written`);
      [last, note] = [edited, message];
    }
  }
}

/** What the editor has saved. It has a byte order mark only if the value had one. */
async function savedText(file: string, before: string): Promise<string> {
  const saved = await readFile(file);
  const mark = before.startsWith('\ufeff') && saved.toString('utf8', 0, 3) === '\ufeff' ? '\ufeff' : '';
  try {
    return mark + decodeText(saved, true);
  } catch (error) {
    throw new CtlError(exitCode.error, `${(error as Error).message}. Nothing was written`);
  }
}

/** Puts a message such as `line 7: replicas must be a whole number` below the line that it names. */
function withNote(text: string, note: string): string {
  const line = Number(/^line (\d+)/.exec(note)?.[1] ?? 0);
  return text.split('\n').toSpliced(line, 0, commentOf(note)).join('\n');
}

function commentOf(note: string): string {
  return `# ${note}`;
}

/** Editors end the last line with a line break, whether or not the value had one. */
function withSameEnd(edited: string, before: string): string {
  return before.endsWith('\n') ? edited : edited.replace(/\r?\n$/, '');
}

async function runEditor(io: CtlIo, file: string): Promise<void> {
  const env = { ...process.env, ...io.env };
  const editor = io.env.VISUAL || io.env.EDITOR || 'vi';
  // The variable may contain arguments, as in `code --wait`.
  await runChild({ env }, ['sh', '-c', `${editor} "$1"`, 'sh', file], { input: 'inherit' }).catch(() => {
    throw new CtlError(exitCode.error, `the editor (${editor}) failed. Nothing was written`);
  });
}
