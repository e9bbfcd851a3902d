import { type KeySpace, onlyReads } from '@quorate/client-core';
import { type AnyMethod, type Call, streaming, unary } from '@quorate/grpc-server';
import { EventsEncoder, keepAliveStreams, WatchMeasures, WatchStream } from '@quorate/grpc-server/etcd';
import type { Http2Clock } from '@quorate/http2';
import { type MethodDescriptor, methods, services } from '@quorate/protocol';
import { limits, type Sharing } from '@quorate/scheduler';
import { callerOf, type Upstream } from '../upstream/upstream.ts';
import { RangeCache } from './cache/range-cache.ts';
import { CallForwarder } from './call-forwarder.ts';
import type { ClusterView } from './cluster-view.ts';
import { KeepAlives } from './lease/keep-alives.ts';
import { type Ask, Leasing } from './leasing/leasing.ts';
import { confine } from './namespace/confine.ts';
import { type LeaseRule, leaseRules } from './namespace/lease-rules.ts';
import { LeaseSpace } from './namespace/lease-space.ts';
import { translations } from './namespace/translations.ts';
import type { ProxyMembers } from './registration/proxy-members.ts';
import { clientWatches, credentialsOf } from './watch/client-watches.ts';
import { SharedWatches } from './watch/shared-watches.ts';

export interface ProxyMethodsOptions {
  readonly upstream: Upstream;
  readonly clock: Http2Clock;
  readonly view: ClusterView;
  readonly space: KeySpace | undefined;
  /** Answers MemberList; if undefined, the members answer it. */
  readonly members: ProxyMembers | undefined;
  /** Whether serializable reads must never return an older revision than an earlier read. */
  readonly ordersReads: boolean;
  /** How the proxy's clients share its memory. */
  readonly sharing: Sharing;
  /** The prefix under which proxies mark the keys they own; empty if they own none. */
  readonly leasingPrefix: string;
}

const { Range, Put, DeleteRange, Txn } = services['etcdserverpb.KV'];
const { Watch } = services['etcdserverpb.Watch'];
const { LeaseKeepAlive } = services['etcdserverpb.Lease'];
const { AuthEnable, Authenticate } = services['etcdserverpb.Auth'];
const { MemberList } = services['etcdserverpb.Cluster'];

/** The proxy's implementation of every etcd method, with the state that the methods share. */
export class ProxyMethods {
  readonly hub: SharedWatches;
  readonly cache: RangeCache;
  readonly keepAlives: KeepAlives;
  readonly leasing: Leasing | undefined;
  readonly watchMeasures: WatchMeasures = new WatchMeasures();
  readonly #options: ProxyMethodsOptions;
  readonly #forwarder: CallForwarder;
  /** Undefined without a namespace. */
  readonly #leaseRules: ReadonlyMap<string, LeaseRule> | undefined;

  constructor(options: ProxyMethodsOptions) {
    const { upstream, view, space, sharing } = options;
    this.#options = options;
    this.hub = new SharedWatches(upstream, view, space);
    this.cache = new RangeCache(this.hub, sharing.bytesMax(limits.proxyResponses));
    sharing.follow(limits.proxyEvents, (bytes) => (this.hub.eventMemory.bytesMax = bytes));
    sharing.follow(limits.proxyResponses, (bytes) => (this.cache.bytesMax = bytes));
    this.keepAlives = new KeepAlives(upstream);
    this.#forwarder = new CallForwarder(upstream, view, sharing.turns, space && translations(space));
    this.#leaseRules = space && leaseRules(new LeaseSpace(space, upstream));
    const ask: Ask = (path, request, caller) => this.#forwarder.unary(path, request, caller);
    const { hub, keepAlives } = this;
    const prefix = options.leasingPrefix;
    const bytesMax = () => sharing.bytesMax(limits.proxyLeases);
    this.leasing = prefix === '' ? undefined : new Leasing({ upstream, keepAlives, hub, ask, prefix, bytesMax });
  }

  all(): AnyMethod[] {
    const own = [
      this.#range(),
      ...this.#writes(),
      this.#watch(),
      this.#keepAlive(),
      ...this.#memberList(),
      this.#authEnable(),
      this.#authenticate(),
    ];
    const served = [...methods.values()].filter(({ service }) => service !== 'grpc.health.v1.Health');
    return served.map((descriptor) => {
      const method = own.find(({ path }) => path === descriptor.path) ?? this.#forwarder.method(descriptor);
      return this.#confined(method, descriptor);
    });
  }

  #confined(method: AnyMethod, descriptor: MethodDescriptor): AnyMethod {
    if (this.#leaseRules === undefined) return method;
    const { path } = descriptor;
    const leaseRule = this.#leaseRules.get(path);
    // The hub translates the keys of watches.
    const isTranslated = this.#forwarder.translates(path) || leaseRule !== undefined || path === Watch.path;
    return confine(method, descriptor, isTranslated, leaseRule);
  }

  #range(): AnyMethod {
    return this.#forwarder.unaryMethod(Range, (raw, call) => {
      if (this.#options.ordersReads) return this.#forwarder.ordered(Range.path, raw, callerOf(call));
      return this.cache.respond(raw, call, () => this.#ask(Range.path, raw, call));
    });
  }

  #writes(): AnyMethod[] {
    return [Put, DeleteRange, Txn].map(({ path }) =>
      this.#forwarder.unaryMethod({ path }, async (raw, call) => {
        if (path === Txn.path && this.#options.ordersReads && onlyReads(Txn.request.decode(raw))) {
          return this.#forwarder.ordered(path, raw, callerOf(call));
        }
        const response = await this.#ask(path, raw, call);
        this.cache.written(path, raw);
        return response;
      }),
    );
  }

  #ask(path: string, raw: Uint8Array, call: Call): Promise<Uint8Array> {
    const caller = callerOf(call);
    if (this.leasing === undefined) return this.#forwarder.unary(path, raw, caller);
    return this.leasing.respond(path, raw, caller, credentialsOf(call).length > 0);
  }

  /** Once authentication is on, the members must know who reads. */
  #authEnable(): AnyMethod {
    return this.#forwarder.unaryMethod(AuthEnable, async (raw, call) => {
      const response = await this.#forwarder.unary(AuthEnable.path, raw, callerOf(call));
      this.cache.clear();
      return response;
    });
  }

  #authenticate(): AnyMethod {
    const { path, request, response } = Authenticate;
    return this.#forwarder.unaryMethod(Authenticate, async (raw, call) => {
      const reply = await this.#forwarder.unary(path, raw, callerOf(call));
      this.hub.logins.add(request.decode(raw), response.decode(reply).token);
      return reply;
    });
  }

  #watch(): AnyMethod {
    const events = new EventsEncoder();
    // The members report progress themselves, and send large events in one piece.
    const limits = { maxTxnOps: 0, maxRequestBytes: 1_572_864, watchProgressIntervalMs: Number.POSITIVE_INFINITY };
    const options = { ...limits, clock: this.#options.clock };
    return streaming(
      Watch,
      (call) =>
        new WatchStream(this.#options.view, clientWatches(this.hub, call), call, options, events, this.watchMeasures),
    );
  }

  #keepAlive(): AnyMethod {
    const { path, request } = LeaseKeepAlive;
    const rule = this.#leaseRules?.get(path);
    const open = keepAliveStreams(async (id, call) => {
      const renew = (sent: bigint) => this.keepAlives.renew(sent, credentialsOf(call));
      const response = await (rule?.(request.encode({ id }), callerOf(call), (raw) => renew(request.decode(raw).id)) ??
        renew(id));
      this.#options.view.learn(response);
      return response;
    });
    return streaming(LeaseKeepAlive, open);
  }

  #memberList(): AnyMethod[] {
    const { members, view } = this.#options;
    if (members === undefined) return [];
    return [
      unary(MemberList, async () => ({
        header: { clusterId: view.clusterId, memberId: view.memberId, revision: 0, raftTerm: view.raftTerm() },
        members: await members.list(),
      })),
    ];
  }
}
