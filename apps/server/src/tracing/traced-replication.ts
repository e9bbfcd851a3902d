import type { MemberMeasures, PeerTransport, RaftLogWriter } from '@quorate/member';
import type { Clock } from '@quorate/ports';
import { type Entry, MessageType, type RaftMessage } from '@quorate/protocol';
import type { PeerHandler } from '@quorate/protocol/conventions';
import { hexId } from '@quorate/protocol/conventions';
import { logAppend, type Step, type WriteSteps } from './write-steps.ts';

/** Maximum number of unanswered appends to remember per peer; raft has no more in flight. */
const unansweredMax = 512;

/** Wraps a log so that its appends appear as steps of the writes that they contain. */
export function tracedLog(
  log: RaftLogWriter,
  steps: WriteSteps,
  measures: MemberMeasures,
  clock: Clock,
): RaftLogWriter {
  const syncMs = latestOf(() => measures.logSyncs.sum);
  return {
    append: (hardState, entries) => {
      const step = steps.isWatching ? beginStep(steps, logAppend, {}, entries) : undefined;
      const appended = log.append(hardState, entries);
      const ended = () => {
        steps.newsMs = clock.monotonicMs();
        const fsyncMs = syncMs();
        step?.end(steps.newsMs, fsyncMs);
      };
      appended.then(ended, () => {});
      return appended;
    },
  };
}

/**
 * Wraps a transport so that appends to other members appear as steps of the writes that they contain, from sending to
 * the response.
 */
export function tracedTransport(transport: PeerTransport, steps: WriteSteps, clock: Clock): PeerTransport {
  const unanswered = new Map<bigint, Step[]>();
  const sending = ({ type, to, entries }: RaftMessage) => {
    if (type !== MessageType.MsgApp) return;
    const step = beginStep(steps, 'peer_append', { peer: hexId(to) }, entries);
    if (step === undefined) return;
    const ofPeer = unanswered.get(to) ?? [];
    if (ofPeer.length < unansweredMax) ofPeer.push(step);
    else ofPeer.splice(0, unansweredMax, step);
    unanswered.set(to, ofPeer);
  };
  const received = ({ type, from, index, reject }: RaftMessage) => {
    steps.newsMs = clock.monotonicMs();
    const ofPeer = type === MessageType.MsgAppResp && !reject ? unanswered.get(from) : undefined;
    while (ofPeer?.[0] && ofPeer[0].lastIndex <= index) ofPeer.shift()?.end(steps.newsMs);
  };
  return {
    setHandler: (handler) => transport.setHandler(hearing(handler, received)),
    send: (messages) => {
      if (steps.isWatching) for (const message of messages) sending(message);
      transport.send(messages);
    },
    sendSnapshot: (message, body) => transport.sendSnapshot(message, body),
    addPeer: (id, urls) => transport.addPeer(id, urls),
    updatePeer: (id, urls) => transport.updatePeer(id, urls),
    removePeer: (id) => {
      unanswered.delete(id);
      transport.removePeer(id);
    },
    activeSinceMs: (id) => transport.activeSinceMs(id),
    entryKindsOf: (id) => transport.entryKindsOf(id),
    urlsOf: (id) => transport.urlsOf(id),
    stop: () => transport.stop(),
  };
}

function hearing(handler: PeerHandler, received: (message: RaftMessage) => void): PeerHandler {
  return {
    receive: (message) => {
      received(message);
      handler.receive(message);
    },
    receiveSnapshot: (message, body) => handler.receiveSnapshot(message, body),
    isRemoved: (id) => handler.isRemoved(id),
    reportUnreachable: (id) => handler.reportUnreachable(id),
    reportSnapshot: (id, delivered) => handler.reportSnapshot(id, delivered),
    removedFromCluster: (from) => handler.removedFromCluster(from),
  };
}

function beginStep(
  steps: WriteSteps,
  name: string,
  attributes: { readonly peer?: string },
  entries: readonly Entry[],
): Step | undefined {
  const [first] = entries;
  if (first === undefined) return undefined;
  const lastIndex = first.index + entries.length - 1;
  return steps.begin(name, { ...attributes, entries: entries.length }, first.index, lastIndex);
}

/**
 * Returns the last duration added to a sum of seconds, in milliseconds. Appends that were written together have the
 * same duration.
 */
function latestOf(sum: () => number): () => number {
  let before = sum();
  let latestMs = 0;
  return () => {
    const now = sum();
    if (now !== before) latestMs = (now - before) * 1000;
    before = now;
    return latestMs;
  };
}
