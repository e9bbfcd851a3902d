import { type CallOptions, type HeldLock, type Leadership, type Session, text } from '@quorate/client';
import type { Activity, Application } from './application.ts';
import { ttlSecondsOf } from './lease-activities.ts';
import type { LeaseSignals } from './lease-signals.ts';

const folder = 'app/queues/';

interface Holder {
  readonly application: Application;
  readonly held: HeldLock | Leadership;
}

/** Locks and elections, with sessions of their own or one that the whole application shares. */
export class LockActivities {
  readonly #signals: LeaseSignals;
  /** The last holder of each lock. */
  readonly #holders = new Map<string, Holder>();
  readonly #sessions = new Map<Application, Promise<Session | undefined>>();

  constructor(signals: LeaseSignals) {
    this.#signals = signals;
  }

  readonly hold: Activity = async (application) => {
    const { client, random } = application;
    const name = application.pick(['lock', 'lock', 'election']);
    const session = random.oneIn(3) ? undefined : await this.#session(application);
    const [store, path] = random.oneIn(4) ? [client.namespace(folder), name] : [client, folder + name];
    const acquire = (limits: CallOptions): Promise<HeldLock | Leadership | undefined> => {
      const options = { ...limits, session, ttlSeconds: ttlSecondsOf(application) };
      if (name === 'election') return store.election(path).campaign(application.name, options);
      return random.oneIn(5) ? store.mutex(path).tryAcquire(options) : store.mutex(path).acquire(options);
    };
    const held = await application.call(`waiting for the ${name}`, acquire, ['lease-lost']);
    if (!held) return;
    this.#acquired(name, { application, held });
    this.#signals.follow(application, held.signal, (store === client ? '' : folder) + text(held.key), held.revision);
    if ('proclaim' in held && random.oneIn(2)) {
      await application.call('proclaim', (options) => held.proclaim(`${random.word()}`, options), ['not-elected']);
    }
    await application.wait(application.pick([10, 300, 3_000]), held.signal);
    if (random.oneIn(3)) await held[Symbol.asyncDispose]();
    else await application.call('release', (options) => ('resign' in held ? held.resign : held.release)(options));
  };

  /** An observer sees only real leaders, in their order. */
  readonly observe: Activity = async (application) => {
    const stop = new AbortController();
    void application.wait(10_000).then(() => stop.abort());
    let last = 0;
    for await (const leader of application.client.election(`${folder}election`).observe({ signal: stop.signal })) {
      if (!leader) continue;
      const stored = application.history.keyAt(text(leader.key), leader.modRevision);
      if (leader.revision < last || stored?.value !== text(leader.value)) {
        application.broke('an observer sees the leaders in order', `${leader.revision} after ${last}`);
      }
      last = leader.revision;
    }
  };

  /** Once nobody waits or holds, no key may block a queue, although the shared sessions live on. */
  async checkEmpty(application: Application): Promise<void> {
    const { history } = application;
    const keys = () =>
      history.keys().filter((key) => key.startsWith(folder) && history.keyAt(key, history.lastRevision));
    await application.until('a waiter leaves no key behind', () => keys().length === 0);
  }

  #acquired(name: string, holder: Holder): void {
    const { application, held } = holder;
    application.tell(() => `holds the ${name} with the token ${held.revision}`);
    const last = this.#holders.get(name);
    this.#holders.set(name, holder);
    if (!last) return;
    const other = `${last.application.name} with ${last.held.revision}`;
    // A process that stands still cannot know, which is what the token is for.
    if (!last.held.signal.aborted && !last.application.isBehind) {
      application.broke('one holder at a time', `holds the ${name} with ${held.revision}, and so does ${other}`);
    }
    if (held.revision <= last.held.revision) application.broke('tokens rise', `${held.revision} after ${other}`);
  }

  async #session(application: Application): Promise<Session | undefined> {
    const shared = this.#sessions.get(application);
    const session = await shared;
    if (session && !session.signal.aborted) return session;
    if (shared === this.#sessions.get(application)) {
      const start = (options: CallOptions) =>
        application.client.session({ ...options, ttlSeconds: ttlSecondsOf(application) });
      this.#sessions.set(application, application.call('session', start));
    }
    return await this.#sessions.get(application);
  }
}
