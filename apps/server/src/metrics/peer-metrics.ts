import { hexId } from '@quorate/protocol/conventions';
import type { HttpPeerTransport } from '../peer/http-peer-transport.ts';
import type { PeerCounters } from '../peer/peer-counters.ts';
import { counters, gauges, histograms, type Series } from './metric-family.ts';
import type { MetricGroup } from './metric-registry.ts';

/** Traffic with the other members. */
export function peerMetrics(transport: HttpPeerTransport): MetricGroup {
  let peers = transport.counters();
  const each =
    <Value>(label: 'To' | 'From', read: (peer: PeerCounters) => Value) =>
    (): Series<Value>[] =>
      Array.from(peers, ([id, peer]) => [{ [label]: hexId(id) }, read(peer)]);
  const between = (read: (id: bigint, peer: PeerCounters) => number) => (): Series<number>[] =>
    Array.from(peers, ([id, peer]) => [
      { Local: hexId(transport.identity.memberId), Remote: hexId(id) },
      read(id, peer),
    ]);
  return {
    refresh: () => {
      peers = transport.counters();
    },
    families: [
      gauges(
        'etcd_network_active_peers',
        'Members that can be reached.',
        between((id) => Number(transport.activeSinceMs(id) !== undefined)),
      ),
      counters(
        'etcd_network_disconnected_peers_total',
        'Times a member became unreachable.',
        between((_id, peer) => peer.disconnections),
      ),
      histograms(
        'etcd_network_peer_round_trip_time_seconds',
        'Round trips to a member.',
        each('To', (peer) => peer.roundTrips),
      ),
      gauges(
        'quorate_peer_probe_seconds',
        'The faster of the last two probes of a member; +Inf if both failed, NaN before.',
        () => Array.from(peers, ([id, { probeSeconds }]) => [{ Remote: hexId(id) }, probeSeconds ?? Number.NaN]),
      ),
      gauges('quorate_foreign_peers', 'Members of another cluster that keep calling this member as their peer.', () =>
        transport.foreignPeers
          .list(transport.identity.clusterId)
          .map(({ id, clusterId, address }) => [{ Remote: hexId(id), cluster_id: hexId(clusterId), address }, 1]),
      ),
      counters(
        'etcd_network_peer_sent_bytes_total',
        'Bytes sent to a member.',
        each('To', (peer) => peer.sentBytes),
      ),
      counters(
        'etcd_network_peer_sent_failures_total',
        'Failed sends to a member.',
        each('To', (peer) => peer.sentFailures),
      ),
      counters(
        'etcd_network_peer_received_bytes_total',
        'Bytes received from a member.',
        each('From', (peer) => peer.receivedBytes),
      ),
      counters(
        'etcd_network_peer_received_failures_total',
        'Streams from a member that broke.',
        each('From', (peer) => peer.receivedFailures),
      ),
      counters(
        'etcd_network_snapshot_send_success',
        'Databases sent to a member.',
        each('To', (peer) => peer.snapshotsSent),
      ),
      counters(
        'etcd_network_snapshot_send_failures',
        'Databases that could not be sent to a member.',
        each('To', (peer) => peer.snapshotSendFailures),
      ),
      gauges(
        'etcd_network_snapshot_send_inflights_total',
        'Databases being sent to a member.',
        each('To', (peer) => peer.snapshotSendsInFlight),
      ),
      histograms(
        'etcd_network_snapshot_send_total_duration_seconds',
        'Time to send a database to a member.',
        each('To', (peer) => peer.snapshotSends),
      ),
      counters(
        'etcd_network_snapshot_receive_success',
        'Databases received from a member.',
        each('From', (peer) => peer.snapshotsReceived),
      ),
      counters(
        'etcd_network_snapshot_receive_failures',
        'Databases that could not be received from a member.',
        each('From', (peer) => peer.snapshotReceiveFailures),
      ),
      gauges(
        'etcd_network_snapshot_receive_inflights_total',
        'Databases being received from a member.',
        each('From', (peer) => peer.snapshotReceivesInFlight),
      ),
      histograms(
        'etcd_network_snapshot_receive_total_duration_seconds',
        'Time to receive a database from a member.',
        each('From', (peer) => peer.snapshotReceives),
      ),
    ],
  };
}
