import { knob } from '@quorate/ports';

/** A bound on what clients and upkeep may take. */
export interface Limit {
  readonly max: number;
  readonly unit: 'ms' | 'bytes' | 'places';
  readonly why: string;
}

/** A bound on memory. A process with little of it gets less: at most this share of what it may use. */
export interface MemoryLimit extends Limit {
  readonly unit: 'bytes';
  readonly percent: number;
}

const mebibyte = 1024 ** 2;

function time(max: number, why: string): Limit {
  return { max, unit: 'ms', why };
}

function places(max: number, why: string): Limit {
  return { max, unit: 'places', why };
}

function bytes(mebibytes: number, why: string): Limit {
  return { max: mebibytes * mebibyte, unit: 'bytes', why };
}

function memory(mebibytes: number, percent: number, why: string): MemoryLimit {
  return { max: mebibytes * mebibyte, unit: 'bytes', percent, why };
}

/** How a member shares out its time, memory and places. */
export const limits = {
  lightTurn: time(10, 'for clients that have used little time lately, in each turn of the event loop'),
  heavyTurn: time(5, 'for all other clients together, in each turn'),
  heavyTurnOfMany: time(0.3, 'the same while there are others, or as long as those take, if that is more'),
  steadyTurn: time(0.5, 'for clients that have used much time, but far less than the busiest one, in each turn'),
  upkeepTurn: time(5, 'for compactions, hashes, copies and the like, in each turn'),
  applyBatch: time(1, 'for entries of the log, before their responses are sent and new writes go to the disk'),
  applyTurn: time(50, 'the same on a busy member, before a leader has to send heartbeats again'),
  stalledStream: time(240_000, 'for a gRPC client to take the next chunk of a large range, before it is disconnected'),
  slowStream: time(300_000, 'for a client to take the rest of a large range while a compaction waits for it'),

  pageCache: memory(8, 3, 'pages of the database; the operating system caches the file as well'),
  valueCache: memory(8, 3, 'latest values of keys, so that most reads need no page'),
  backups: memory(64, 4, 'the newest changes, until they are backed up; older ones are read from the database'),
  history: memory(64, 3, 'past events that are read at a time for watchers that have to catch up'),
  keptEvents: memory(128, 5, 'events that are prepared at a time; the rest of a revision is read as clients take it'),

  data: memory(Infinity, 85, 'keys, caches and the program, before the member refuses writes that add to them'),
  dataToResume: memory(Infinity, 80, 'keys, caches and the program, when the member takes such writes again'),

  clients: memory(4096, 65, 'requests and responses of all clients; less if the data needs the memory'),
  clientsBesideData: memory(4096, 12, 'what clients may hold even if the data leaves less'),
  requests: memory(256, 8, 'requests that have not arrived completely'),
  requestsOfClient: memory(128, 4, 'incomplete requests of one connection, and as much for its streaming calls'),
  largeRequestsOfClient: memory(32, 2, 'requests above 64 KiB that one connection may send at the same time'),
  jsonRequests: memory(256, 7, 'JSON requests above 64 KiB that wait to be converted; further ones are refused'),
  responses: memory(3072, 50, 'responses that are being built or wait for their clients, watchers and streams'),
  stalledResponses: memory(1024, 12, 'responses for clients that have read nothing for three seconds'),
  responsesOfClient: memory(1024, 12, 'responses that wait on one connection, before it may make no more requests'),
  reads: memory(256, 5, 'responses that are built in memory at the same time; beyond it, only the oldest continues'),
  chunks: memory(128, 4, 'chunks of streamed ranges and events that are being sent; further ones wait'),
  watchers: memory(2048, 20, 'watchers, or half of what clients may hold if that is less; further ones are refused'),
  openStreams: memory(1024, 12, 'streaming calls, such as watches and renewals of leases; further ones are refused'),
  waitingEvents: memory(256, 8, 'prepared events that wait for their clients; the oldest are read again later'),
  busyStream: memory(2, 0.25, 'events that a busy stream may queue, before its watchers fall back to the history'),
  busyStreams: places(16, 'such streams at a time; the others pause at 64 KiB'),
  writes: memory(128, 5, 'writes that have not been applied'),
  keysRead: places(500_000, 'keys that one transaction, or all pending writes together, may read: half a second'),

  snapshots: places(16, 'snapshots being sent to clients'),
  logins: places(32_768, 'logins that wait for their password to be checked; further ones are refused'),
  loginsOfAddress: places(256, 'such logins from one address, once half of those places are taken'),
  forwarded: places(64, 'requests passed on to other members, each with a connection of its own'),
  renewalsAtEtcd: places(192, 'renewals sent to an etcd leader, which takes one on each connection'),
  leaseQuestions: places(64, 'questions about leases sent to the leader, each with a connection of its own'),
  leaseKeys: places(2, 'long lists of the keys of a lease being fetched from the leader, of up to 128 MiB each'),

  proxyResponses: memory(128, 10, 'responses to serializable reads that a gRPC proxy keeps'),
  proxyLeases: memory(128, 10, 'values of the keys that a gRPC proxy has leased'),
  proxyEvents: memory(128, 10, 'latest events in a gRPC proxy, for clients that lag slightly'),
  proxyPausedWatches: places(64, 'watches of a gRPC proxy that nobody reads, each with up to 1 MiB waiting'),

  append: bytes(1, 'entries in one message to a follower, as in etcd; a larger one is sent alone'),
  appends: places(512, 'messages with log entries that a follower has not acknowledged, as in etcd'),
  appendBytes: memory(8, 4, 'the same in bytes, since the leader serves no client while it encodes and encrypts them'),
  proposals: memory(256, 15, 'writes of all members that a leader has taken into the log and not applied'),
  unapplied: memory(256, 15, 'committed entries that wait for a hanging database, before a follower refuses more'),
  unwritten: memory(128, 8, 'entries that wait for a hanging WAL, before a follower refuses more'),
  walBacklog: memory(1024, 40, 'records that wait for the WAL, before the member stops; the limits above come first'),
  logBetweenSnapshots: memory(8, 3, 'applied entries, before a snapshot lets the member drop them from memory'),
  retainedLog: memory(2, 1, 'entries kept behind a snapshot; a slower member gets them from disk, or the database'),
  retainedLogForFollower: memory(16, 4, 'the same, as far as another member lacks them or is absent'),
  retainedLogForSnapshot: memory(512, 12, 'entries kept while another member receives the whole database'),
  unsent: bytes(64, 'messages that wait for one slow member; beyond it they are dropped, and raft sends them again'),
  snapshotsToMembers: places(16, 'databases being sent to other members, each of which reads the whole file'),

  peerConnections: places(100, 'connections to the peer port; an idle member has fewer than ten'),
  peerConnectionsAsClients: places(8192, 'further ones from the addresses of members, which count as clients'),
  strangers: places(16, 'senders at the peer port that get responses although they are not members yet'),
  ownFiles: places(
    350,
    'open files kept for the member itself, or a third of what the process may open, if that is less',
  ),

  failuresOfUser: places(5, 'wrong passwords for a user from one address, before attempts are delayed by up to 1 s'),
  failuresOfAddress: places(
    50,
    'wrong passwords for any user from one address, before attempts are delayed by up to 0.5 s',
  ),
  rememberedFailures: places(20_000, 'users and addresses whose wrong passwords are remembered, for 15 minutes'),
} as const satisfies Record<string, Limit | MemoryLimit>;

// With a negative time, every turn applies a single entry, even if the clock stands still.
const small = {
  applyTurn: -1,
  upkeepTurn: 0.05,
  valueCache: 65_536,
  history: 500,
  keptEvents: 300,
  waitingEvents: 2_000,
  append: 100,
  appends: 1,
  appendBytes: 500,
  proposals: 2_000,
  unapplied: 4_000,
  unwritten: 4_000,
};
for (const [name, value] of Object.entries(small)) knob(name, limits[name as keyof typeof small], value);

/** The bytes that a limit allows in a process that may use `processBytes`. */
export function bytesAllowed({ max, percent }: MemoryLimit, processBytes: number): number {
  return Math.min(max, Math.floor((processBytes * percent) / 100));
}
