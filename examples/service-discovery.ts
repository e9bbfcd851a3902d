// A service announces its address, and a caller keeps a list of all instances. The address comes back by itself
// after an outage that was longer than its lease.

import { once } from 'node:events';
import { prefix, register, text } from '@quorate/client';
import { startTestCluster } from '@quorate/client/testing';

const cluster = await startTestCluster(1); // your program: new EtcdClient({ endpoints: 'http://127.0.0.1:2379' })
const client = cluster.client();

// The service. If its process dies, the key disappears after `ttlSeconds`.
const registration = await register(client, 'services/mail/1', '10.0.0.7:25', { ttlSeconds: 3 });

// The caller. Its list is kept up to date by a watch, and stays readable during an outage.
const instances = client.cache(prefix('services/mail/'));
const addresses = () => instances.list().map(({ value }) => text(value));
await instances.ready;
console.log(`instances: ${addresses()}`);

await Promise.all([once(registration, 'lost'), cluster.members[0]?.stop()]);
console.log(`during the outage: ${addresses()}`);

await Promise.all([once(registration, 'restored'), cluster.members[0]?.start()]);
console.log('registered again');

await registration.close();
await instances.waitFor((await client.kv.range('services/mail/1')).revision);
console.log(`after the service has stopped: ${addresses().length} instances`);

await client.close();
await cluster.stop();
