import type { Member, MemberEnd } from '@quorate/member';
import { type ClusterView, type MemberSettings, type Network, type RunningMember, runMember } from '@quorate/member';
import { type Clock, type Disk, silentLogger } from '@quorate/ports';
import { SeededRandom } from '@quorate/ports/simulated';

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
    entryKindsOf: () => undefined,
    urlsOf: () => undefined,
    async stop() {},
  }),
  remote: {
    serverVersion: refuse,
    renewLease: refuse,
    renewLeases: refuse,
    leaseTimes: refuse,
    leaseTimeToLive: refuse,
    promote: refuse,
  },
  peers: {
    view: refuse,
    catchUp: refuse,
    replace: refuse,
    hashOf: refuse,
    stamps: refuse,
    backupTarget: refuse,
    fetchDatabase: nobody,
  },
  callers: { list: () => [], async arrived() {} },
  onFounding() {},
  servePeers() {},
  serveClients() {},
  async drainClients() {},
  async close() {},
};

/** The flags of a member that was restored as a cluster of one. It would not start with flags that name others. */
export function restoredAlone(settings: MemberSettings, dataDirectory: string): MemberSettings {
  const members = new Map([[settings.name, settings.peerUrls]]);
  return { ...settings, dataDirectory, initialCluster: { members, founding: undefined } };
}

/** When former peers first call, in milliseconds: after the member has founded its cluster. */
const callMs = 500;

function callsFrom(former: ClusterView, clock: Clock): Pick<Network, 'peers' | 'callers'> {
  const fromMs = clock.monotonicMs() + callMs;
  const all = former.members.map(({ id, peerUrls }) => ({ id, urls: peerUrls }));
  const callers = { ...noNetwork.callers, list: () => (clock.monotonicMs() < fromMs ? [] : all) };
  return { peers: { ...noNetwork.peers, view: async () => former, catchUp: async () => {} }, callers };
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
