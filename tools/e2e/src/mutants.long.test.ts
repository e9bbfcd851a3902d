import { expect, it } from 'vitest';
import { ClusterView } from './cluster/cluster-view.ts';
import { forgetfulDisk } from './disk/forgetful-disk.ts';
import { randomOf } from './history/random.ts';
import { mutantMember } from './mutants/mutant-member.ts';
import { askOldLeader } from './network/old-leader.ts';
import { PeerNetwork } from './network/peer-network.ts';
import { Cluster } from './process/cluster.ts';
import { ofOne, ofSeveral } from './torture/fault-types.ts';
import { playRound } from './torture/round.ts';

/** Each bug normally shows in the first or second round. The others allow for chance. */
const roundsMax = 10;

interface KnownBug {
  readonly mutant: string;
  readonly members: number;
  readonly fault: string;
  readonly environment?: Readonly<Record<string, string>>;
  /** The message with which a round's checks report it. */
  readonly told: RegExp;
}

const bugs: readonly KnownBug[] = [
  {
    mutant: 'acknowledge-before-sync',
    members: 1,
    fault: 'kill',
    environment: forgetfulDisk,
    told: /the log lost its end|no order of operations explains|the watch was told otherwise|has other keys at/,
  },
  {
    mutant: 'index-ahead-of-data',
    members: 1,
    fault: 'kill',
    told: /no order of operations explains|the watch was told otherwise|acknowledged writes that|has other keys at/,
  },
  {
    mutant: 'stale-read',
    members: 3,
    fault: 'delay everything',
    told: /no order of operations explains|a lease ended after|two hold the lock/,
  },
  {
    mutant: 'watch-repeats-itself',
    members: 3,
    fault: 'move the leader',
    told: /an event was told twice|events are out of order/,
  },
];

// The simulator finds all of its mutants. These few prove that the checks of real processes can fail too.
it.each(bugs)(
  'the checks of a round find $mutant',
  { timeout: 300_000 },
  async ({ mutant, members, fault, environment, told }) => {
    const happens = (members === 1 ? ofOne : ofSeveral)[fault];
    if (!happens) throw new Error(`there is no fault ${fault}`);
    const sick = mutantMember(mutant);
    const options = { ...sick, environment: { ...sick.environment, ...environment } };
    const random = randomOf(1);
    await using network = new PeerNetwork(randomOf(2));
    await using cluster = await Cluster.start(
      Array.from({ length: members }, () => options),
      network,
    );
    using view = new ClusterView();
    const failures: string[] = [];
    for (let round = 1; round <= roundsMax && failures.length === 0; round++) {
      await playRound({ cluster, network, view, random }, `round/${round}`, happens).catch((error) =>
        failures.push(String(error)),
      );
    }
    expect(failures.join('\n')).toMatch(told);
  },
);

it('a leader that was frozen answers with an old value when it does not make sure that it leads (read-without-quorum)', async () => {
  const sick = mutantMember('read-without-quorum');
  await using network = new PeerNetwork(randomOf(3));
  await using cluster = await Cluster.start([sick, sick, sick], network);
  using view = new ClusterView();
  expect(await askOldLeader(cluster.members, network, view)).toBe('old');
});
