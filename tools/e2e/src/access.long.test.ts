import { isDeepStrictEqual } from 'node:util';
import { expect, it } from 'vitest';
import { AccessClient } from './access/access-client.ts';
import { AccessRequests, firstRequests } from './access/random-request.ts';
import { storedAccess } from './access/stored-access.ts';
import { randomOf, seedFor } from './history/random.ts';
import { MemberProcess } from './process/member-process.ts';

/** The path of another etcd release to test against, in place of Debian's. */
const program = process.env.QUORATE_E2E_ETCD;
const steps = Number(process.env.QUORATE_E2E_STEPS ?? 600);

/** Methods whose responses changed after etcd 3.5. Ours match the later releases. */
const changedSince35 = /AuthStatus|RoleGet|LeaseGrant|LeaseRevoke|LeaseTimeToLive|MemberList|Alarm|HashKV|Txn/;

it('many users get the same responses as from etcd, and the stored data is the same', async () => {
  const seed = seedFor('access');
  const random = randomOf(seed);
  const requests = new AccessRequests(random);
  const flags = ['--bcrypt-cost=4'];
  const members = await Promise.all([
    MemberProcess.single({ kind: 'quorate', flags }),
    MemberProcess.single({ kind: 'etcd', flags, ...(program ? { program: [program] } : {}) }),
  ]);
  await using _ours = members[0];
  await using _theirs = members[1];
  const clients = members.map((member) => new AccessClient(member.endpoint));
  for (let at = 0; at < steps; at++) {
    const user = at < firstRequests.length ? '' : requests.pick(['root', 'u1', 'u1', 'u2', 'u3', '']);
    const request = firstRequests[at] ?? requests.next();
    const [ours, theirs] = await Promise.all(clients.map((client) => client.ask(user, request)));
    if (isDeepStrictEqual(ours, theirs) || (program === undefined && changedSince35.test(request.method.path)))
      continue;
    const what = `step ${at}, seed ${seed}: ${user || 'nobody'} asks ${request.method.path}`;
    expect({ what, fields: request.fields, answer: ours }).toEqual({ what, fields: request.fields, answer: theirs });
  }
  for (const client of clients) client[Symbol.dispose]();
  await Promise.all(members.map((member) => member.stop()));
  const [ours, theirs] = await Promise.all(members.map(({ dataDir }) => storedAccess(dataDir)));
  expect(ours).toEqual(theirs);
});
