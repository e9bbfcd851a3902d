import { describe, expect, it } from 'vitest';
import { ClusterView } from './cluster/cluster-view.ts';
import { addMember, removeMember } from './cluster/membership.ts';
import { WriteLoad } from './load/write-load.ts';
import { MemberProcess } from './process/member-process.ts';

const endpointsOf = (members: readonly MemberProcess[]) => members.map((member) => member.endpoint);

describe('a cluster under writes', () => {
  it('grows from one member to five and shrinks to three, removing its leader too', async () => {
    await using stack = new AsyncDisposableStack();
    using view = new ClusterView();
    const first = stack.use(await MemberProcess.single({ name: 'm1' }));
    let members = [first];
    const load = stack.use(new WriteLoad({ endpoints: [first.endpoint], perSecond: 300 }));
    await load.more(200);
    for (let number = 2; number <= 5; number++) {
      const added = stack.use(await MemberProcess.prepare({ name: `m${number}` }));
      await addMember(members, added);
      members = [...members, added];
      load.target(endpointsOf(members));
      await load.more(200);
    }
    await view.expectSame(members);
    for (let gone = 0; gone < 2; gone++) {
      const { member: leader } = await view.leader(members);
      const staying = members.filter((member) => member !== leader);
      load.target(endpointsOf(staying));
      await removeMember(staying, leader);
      // A removed member shuts itself down.
      await leader.ended();
      view.forget(leader);
      if (gone === 0) {
        const earlier = leader.log.raw.length;
        leader.restart();
        await leader.ended();
        const restarted = leader.log.raw.slice(earlier).join('\n');
        expect(restarted).toContain('the member has been permanently removed from the cluster');
        expect(restarted).not.toContain('ready to serve client requests');
      }
      expect((await view.leader(staying)).member).not.toBe(leader);
      members = staying;
      await load.more(200);
    }
    await load.stop();
    await view.expectNothingLost(load, members);
    for (const member of members) member.assertCleanLog();
  });
});
