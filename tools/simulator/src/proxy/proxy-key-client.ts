import type { KeyValueOperation, Step } from '@quorate/linearizability';
import type { MethodDescriptor } from '@quorate/protocol';
import { checkResponse } from '../checks/check-response.ts';
import { Violation } from '../checks/violation.ts';
import { type Call, carryOut, isReadOnly, type KeyResponse } from '../clients/key-requests.ts';
import { api, type MethodName } from '../model/api.ts';
import { ProxyClient } from './proxy-client.ts';

/** Pairs of keys. */
const groups = 3;
const pendingMax = 12;

/** Writes and reads a few keys that all clients of the proxies share, sometimes many at once, and compacts. */
export class ProxyKeyClient extends ProxyClient {
  #written = 0;
  /** The latest revision that this start of its proxy has told it. */
  #told = { starts: 0, revision: 0 };

  /** It does not wait for responses, so a slow one does not keep it from writing and reading other keys. */
  protected async work(): Promise<void> {
    const pending = new Set<Promise<unknown>>();
    while (!this.isStopping) {
      await this.think();
      if (pending.size === pendingMax) continue;
      const step: Promise<unknown> = this.#step()
        .catch((error) => this.cluster.violations.addError('a client works', error))
        .finally(() => pending.delete(step));
      pending.add(step);
    }
    await Promise.all(pending);
  }

  #step(): Promise<unknown> {
    const draw = this.random.below(100);
    const group = this.keyOf(`x/${this.random.below(groups)}/`);
    const [key, other] = this.random.oneIn(2) ? [`${group}a`, `${group}b`] : [`${group}b`, `${group}a`];
    const get: Step = { kind: 'get', key };
    if (draw < 20) return this.#run([this.#put(key)]);
    if (draw < 25) return this.#run([{ kind: 'delete', key }]);
    if (draw < 30) return this.#run([this.#put(key), this.#put(other)]);
    if (draw < 35) return this.#run([get, { kind: 'get', key: other }], this.random.oneIn(2));
    if (draw < 65) return this.#run([get]);
    if (draw < 85) return this.#run([{ kind: 'get', key: this.pick([key, ...this.run.leaseKeys]) }]);
    if (draw < 99) return Promise.all(Array.from({ length: this.pick([1, 1, 4]) }, () => this.#run([get], true)));
    return this.#compact();
  }

  /** Every value is unique, so that it identifies the write it came from. */
  #put(key: string): Step {
    const value = `${this.name}#${++this.#written}`.padEnd(this.random.below(this.run.valueBytesMax), '.');
    return { kind: 'put', key, value };
  }

  async #compact(): Promise<void> {
    const revision = Math.max(1, this.observed.newestRevision - this.random.below(10));
    await this.call(api.Compact, { revision });
  }

  async #run(success: readonly Step[], serializable = false): Promise<void> {
    const { observed, name: who } = this;
    const operation: KeyValueOperation = { guards: [], success, failure: [] };
    const [invoked, floor, told] = [observed.nextMoment(), observed.newestRevision, this.#told];
    const { starts } = this.proxy;
    this.tell(
      () => `asks: ${success.map(({ kind, key }) => `${kind} ${key}`)}${serializable ? ' (serializable)' : ''}`,
    );
    const given = await this.#carryOut(success, serializable);
    const observation = { client: who, group: success[0]?.key.slice(0, -1) ?? '', operation, invoked };
    if (!given) {
      if (!isReadOnly(operation))
        observed.operations.push({ ...observation, returned: undefined, response: undefined });
      return;
    }
    this.tell(() => `is answered at revision ${given.revision}: ${given.response.before.map((each) => each?.version)}`);
    const answer = serializable ? given : this.#asOfRequest(success, given, floor);
    checkResponse(this.cluster.history, { operation, answer, serializable, floor, who });
    const isOrdered = (this.run.flags.ordersReads || !serializable) && told.starts === this.proxy.starts;
    if (isOrdered && given.revision < told.revision) {
      throw new Violation('ordered reads never go back', `${who} gets ${given.revision} after ${told.revision}`);
    }
    if (given.revision > this.#told.revision) this.#told = { starts, revision: given.revision };
    if (serializable) return;
    observed.told(answer.revision);
    // The other keys are deleted with their leases, which the model does not know.
    if (!success[0]?.key.startsWith(this.keyOf('x/'))) return;
    const response = { ...answer.response, revision: answer.revision };
    observed.operations.push({ ...observation, returned: observed.nextMoment(), response });
  }

  /** The header of a leased key has only what its proxy has seen. It must still be current when it is asked for. */
  #asOfRequest([step, ...more]: readonly Step[], response: KeyResponse, floor: number): KeyResponse {
    const mayBeLeased = this.run.flags.leasingPrefix !== '' && step?.kind === 'get' && more.length === 0;
    if (!mayBeLeased || response.revision >= floor) return response;
    const { history } = this.cluster;
    if (history.keyAt(step.key, response.revision) === history.keyAt(step.key, floor))
      return { ...response, revision: floor };
    const detail = `${this.name} gets ${step.key} as of ${response.revision}, but it had changed by ${floor}`;
    throw new Violation('a leased key is never stale', detail);
  }

  /** Sends the keys without the namespace. Resolves with undefined if the call fails. */
  async #carryOut(steps: readonly Step[], serializable: boolean): Promise<KeyResponse | undefined> {
    const success = steps.map((step) => ({ ...step, key: Buffer.from(this.toProxy(step.key)).toString() }));
    let hasFailed = false;
    const call = async (name: MethodName, request: object) => {
      const method = api[name] as MethodDescriptor<object, object>;
      const response = await this.call(method, request);
      hasFailed = response === undefined;
      return response ?? method.response.create();
    };
    const reply = await carryOut(call as Call, { guards: [], success, failure: [] }, serializable);
    return hasFailed ? undefined : reply;
  }
}
