import type { SeededRandom } from '@quorate/ports/simulated';
import { MessageType } from '@quorate/protocol';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';

const { MsgApp, MsgAppResp, MsgHeartbeat, MsgHeartbeatResp, MsgVoteResp, MsgReadIndexResp } = MessageType;
const types = [MsgApp, MsgAppResp, MsgHeartbeat, MsgHeartbeatResp, MsgVoteResp, MsgReadIndexResp];

/**
 * Treats the types of messages differently, as separate connections can: some are slow, and appends to one member are
 * lost off and on while heartbeats pass. That member keeps falling behind a cluster that makes progress. Returns a
 * function that ends this.
 */
export function spoilStreams(cluster: SimulatedCluster, random: SeededRandom): () => void {
  const { clock, network, members } = cluster;
  const delays = new Map<number, number>(types.map((type) => [type, random.oneIn(3) ? 0 : random.below(250)]));
  let starved: bigint | undefined;
  const change = () => {
    const { leader } = cluster;
    const followers = members.filter((machine) => machine !== leader);
    starved = starved === undefined ? followers[random.below(Math.max(1, followers.length))]?.id : undefined;
    if (leader && starved !== undefined) cluster.happened(leader, `${starved} starves`);
    timer = clock.setTimer(100 + random.below(700), change);
  };
  let timer = clock.setTimer(0, change);
  network.streamDelayMs = ({ type, to }) => (type === MsgApp && to === starved ? undefined : (delays.get(type) ?? 0));
  return () => {
    timer.cancel();
    network.streamDelayMs = () => 0;
  };
}

/**
 * Lets further entries, or a probe of earlier ones, arrive right behind an append or a snapshot. Returns a function
 * that ends this.
 */
export function pipelineAppends({ network, safety }: SimulatedCluster, random: SeededRandom): () => void {
  network.pipelined = (message) => {
    if (random.oneIn(message.logTerm < message.term ? 2 : 20)) return safety.appendBefore(message, random.below(30));
    return random.oneIn(4) ? undefined : safety.appendAfter(message, 1 + random.below(30));
  };
  return () => {
    network.pipelined = undefined;
  };
}

/** Repeats messages much later, above all those of elections, which are few. Returns a function that ends this. */
export function echoMessages({ network, settings }: SimulatedCluster, random: SeededRandom): () => void {
  network.echoMs = ({ type, reject }) => {
    const isCommon = !reject && [MsgApp, MsgAppResp, MsgHeartbeat, MsgHeartbeatResp].some((common) => common === type);
    return random.oneIn(isCommon ? 20 : 2) ? random.below(settings.electionMs * (random.oneIn(2) ? 1 : 8)) : undefined;
  };
  return () => {
    network.echoMs = undefined;
  };
}

/**
 * Holds back what one member after another receives or sends, and loses none of it. Returns a function that ends this.
 */
export function stallLinks(cluster: SimulatedCluster, random: SeededRandom): () => void {
  const { clock, network, members, settings } = cluster;
  const stall = () => {
    const victim = members[random.below(members.length)] ?? cluster.leader;
    const [ms, isInward] = [random.below(4 * settings.electionMs), !random.oneIn(3)];
    for (const { id } of members) if (victim) network.stall(isInward ? id : victim.id, isInward ? victim.id : id, ms);
    if (victim) cluster.happened(victim, 'stalled-links');
    timer = clock.setTimer(ms + random.below(6 * settings.electionMs), stall);
  };
  let timer = clock.setTimer(0, stall);
  return () => timer.cancel();
}
