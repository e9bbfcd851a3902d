import { createInterface } from 'node:readline';
import { Readable } from 'node:stream';
import { setTimeout as wait } from 'node:timers/promises';
import { askApi } from './ask-api.ts';

interface Pod {
  readonly metadata: {
    readonly name: string;
    readonly namespace: string;
    readonly deletionTimestamp?: string;
  };
  readonly spec: { readonly nodeName?: string };
  readonly status: { readonly phase?: string };
}

/** A kubelet renews its lease this often, in milliseconds. A node whose lease is 40 seconds old is lost. */
const leaseMs = 10_000;

/**
 * Nodes without containers: each claims at once that its pods run, and that they have ended when they are deleted. To
 * the API server, they look like kubelets.
 */
export class StandInNodes {
  readonly #api: string;
  readonly #names: readonly string[];
  readonly #aborted = new AbortController();
  /** How many pods were started. Each gets an address of its own. */
  #started = 0;

  private constructor(api: string, names: readonly string[]) {
    this.#api = api;
    this.#names = names;
  }

  /** Registers nodes with an API server that needs no credentials. */
  static async register(api: string, count: number): Promise<StandInNodes> {
    const nodes = new StandInNodes(
      api,
      Array.from({ length: count }, (_, index) => `node-${index}`),
    );
    for (const name of nodes.#names) {
      const labels = { 'kubernetes.io/hostname': name };
      await nodes.#retried('POST', '/api/v1/nodes', { metadata: { name, labels } });
      const capacity = { cpu: '64', memory: '256Gi', pods: '110' };
      const at = new Date().toISOString();
      const ready = { type: 'Ready', status: 'True', reason: 'StandIn', lastHeartbeatTime: at, lastTransitionTime: at };
      const status = { capacity, allocatable: capacity, conditions: [ready] };
      await nodes.#retried('PATCH', `/api/v1/nodes/${name}/status`, { status });
    }
    void nodes.#renewLeases();
    void nodes.#runPods();
    return nodes;
  }

  stop(): void {
    this.#aborted.abort();
  }

  async #renewLeases(): Promise<void> {
    const leases = '/apis/coordination.k8s.io/v1/namespaces/kube-node-lease/leases';
    while (!this.#aborted.signal.aborted) {
      const renewTime = new Date().toISOString().replace('Z', '000Z');
      for (const name of this.#names) {
        const spec = { holderIdentity: name, leaseDurationSeconds: 40, renewTime };
        const renewed = await this.#send('PATCH', `${leases}/${name}`, { spec });
        if (renewed === 404) await this.#send('POST', leases, { metadata: { name }, spec });
      }
      await wait(leaseMs, undefined, { signal: this.#aborted.signal }).catch(() => {});
    }
  }

  async #runPods(): Promise<void> {
    const { signal } = this.#aborted;
    while (!signal.aborted) {
      try {
        const { body } = await fetch(`${this.#api}/api/v1/pods?watch=1`, { signal });
        if (!body) continue;
        for await (const line of createInterface({ input: Readable.fromWeb(body) })) {
          const { type, object } = JSON.parse(line) as { type: string; object: Pod };
          if (type === 'ADDED' || type === 'MODIFIED') this.#run(object);
        }
      } catch {
        // The API server is away. The next watch begins with all pods that exist.
        await wait(200);
      }
    }
  }

  #run({ metadata, spec, status }: Pod): void {
    if (spec.nodeName === undefined) return;
    const path = `/api/v1/namespaces/${metadata.namespace}/pods/${metadata.name}`;
    if (metadata.deletionTimestamp !== undefined) {
      void this.#retried('DELETE', path, { gracePeriodSeconds: 0 });
    } else if (status.phase === 'Pending') {
      this.#started++;
      const at = new Date().toISOString();
      const conditions = ['Initialized', 'ContainersReady', 'Ready'].map((type) => ({
        type,
        status: 'True',
        lastTransitionTime: at,
      }));
      const podIP = `10.1.${(this.#started >> 8) & 255}.${this.#started & 255}`;
      const running = { phase: 'Running', conditions, podIP, podIPs: [{ ip: podIP }], startTime: at };
      void this.#retried('PATCH', `${path}/status`, { status: running });
    }
  }

  /** Sends a request until it is answered, even if the response is a refusal. */
  async #retried(method: string, path: string, body: object): Promise<void> {
    while (!this.#aborted.signal.aborted) {
      const status = await this.#send(method, path, body);
      if (status > 0 && status < 500 && status !== 429) return;
      await wait(500);
    }
  }

  #send(method: string, path: string, body: object): Promise<number> {
    return askApi(`${this.#api}${path}`, method, body, this.#aborted.signal);
  }
}
