import { decodeMembers, encodeMember, type Member, type MemberBootstrap } from '@quorate/member';
import { type ClusterView, openOrRejoin, type RejoinOptions, type RejoinPeers } from '@quorate/member/internal';
import { PeerClient, PeerError, type PeerHttp } from '@quorate/peer';
import { initialSettingsOf } from '../compose/bootstrap.ts';
import type { PeerSide } from '../compose/peer-side.ts';
import type { ServerConfig } from '../config/server-config.ts';
import { MountEvidence } from './mount-evidence.ts';
import { refusalStatus } from './replace-request.ts';

/** Time limit for asking a member for its view, in milliseconds. */
const viewTimeoutMs = 2000;

/** Time limit for a request that needs a quorum, in milliseconds: longer than the other member's own by default. */
const quorumTimeoutMs = 8000;

/** What a founder without data answers to its peers, with the status 503. */
const foundingText = 'the member waits for the other founders';

interface Surroundings extends Pick<RejoinOptions, 'clock' | 'disk' | 'logger'> {
  readonly http: PeerHttp;
  readonly peerSide: PeerSide;
}

/** Opens a member that replaces itself if it has lost its log. `open` gets undefined if the log is there. */
export async function openWithAutoReplace(
  config: ServerConfig,
  { http, peerSide, ...ports }: Surroundings,
  open: (bootstrap: MemberBootstrap | undefined) => Promise<Member>,
): Promise<Member> {
  const evidence = new MountEvidence(config.trustMounts === true);
  const walDirectory = config.dedicatedWalDir.replace(/\/+$/, '');
  const directories = walDirectory === '' ? [config.dataDir] : [config.dataDir, walDirectory];
  const member = await openOrRejoin(
    {
      ...ports,
      dataDirectory: config.dataDir,
      walDirectory,
      peers: rejoinPeers(new PeerClient(http)),
      initialSettings: () => initialSettingsOf(config, ports.logger),
      isMounted: (directory) => evidence.isMounted(directory),
      findWitness: async () => (await Promise.all(directories.map((each) => evidence.findWitness(each)))).find(Boolean),
      onFounding: (isFounding) => peerSide.explainStart(isFounding ? foundingText : undefined),
    },
    open,
  );
  await keepWitnesses(member, evidence, directories);
  return member;
}

/** Writes the witnesses, and again whenever the members change. */
function keepWitnesses({ id, state }: Member, evidence: MountEvidence, directories: readonly string[]): Promise<void> {
  const record = async () => {
    const others = state.membership.list().filter((each) => each.id !== id);
    const otherUrls = others.map(({ peerUrls }) => peerUrls);
    for (const directory of directories) await evidence.record(directory, otherUrls);
  };
  let recorded = record();
  state.membership.onChange = () => {
    recorded = recorded.then(record);
  };
  return recorded;
}

function rejoinPeers(client: PeerClient): RejoinPeers {
  const view = async (urls: readonly string[]): Promise<ClusterView> => {
    const { members, ...cluster } = await client.members(urls, viewTimeoutMs);
    return { ...cluster, members: decodeMembers(members) };
  };
  return {
    view: (urls) =>
      view(urls).catch((error) => {
        if (error instanceof PeerError && error.message.includes(foundingText)) return 'founding';
        throw error;
      }),
    confirmedView: (urls) => client.catchUp(urls, quorumTimeoutMs).then(() => view(urls)),
    replace: (urls, lost) =>
      client.replace(urls, encodeMember(lost), quorumTimeoutMs).then(
        () => undefined,
        (error) => {
          const { status, message } = error as PeerError;
          if (status === 404) return { isFinal: true, reason: 'another member runs etcd or an earlier release' };
          if (status !== refusalStatus.final && status !== refusalStatus.notYet) throw error;
          return { isFinal: status === refusalStatus.final, reason: message.trim() };
        },
      ),
  };
}
