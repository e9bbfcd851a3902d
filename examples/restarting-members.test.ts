// Shows how to test your own program against a cluster whose members stop and restart, all inside the test's process.
// This one runs with `node --test`; Vitest and Jest work too.

import assert from 'node:assert/strict';
import { test as it } from 'node:test';
import { startTestCluster } from '@quorate/client/testing';

it('no order is lost during a rolling restart', async () => {
  const cluster = await startTestCluster(3);
  const client = cluster.client();
  try {
    let orders = 0;
    for (const member of cluster.members) {
      await member.stop();
      for (let written = 0; written < 10; written++) {
        orders++;
        // Writing the same order twice is harmless, so the client may retry when a response is lost.
        await client.kv.put(`orders/${orders}`, 'tea', { idempotent: true });
      }
      await member.start();
    }
    for (let order = 1; order <= orders; order++) assert.equal(await client.kv.getText(`orders/${order}`), 'tea');
  } finally {
    await client.close();
    await cluster.stop();
  }
});
