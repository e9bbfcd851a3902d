import { gunzipSync } from 'node:zlib';
import { Profile } from 'pprof-format';
import { afterAll, beforeAll, expect, it } from 'vitest';
import { type EmbeddedMember, startMember } from '../embed/start-member.ts';

let member: EmbeddedMember;
beforeAll(async () => {
  member = await startMember({ inMemory: true, flags: { 'enable-pprof': true } });
});
afterAll(() => member.stop());

const get = (path: string) => fetch(`${member.clientUrl}/debug/pprof/${path}`);

/** Decodes a profile; returns its functions and the sum of its samples' last values. */
async function contentOf(response: Response): Promise<{ types: string[]; functions: Set<string>; total: number }> {
  expect(response.status).toBe(200);
  const profile = Profile.decode(gunzipSync(await response.arrayBuffer()));
  const { strings } = profile.stringTable;
  return {
    types: profile.sampleType.map(({ type, unit }) => `${strings[Number(type)]}/${strings[Number(unit)]}`),
    functions: new Set(profile.function.map(({ name }) => strings[Number(name)] ?? '')),
    total: profile.sample.reduce((sum, { value }) => sum + Number(value.at(-1)), 0),
  };
}

it('a CPU profile names the functions that ran; only one runs at a time, for a limited duration', async () => {
  const taken = get('profile?seconds=0.5');
  const body = JSON.stringify({ key: Buffer.from('k').toString('base64') });
  let isOver = false;
  void taken.finally(() => {
    isOver = true;
  });
  let refusal: Response | undefined;
  while (!isOver) {
    await fetch(`${member.clientUrl}/v3/kv/put`, { method: 'POST', body });
    refusal ??= await get('profile?seconds=1');
  }
  const { types, functions, total } = await contentOf(await taken);
  expect(types).toEqual(['samples/count', 'cpu/nanoseconds']);
  expect(total).toBeGreaterThan(0);
  expect(functions).not.toContain('(idle)');
  expect([...functions].some((name) => name !== '' && !name.startsWith('('))).toBe(true);
  expect(refusal?.status).toBe(500);
  expect(refusal?.headers.get('x-go-pprof')).toBe('1');
  expect(await refusal?.text()).toContain('try again when it is finished');
  expect((await get('profile?seconds=301')).status).toBe(400);
});

it('a heap profile counts memory inside and outside of the heap', async () => {
  const { types, functions, total } = await contentOf(await get('heap'));
  expect(types).toEqual(['inuse_space/bytes']);
  expect(functions).toContain('(buffers outside the heap)');
  expect(total).toBeGreaterThan(0);
});

it('profiles that Node.js does not have are refused with the reason', async () => {
  for (const name of ['trace', 'block', 'mutex', 'threadcreate']) {
    const response = await get(name);
    expect(response.status).toBe(501);
    expect((await response.text()).length).toBeGreaterThan(20);
  }
  expect((await get('nothing')).status).toBe(404);
  expect(await (await get('')).text()).toContain('href="heap"');
  expect(await (await get('goroutine?debug=1')).text()).toMatch(/^\d+ TCP/m);
});

it('profiles require the flag', async () => {
  await using plain = await startMember({ inMemory: true });
  expect((await fetch(`${plain.clientUrl}/debug/pprof/`)).status).toBe(404);
});
