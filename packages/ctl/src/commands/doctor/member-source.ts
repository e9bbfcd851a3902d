import type { ClientOptions } from '@quorate/client/raw';
import type { Certificate, ClusterSource, GivenEndpoint, MemberView } from '@quorate/diagnosis';
import { keyText } from '@quorate/go-text';
import { fromJson, gatewayMethod, toJson } from '@quorate/grpc-server/http';
import { hostTimerMsMax } from '@quorate/ports';
import { type MemberListResponse, type RangeRequest, type RangeResponse, services } from '@quorate/protocol';
import { hexId, metricsOfUnreadyMember, remoteFirst } from '@quorate/protocol/conventions';
import type { CommandContext } from '../../command-spec.ts';
import type { Cluster } from '../../connection/cluster.ts';
import { fetchPage } from '../../connection/fetch-page.ts';
import { CtlError, exitCode } from '../../ctl-error.ts';
import { ElapsedTime } from '../../progress/elapsed-time.ts';
import { isVacantAddress } from './vacant-address.ts';
import { certificateProblemAt, visibleCertificates } from './visible-certificates.ts';

const { MemberList } = services['etcdserverpb.Cluster'];
const { Range } = services['etcdserverpb.KV'];
const { Status } = services['etcdserverpb.Maintenance'];

/** Time for one of the thousands of ranges of a comparison, in milliseconds. One slow response must not end it. */
const rangeMsMax = 30_000;

/** The page of metrics at an endpoint. */
export interface EndpointMetrics {
  readonly endpoint: string;
  readonly text: string;
}

interface Probe extends Omit<GivenEndpoint, 'error'> {
  readonly failure?: unknown;
}

/** Gives the checks the gateway's JSON over gRPC, which works even where the gateway is off. */
export class MemberSource implements ClusterSource {
  readonly keyText = keyText;
  readonly isVacant = isVacantAddress;
  /** Who responds at each of the given endpoints. */
  readonly endpoints: Promise<readonly GivenEndpoint[]>;
  readonly #context: CommandContext;
  readonly #cluster: Cluster;
  readonly #settings: ClientOptions;
  /** Who responds at each URL that has been tried. */
  readonly #probes = new Map<string, Promise<Probe>>();
  /** The given endpoints that have responded. What members advertise may not be reachable from here. */
  readonly #given: Probe[] = [];
  readonly #chosen = new Map<string, Promise<string>>();
  #list: MemberListResponse | undefined;

  constructor(context: CommandContext, cluster: Cluster, settings: ClientOptions) {
    this.#context = context;
    this.#cluster = cluster;
    this.#settings = settings;
    this.endpoints = Promise.all(
      cluster.endpoints.map(async (url) => {
        const probe = await this.#probe(url);
        if (probe.answer === undefined) return { url, error: (probe.failure as Error).message };
        this.#given.push(probe);
        return { url, answer: probe.answer };
      }),
    );
  }

  async call<Printout>(path: string, request: object, memberId?: string): Promise<Printout> {
    const method = gatewayMethod(`/v3/${path}`);
    if (method === undefined) throw new Error(`the gateway has no method ${path}`);
    const endpoint = memberId === undefined ? undefined : await this.#endpointOf(memberId);
    try {
      let response = await this.#cluster.read(method, fromJson(method.request, request), { endpoint });
      if (method.path === MemberList.path && memberId === undefined) {
        this.#list = await this.#longestList(response as MemberListResponse);
        this.#chosen.clear();
        response = this.#list;
      }
      return toJson(method.response, response) as Printout;
    } catch (error) {
      throw withCause(error, endpoint);
    }
  }

  /** Without the detour through JSON, for large amounts. */
  async range(request: RangeRequest, memberId: string): Promise<RangeResponse> {
    const endpoint = await this.#endpointOf(memberId);
    const options = { endpoint, ...(!this.#context.flags.isGiven('command-timeout') && { timeoutMs: rangeMsMax }) };
    return this.#cluster.read(Range, request, options).catch((error) => Promise.reject(withCause(error, endpoint)));
  }

  /** Shows on a terminal for how long something has been going on. */
  showElapsed(what: string): Disposable {
    return new ElapsedTime(this.#context.io.stderr, what);
  }

  async fetchText(path: string, memberId: string): Promise<string> {
    const endpoint = await this.#endpointOf(memberId);
    const fetchFrom = (url: string) => fetchPage(url, `/${path}`, this.#settings.tls, this.#signal());
    if (path !== 'metrics') {
      return fetchFrom(endpoint).catch((error) => {
        throw isOnlyGrpc(error) ? new Error(`Not Found: ${endpoint} serves only gRPC`) : error;
      });
    }
    const given = await Promise.allSettled(this.#metricsEndpoints.map(fetchFrom));
    const own = `etcd_server_id{server_id="${memberId}"}`;
    const isOwn = (page: string) => page.includes(own) || !page.includes('etcd_server_id{');
    for (const page of given) if (page.status === 'fulfilled' && page.value.includes(own)) return page.value;
    try {
      const page = await fetchFrom(endpoint);
      // A load balancer may lead each connection to another member.
      if (isOwn(page)) return page;
      throw new Error(`${endpoint} leads to several members: name each of them in --endpoints`);
    } catch (error) {
      const { text } = await this.call<{ text?: string }>('support/metrics', {}, memberId).catch(() => ({
        text: undefined,
      }));
      if (text !== undefined && isOwn(text)) return text;
      const failed = given.findIndex((page) => page.status === 'rejected');
      const page = given[failed];
      if (page?.status === 'rejected') throw new Error(`${this.#metricsEndpoints[failed]}: ${page.reason.message}`);
      if (!isOnlyGrpc(error) && !/^4\d\d /.test((error as Error).message)) throw error;
      throw new Error(
        `${endpoint} serves gRPC but no metrics, as with --listen-client-http-urls. Name that URL, or the one in --listen-metrics-urls, with --metrics-endpoints`,
      );
    }
  }

  /** With or without the path. */
  get #metricsEndpoints(): readonly string[] {
    return this.#context.flags.strings('metrics-endpoints').map((url) => url.replace(/\/(metrics)?$/, ''));
  }

  /** The metrics of those of the given endpoints, and of `more`, that respond. Their members need not be ready. */
  givenMetrics(more: readonly string[] = []): Promise<EndpointMetrics[]> {
    return this.metricsAt([...this.givenUrls, ...this.#metricsEndpoints, ...more]);
  }

  get givenUrls(): readonly string[] {
    return this.#cluster.endpoints;
  }

  async metricsAt(urls: readonly string[]): Promise<EndpointMetrics[]> {
    const pages = [...new Set(urls)].map((endpoint) =>
      fetchPage(endpoint, metricsOfUnreadyMember, this.#settings.tls, this.#signal()).then(
        (text) => [{ endpoint, text }],
        () => [],
      ),
    );
    return (await Promise.all(pages)).flat();
  }

  async presentedCertificates({ id, peerUrls }: MemberView): Promise<readonly Certificate[]> {
    const urls = { client: await this.#endpointOf(id), peer: remoteFirst(peerUrls)[0] };
    return visibleCertificates(urls, this.#settings.tls, this.#signal());
  }

  async peerCertificateProblem({ peerUrls }: MemberView): Promise<string | undefined> {
    if (this.#list?.members.length === 1) return undefined;
    const problems = await Promise.all(
      peerUrls.map((url) => certificateProblemAt(url, this.#settings.tls, this.#signal())),
    );
    return problems.includes(undefined) ? undefined : problems[0];
  }

  /** A member that has founded a second cluster lists only itself, and the list of the first shows both. */
  async #longestList(first: MemberListResponse): Promise<MemberListResponse> {
    if (first.members.length >= this.#cluster.endpoints.length) return first;
    const strangers = (await this.endpoints).filter(
      ({ answer }) => answer && !first.members.some(({ id }) => hexId(id) === answer.memberId),
    );
    const lists = strangers.map(({ url }) =>
      this.#cluster.read(MemberList, MemberList.request.create(), { endpoint: url }).catch(() => first),
    );
    return (await Promise.all(lists)).reduce((a, b) => (b.members.length > a.members.length ? b : a), first);
  }

  #probe(url: string): Promise<Probe> {
    const probe =
      this.#probes.get(url) ??
      this.#cluster.read(Status, Status.request.create(), { endpoint: url }).then(
        ({ header }) => ({
          url,
          answer: { clusterId: hexId(header?.clusterId ?? 0n), memberId: hexId(header?.memberId ?? 0n) },
        }),
        (error) => ({ url, failure: withCause(error, url) }),
      );
    this.#probes.set(url, probe);
    return probe;
  }

  #endpointOf(memberId: string): Promise<string> {
    const chosen = this.#chosen.get(memberId) ?? this.#find(memberId);
    this.#chosen.set(memberId, chosen);
    return chosen;
  }

  /** Tries all URLs, because one such as 127.0.0.1 leads to whichever member runs here. */
  async #find(memberId: string): Promise<string> {
    const clusterId = hexId(this.#list?.header?.clusterId ?? 0n);
    const isMeant = ({ answer }: Probe) => answer?.memberId === memberId && answer.clusterId === clusterId;
    const given = this.#given.filter(isMeant).map(({ url }) => url);
    const advertised = remoteFirst(this.#list?.members.find(({ id }) => hexId(id) === memberId)?.clientUrls ?? []);
    const known = advertised.find((url) => given.includes(url)) ?? given[0];
    if (known !== undefined) return known;
    const probes = [...this.#cluster.endpoints, ...advertised].map((url) => this.#probe(url));
    const meant = probes.map(async (probe) => (isMeant(await probe) ? (await probe).url : Promise.reject()));
    return Promise.any(meant).catch(async () => {
      // The checks report who responds in its place: itself in another cluster, or whoever is at its address.
      const namesake = (await Promise.all(probes)).find(({ answer }) => answer?.memberId === memberId);
      const url = namesake?.url ?? advertised[0];
      if (url === undefined) throw new Error('it advertises no client URL');
      const { answer, failure } = await this.#probe(url);
      if (answer === undefined) throw failure;
      return url;
    });
  }

  #signal(): AbortSignal {
    const { flags, io } = this.#context;
    const timeoutMs = Math.max(0, Math.ceil(flags.milliseconds('command-timeout')));
    return AbortSignal.any([io.interrupted, AbortSignal.timeout(Math.min(timeoutMs, hostTimerMsMax))]);
  }
}

/** Whether a request over HTTP/1.1 failed as it does at a port that serves only gRPC. */
function isOnlyGrpc(error: unknown): boolean {
  return /^(ECONNRESET|EPIPE|HPE_)|NO_APPLICATION_PROTOCOL/.test(String((error as { code?: unknown }).code));
}

/** The message of a call without a response says nothing, but its hint has the cause. */
function withCause(error: unknown, endpoint: string | undefined): unknown {
  if (!(error instanceof CtlError) || error.message !== 'context deadline exceeded') return error;
  const isSilence = error.hint === undefined || / in time\./.test(error.hint);
  const cause =
    isSilence && endpoint !== undefined ? `no response from ${endpoint} within --command-timeout` : error.hint;
  return new CtlError(exitCode.badConnection, cause ?? error.message);
}
