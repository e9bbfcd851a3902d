import { PassThrough, Readable } from 'node:stream';
import { text } from 'node:stream/consumers';
import { expect, it } from 'vitest';
import { exitCode } from '../ctl-error.ts';
import { type CtlIo, noOutput } from '../ctl-io.ts';
import { readLine } from './read-line.ts';
import { readPassword } from './read-password.ts';

function ioOf(stdin: CtlIo['stdin'], interrupted = new AbortController().signal): CtlIo {
  return { stdin, stdout: noOutput, stderr: noOutput, env: {}, interrupted };
}

it('stops waiting for a line when the process is asked to stop', async () => {
  const interrupting = new AbortController();
  const stdin = new PassThrough();
  const io = ioOf(stdin, interrupting.signal);
  stdin.write('one\ntwo');
  expect(await readLine(io)).toBe('one\n');
  const next = readLine(io);
  interrupting.abort();
  await expect(next).rejects.toMatchObject({ exitCode: exitCode.interrupted, message: '' });
  await expect(readLine(io)).rejects.toMatchObject({ exitCode: exitCode.interrupted });
});

it('joins a character that arrives in two parts, keeps other bytes, and ends without a line break', async () => {
  const io = ioOf(Readable.from([Buffer.of(0xc3), Buffer.of(0xa9, 0xff, 0x0d, 0x61, 0x0a, 0x62)]));
  expect([await readLine(io), await readLine(io), await readLine(io)]).toEqual(['é\udcff\ra\n', 'b', '']);
});

it('leaves what follows a password for the next reader', async () => {
  const io = ioOf(new PassThrough().end(' pass word \r\nthe\nrest'));
  expect([await readPassword(io), await text(io.stdin)]).toEqual(['pass word', 'the\nrest']);
});

it.each(['wrong\x15right\r', 'righé\x7ft\r', 'righx\bt\n', 'wrong \x17right\x04', '\x16ri\x13\x11ght\r'])(
  'edits %j as a terminal does',
  async (keys) => {
    const terminal = Object.assign(new PassThrough().end(keys), { setRawMode() {} });
    expect(await readPassword(ioOf(terminal), 'Password: ')).toBe('right');
  },
);

it('refuses a password that is not UTF-8', async () => {
  await expect(readPassword(ioOf(Readable.from([Buffer.of(0xff)])))).rejects.toThrow('not valid UTF-8');
});

it('takes no part of a password if the rest cannot be read', async () => {
  const stdin = new PassThrough();
  stdin.write('pass');
  const password = readPassword(ioOf(stdin));
  stdin.destroy(new Error('it broke'));
  await expect(password).rejects.toThrow('read /dev/stdin: it broke');
});
