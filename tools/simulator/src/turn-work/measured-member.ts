import { FolderTarget } from '@quorate/backup';
import { etcdServices, HealthService } from '@quorate/grpc-server';
import { GRPC_OVERHEAD_BYTES } from '@quorate/grpc-server/etcd';
import type { Member } from '@quorate/member';
import { type MemberSettings, type RunningMember, runMember, type Services } from '@quorate/member';
import { silentLogger } from '@quorate/ports';
import { SeededRandom, SimulatedDisk } from '@quorate/ports/simulated';
import type { MethodDescriptor } from '@quorate/protocol';
import {
  Activity,
  activityMethods,
  backupMethods,
  CallIdentity,
  createEtcdBackend,
  MemberUsage,
  Pipeline,
  usageMethod,
} from '@quorate/server/parts';
import { compressionNow } from '../cluster/backups.ts';
import type { Life } from '../cluster/member-life.ts';
import { ProcessClock } from '../cluster/process-clock.ts';
import { noNetwork } from '../cluster/run-alone.ts';
import { SimulatedCall, serveMethods } from '../cluster/simulated-call.ts';
import { simulatedPasswords } from '../cluster/simulated-passwords.ts';
import { TurnMeter } from './turn-meter.ts';

const peerUrls = ['http://m1:2380'];
/** Responses above these sizes are split: streamed ranges into pieces, and those of watches into fragments. */
const pieceBytes = 16 * 1024;
const fragmentBytes = 32 * 1024;
const slowReadMs = 5;
const quotaBytes = 64 * 2 ** 20;
const members = [{ id: 1n, name: 'm1', peerUrls, clientUrls: [], isLearner: false }];

/** Its cache is a fraction of its data. Optional tasks are off. */
const settings: Omit<MemberSettings, 'auth'> = {
  name: 'm1',
  clientUrls: ['http://m1:2379'],
  peerUrls,
  initialCluster: {
    members: new Map([['m1', peerUrls]]),
    founding: { state: 'new', memberId: 1n, clusterId: 1n, members },
  },
  dataDirectory: '/data',
  heartbeatMs: 100,
  electionMs: 1000,
  preVote: true,
  electionTickAdvance: true,
  requestBytesMax: 1_572_864,
  quotaBytes,
  snapshotEntries: 10_000,
  catchUpEntries: 5_000,
  walSegmentBytes: 2 ** 20,
  walSegmentsMax: 5,
  snapshotFilesMax: 5,
  learnersMax: 1,
  strictReconfigCheck: true,
  databaseCacheBytes: 64 * 1024,
  compactionBatchMax: 100,
  deletionBatchMax: 100,
};

/** A call of a client that reads everything at once. */
export interface OpenCall<Response> {
  readonly responses: Response[];
  isEnded: boolean;
  error: unknown;
  cancel(): void;
}

/** A member by itself with the server's methods, on a clock that measures its turns. */
export class MeasuredMember {
  readonly meter: TurnMeter = new TurnMeter();
  readonly disk: SimulatedDisk = new SimulatedDisk({ clock: this.meter });
  readonly #target = new FolderTarget(new SimulatedDisk(), '/backups');
  #starts = 0;
  #running: RunningMember | undefined;
  #services: Services | undefined;
  readonly #life: Life = {
    clock: new ProcessClock(this.meter, { rate: 1, offsetMs: 0, wallOffsetMs: 0 }),
    number: 1,
    startedMs: 0,
    member: undefined,
    endpoint: undefined,
    callers: new Set(),
    hadDiskFault: false,
  };

  constructor() {
    this.disk.onBlockingRead = () =>
      this.meter.count('synchronous reads', this.disk.hasSlowReads ? slowReadMs : undefined);
  }

  get services(): Services {
    if (!this.#services) throw new Error('the member does not run');
    return this.#services;
  }

  get member(): Member {
    return this.services.member;
  }

  /** Starts the member, or starts it again with empty caches. */
  async start(more: Partial<MemberSettings> = {}): Promise<void> {
    await this.stop();
    const { meter: clock, disk } = this;
    // With the same numbers, a backup writer would take its predecessor for a clone.
    const random = new SeededRandom(++this.#starts);
    const auth = {
      tokens: { simpleTtlMs: 300_000 },
      passwords: simulatedPasswords(() => clock, random),
      passwordChecksMax: 1,
    };
    const starting = runMember(
      { ...settings, auth, ...more },
      {
        clock,
        disk,
        random,
        log: { named: () => silentLogger },
        memoryBytes: Number.POSITIVE_INFINITY,
        mounts: { isMounted: async () => true, findWitness: async () => undefined, record: async () => {} },
        freeBytes: async () => Number.POSITIVE_INFINITY,
        openBackupStorage: async () => ({ target: this.#target, compression: compressionNow, requireSpace() {} }),
        openNetwork: async () => ({ ...noNetwork, listen: async (services) => this.#offer(services) }),
      },
      () => {},
    );
    this.#running = await this.settle(starting);
    await this.settle(this.#running.ready);
  }

  async stop(): Promise<void> {
    if (this.#running) await this.settle(this.#running.stop());
    this.#running = undefined;
  }

  #offer(services: Services): void {
    const { member, defragmenter, backups } = services;
    const { meter: clock } = this;
    const { sharing } = member.state.store;
    const activity = new Activity(clock, (id) => member.state.lessor.keyCount(id));
    const pipeline = new Pipeline(member, new CallIdentity(member, true, silentLogger));
    const backend = createEtcdBackend(pipeline, {
      newMemberId: () => BigInt(member.appliedIndex) + 1n,
      activity,
      clock,
      sharing,
      defragmenter,
      quotaBytes,
      logger: silentLogger,
    });
    const api = { pipeline, backend };
    const methods = [
      ...etcdServices(backend, { sharing, clock, random: new SeededRandom(1), maxRequestBytes: pieceBytes }).methods,
      ...etcdServices(backend, {
        sharing,
        clock,
        random: new SeededRandom(1),
        maxRequestBytes: fragmentBytes - GRPC_OVERHEAD_BYTES,
      }).methods.filter(({ path }) => path.endsWith('/Watch')),
      ...new HealthService().methods,
      ...activityMethods(api, activity, 'm1'),
      usageMethod(api, new MemberUsage(member, clock), quotaBytes),
      ...(backups ? backupMethods(api, backups) : []),
    ];
    this.#services = services;
    serveMethods(this.#life, methods);
  }

  /** Lets time pass until a condition holds. */
  until(condition: () => boolean): Promise<void> {
    return this.meter.virtual.runUntil(condition, 600_000);
  }

  async settle<Result>(promise: Promise<Result>): Promise<Result> {
    let isSettled = false;
    const note = () => {
      isSettled = true;
    };
    promise.then(note, note);
    await this.until(() => isSettled);
    return promise;
  }

  /** Resolves with the first response, once the call has ended or, if its client could send more, has one. */
  async call<Request, Response>(
    method: MethodDescriptor<Request, Response>,
    request: Partial<Request> = {},
    user = 'root',
  ): Promise<Response> {
    const call = this.open(method, request, user);
    await this.until(() => call.isEnded || (method.clientStreaming && call.responses.length > 0));
    call.cancel();
    if (call.error) throw call.error;
    return call.responses[0] as Response;
  }

  /** Begins a call with one request, from a client whose certificate names `user`. */
  open<Request, Response>(
    descriptor: MethodDescriptor<Request, Response>,
    given: Partial<Request>,
    user = 'root',
  ): OpenCall<Response> {
    const options = { credentials: { commonName: user }, random: new SeededRandom(1), pauseOdds: 0 };
    const call = new SimulatedCall(this.#life, descriptor, options, {
      message: (bytes) => {
        this.meter.count('messages');
        opened.responses.push(descriptor.response.decode(bytes));
      },
      ended: (error) => void Object.assign(opened, { isEnded: true, error }),
    });
    const opened: OpenCall<Response> = { responses: [], isEnded: false, error: undefined, cancel: () => call.cancel() };
    this.meter.nextTurn(() => call.send(descriptor.request.encode(descriptor.request.create(given))));
    return opened;
  }
}
