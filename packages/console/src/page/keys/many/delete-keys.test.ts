import { expect, it, onTestFinished, vi } from 'vitest';
import { deleteKeys } from './delete-keys.ts';
import { UnknownOutcome } from './use-job.ts';

vi.mock('../read-pages.ts', () => ({ readPages: () => [{ keyValues: [{ key: Uint8Array.of(0x61) }] }] }));

it.each([
  [14, true],
  [7, false],
])('after status %i, whether keys may have been deleted is %s', async (code, isUnknown) => {
  vi.stubGlobal('sessionStorage', { getItem: () => null });
  vi.stubGlobal('fetch', async () => Response.json({ code, message: 'it failed' }, { status: 500 }));
  onTestFinished(() => void vi.unstubAllGlobals());
  const error = await deleteKeys([], 1, new AbortController().signal, () => {}).catch((reason) => reason);
  expect([error instanceof UnknownOutcome, error.message]).toEqual([isUnknown, expect.stringContaining('it failed')]);
});
