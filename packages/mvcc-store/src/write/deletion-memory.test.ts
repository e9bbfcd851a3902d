import { VirtualClock } from '@quorate/ports/simulated';
import type { DeleteRangeRequest, TxnRequest } from '@quorate/protocol';
import { Sharing } from '@quorate/scheduler';
import { expect, it } from 'vitest';
import { put, remove, txn } from '../testdata/requests.ts';
import { openTestStore, written } from '../testdata/test-store.ts';

it('a deletion that needs more memory than the data leaves is refused, and its parts are not', async () => {
  const sharing = new Sharing({ clock: new VirtualClock(), processBytes: 1_000_000 });
  const { store } = await openTestStore({ sharing });
  for (let key = 0; key < 1000; key++) store.put(put(`${key % 4}/${key}`, 'value'));
  const check = (request: DeleteRangeRequest | TxnRequest) =>
    store.checkWrite(
      'key' in request ? { case: 'requestDeleteRange', value: request } : { case: 'requestTxn', value: request },
    );
  const all = remove('0', '4');
  check(all);
  sharing.leaveRoomFor(850_000);
  const refusal = expect.objectContaining({ code: 'deletion-beyond-memory' });
  expect(() => check(all)).toThrow(refusal);
  expect(() => check(txn([], [], [txn([], [remove('0', '2'), remove('2', '4')])]))).toThrow(refusal);
  for (const part of ['0', '1', '2']) {
    check(remove(`${part}/`, `${part}0`));
    written(store.deleteRangeSliced(remove(`${part}/`, `${part}0`)));
  }
  check(all);
});
