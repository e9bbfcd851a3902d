import { adviceOf } from '@quorate/diagnosis/conditions';
import { lookUpHost } from '@quorate/go-net';
import type { Network } from '@quorate/member';
import { announcedEntryKinds, type Member, type MemberState } from '@quorate/member';
import { type Clock, type Disk, type Failpoints, pause, silentLogger } from '@quorate/ports';
import { clusterVersionMin, etcdVersion, hexId } from '@quorate/protocol/conventions';
import type { Sharing } from '@quorate/scheduler';
import { hasWal } from '@quorate/wal';
import { askMember } from '../admission/ask-member.ts';
import { ownHostsOf } from '../admission/browser-check.ts';
import { MemberProof } from '../admission/member-proof.ts';
import { urlTexts } from '../config/etcd-url.ts';
import type { ConfigFile } from '../config/read-config.ts';
import type { ServerConfig } from '../config/server-config.ts';
import { findFounders, patientResolver } from '../discovery/find-founders.ts';
import type { RootLogger } from '../logging/root-logger.ts';
import { PeerClient } from '../peer/client/peer-client.ts';
import { PeerHttp } from '../peer/http/peer-request.ts';
import { HttpPeerTransport } from '../peer/http-peer-transport.ts';
import { calculatedUse, MemoryWatch } from '../process/memory-watch.ts';
import { followMemory } from '../process/process-memory.ts';
import { databaseRequests } from '../repair/database-request.ts';
import { respondToReplaceRequest } from '../replacement/replace-request.ts';
import { StartCheck } from '../start-check/start-check.ts';
import { StartRehearsal } from '../start-check/start-rehearsal.ts';
import { startSteps } from '../start-check/start-steps.ts';
import { ClientSide } from './client-side.ts';
import { versionsOf } from './endpoints.ts';
import { initialClusterOf } from './member-settings.ts';
import { offerServices } from './offer-services.ts';
import { ownGateway } from './other-members.ts';
import { peerLocalAddress } from './peer-local-address.ts';
import { peerRequests } from './peer-requests.ts';
import { PeerSide } from './peer-side.ts';
import { remoteMembers } from './remote-members.ts';
import { foundingText, remotePeers } from './remote-peers.ts';
import { reportExposure } from './report-exposure.ts';
import { reportQuorum } from './report-quorum.ts';
import { reportRenaming } from './report-renaming.ts';
import { reportStart } from './report-start.ts';

/** Time from binding the peer port until the members of a running cluster have called, in milliseconds: three tries. */
const callsMs = 350;

interface Surroundings {
  readonly clock: Clock;
  readonly disk: Disk;
  readonly sharing: Sharing;
  readonly log: RootLogger;
  readonly failpoints?: Failpoints | undefined;
  /** The memory that the member may use now, in bytes. */
  readonly readMemory: () => number;
  readonly isEmbedded?: boolean;
  readonly memoryDisk?: Disk | undefined;
  readonly configFile?: ConfigFile | undefined;
}

/** Binds the peer port, and connects one start of a member to its peers and clients. */
export async function openNetwork(config: ServerConfig, surroundings: Surroundings): Promise<Network> {
  const { clock, disk, sharing, log, failpoints, isEmbedded, memoryDisk } = surroundings;
  const logger = log.named('compose/open-network.ts');
  const tls = startSteps.tls.take(config, log);
  const tracing = await startSteps.tracing.take(config, log, clock);
  const clients = new ClientSide(config, tls.clientListener, sharing, log.named('compose/client-side.ts'), failpoints);
  const peerSide = new PeerSide(log.named('compose/peer-side.ts'), sharing, clients.admit, ownHostsOf(config));
  let state: MemberState | undefined;
  const filesBytes = () => (memoryDisk && state?.sizeBytes) ?? 0;
  const measure = () => calculatedUse(state?.store.keyCount ?? 0, sharing.clients.bytes + filesBytes());
  const inHost = isEmbedded && { measure, collect() {} };
  const memory = new MemoryWatch({ sharing, clock, logger: log.named('process/memory-watch.ts'), ...inHost });
  const stopFollowing = followMemory(sharing, surroundings.readMemory, log.named('process/process-memory.ts'));
  let closeServices: (() => void) | undefined;
  const close = async () => {
    await peerSide.close();
    memory.stop();
    stopFollowing();
    closeServices?.();
    tls.close();
    await tracing?.close();
  };
  try {
    await startSteps.addresses.take(config);
    reportStart(config, await hasWal(disk, config.walDir), logger);
    await peerSide.listen(config.listenPeerUrls, tls.peerListener, config.socketReusePort);
  } catch (error) {
    await close();
    throw error;
  }
  const calledByMs = clock.monotonicMs() + callsMs;
  memory.start();
  const { peerDialer } = tls;
  const localAddress = peerLocalAddress(config, log.named('compose/peer-local-address.ts'));
  const dialing = { clock, lookup: lookUpHost, localAddress };
  const http = new PeerHttp({ ...dialing, ...(peerDialer ? { tls: () => peerDialer.peerOptions() } : {}) });
  const peerUrls = urlTexts(config.initialAdvertisePeerUrls);
  const self = { serverVersion: etcdVersion, minClusterVersion: clusterVersionMin, peerUrls };
  /** Set when the member has opened its files. */
  let transport: HttpPeerTransport;
  return {
    createTransport({ gate, ...ids }) {
      transport = new HttpPeerTransport({
        identity: {
          ...ids,
          ...self,
          entryKinds: announcedEntryKinds,
          get origin() {
            return gate.shown;
          },
        },
        originRefusal: (id, shown) => gate.refusal(id, shown),
        foreignPeers: peerSide.callers,
        clock,
        http,
        readTimeoutMs: config.raftReadTimeoutMs,
        writeTimeoutMs: config.raftWriteTimeoutMs,
        logger: log.named('peer/http-peer-transport.ts'),
        adviceForOutdated: (version, wanted) =>
          adviceOf({ key: 'etcd-outdated/mixed', members: 'it', version, wanted }),
        ...(failpoints ? { failpoints } : {}),
      });
      return tracing?.transport(transport) ?? transport;
    },
    remote: remoteMembers(http, sharing.turnsOfPeers),
    peers: remotePeers(http, self, tls.clientDialer, peerSide.tickets, patientResolver(logger)),
    async discover(signal) {
      const found = await findFounders(config, logger, signal);
      await startSteps.founders.take(found, patientResolver(logger));
      return initialClusterOf(found);
    },
    callers: {
      list: () => peerSide.callers.recent(),
      // A member in memory has no disk to lose, and its peer port is anybody's.
      arrived: async () => void (memoryDisk || (await pause(clock, Math.max(0, calledByMs - clock.monotonicMs())))),
    },
    onFounding: (isFounding) => peerSide.explainStart(isFounding ? foundingText : undefined),
    onDefragmenting(isUnderWay) {
      if (config.featureGates.StopGRPCServiceOnDefrag) clients.health.setServing(!isUnderWay);
    },
    wrapLog: (wal, measures) => tracing?.log(measures)(wal) ?? wal,
    async listen(services) {
      ({ state } = services.member);
      memory.checkKeys(state.store.keyCount);
      reportMember(config, services.member, transport, log);
      const running = { config, configFile: surroundings.configFile, isInMemory: memoryDisk !== undefined };
      const localAddressOf = (planned: ServerConfig) => peerLocalAddress(planned, silentLogger);
      const rehearsal = new StartRehearsal({
        ...running,
        localAddressOf,
        tls,
        transport,
        membership: state.membership,
      });
      const startCheck = new StartCheck(() => rehearsal.run(), clock, log.named('start-check/start-check.ts'));
      const parts = { clock, sharing, log, tls, tracing, transport, clients, memory, startCheck, isEmbedded };
      closeServices = await offerServices(config, services, parts);
    },
    servePeers(member, backups) {
      const version = () => JSON.stringify({ ...versionsOf(member), etcdserver: member.version.offeredVersion });
      const peers = new PeerClient(http);
      const proof = new MemberProof({
        state: member.state,
        clock,
        mayBeOfClient: (certificate) => tls.mayBeOfClient(certificate),
        ownName: () => tls.peerDialer?.commonName,
        named: [...config.initialCluster].map(([name, urls]) => ({ name, peerUrls: urlTexts(urls) })),
        ask: (urls) => askMember(urls, dialing, peerDialer),
      });
      peerSide.serve(
        transport,
        {
          ...peerRequests(member, version, failpoints),
          ...databaseRequests(config, member, (request) => proof.isOfMember(request), peers),
          admit: (request) => proof.requireNoClient(request),
          gateway: () => ownGateway(config, tls.clientListener),
          ...(backups && { backupTarget: (probe) => backups.report(probe) }),
          stamps: () => JSON.stringify(backups?.stamps ?? {}),
          replace: (lost, request) => respondToReplaceRequest(member, config.autoReplace === true, lost, request),
        },
        config.requestBytesMax,
      );
    },
    serveClients(member) {
      logger.info('ready to serve client requests');
      clients.serve();
      reportExposure(config, member.state.auth.isEnabled, log.named('compose/report-exposure.ts'));
    },
    onStopping: () => clients.health.setServing(false),
    drainClients: (graceMs) => clients.shutdown(graceMs),
    close,
  };
}

/** Logs who the member is and what is odd about that, and from now on whom it misses for a quorum. */
function reportMember(config: ServerConfig, member: Member, transport: HttpPeerTransport, log: RootLogger): void {
  const { membership } = member.state;
  const stored = membership.get(member.id);
  reportRenaming(stored, config, log.named('compose/report-renaming.ts'));
  log.named('compose/open-network.ts').info('starting local etcd server', {
    'local-member-id': hexId(member.id),
    'cluster-id': hexId(member.clusterId),
    'local-server-version': etcdVersion,
  });
  reportQuorum(
    {
      localId: member.id,
      members: () => membership.list(),
      isReachable: (id) => transport.activeSinceMs(id) !== undefined,
      onLeaderLost: (listener) => member.leadership.onLeaderLost(listener),
      initialCluster: config.initialCluster,
    },
    log.named('compose/report-quorum.ts'),
  );
}
