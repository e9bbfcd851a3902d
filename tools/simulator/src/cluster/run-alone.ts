import type { Member, MemberEnd } from '@quorate/member';
import {
  type ClusterView,
  type MemberSettings,
  type Network,
  type RunningMember,
  runMember,
} from '@quorate/member/internal';
import { type Clock, type Disk, silentLogger } from '@quorate/ports';
import { SeededRandom } from '@quorate/simulated-ports';

const nobody = (): never => {
  throw new Error('there is no other member');
};
const refuse = async () => nobody();

export const noNetwork: Omit<Network, 'listen'> = {
  createTransport: () => ({
    setHandler() {},
    send() {},
    sendSnapshot: (_message, body) => body.close(),
    addPeer() {},
    updatePeer() {},
    removePeer() {},
    activeSinceMs: () => undefined,
    async stop() {},
  }),
  remote: { serverVersion: refuse, renewLease: refuse, leaseTimeToLive: refuse, promote: refuse },
  peers: { view: refuse, catchUp: refuse, replace: refuse, hashOf: refuse, milestones: refuse, fetchDatabase: nobody },
  fingerprintOf: () => undefined,
  onFounding() {},
  servePeers() {},
  serveClients() {},
  async drainClients() {},
  async close() {},
};

/** How often former peers call, in milliseconds. */
const callMs = 500;

function callsFrom(former: ClusterView, clock: Clock): Pick<Network, 'peers' | 'onStranger'> {
  const onStranger: Network['onStranger'] = (listener) => {
    clock.setTimer(callMs, () => {
      for (const { id, peerUrls } of former.members) listener(id, peerUrls);
      onStranger?.(listener);
    });
  };
  return { peers: { ...noNetwork.peers, view: async () => former, catchUp: async () => {} }, onStranger };
}

/**
 * Runs a member without its cluster, on a copy of a disk. It leaves out whatever would wait for the others. If the
 * `former` cluster is given, its members keep calling, and tell who belongs to it.
 */
export async function runAlone(
  settings: MemberSettings,
  { former, ...ports }: { readonly clock: Clock; readonly disk: Disk; readonly former?: ClusterView },
  onEnd: (end: MemberEnd) => void = () => {},
): Promise<RunningMember & { readonly member: Member }> {
  const opened = Promise.withResolvers<Member>();
  const running = await runMember(
    { ...settings, autoRepair: false, autoReplace: false, backup: undefined },
    {
      ...ports,
      random: new SeededRandom(1),
      log: { named: () => silentLogger },
      memoryBytes: Number.POSITIVE_INFINITY,
      mounts: { isMounted: refuse, findWitness: async () => undefined, record: refuse },
      freeBytes: async () => Number.POSITIVE_INFINITY,
      openBackupStorage: refuse,
      openNetwork: async () => ({
        ...noNetwork,
        ...(former && callsFrom(former, ports.clock)),
        listen: async ({ member }) => opened.resolve(member),
      }),
    },
    onEnd,
  );
  return { ...running, member: await opened.promise };
}
