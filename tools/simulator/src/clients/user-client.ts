import type { Credentials } from '../cluster/simulated-call.ts';
import type { SimulatedCluster } from '../cluster/simulated-cluster.ts';
import { codeOf } from '../model/refusal.ts';
import { passwords, roleNames } from './access-administrator.ts';
import { ApiClient } from './api-client.ts';
import type { Observed } from './observed.ts';

/** Logs in with a password, and then tries anything. It keeps its older tokens, and uses them now and then. */
export class UserClient extends ApiClient {
  readonly #tokens: string[] = [];
  #needsLogin = true;

  constructor(cluster: SimulatedCluster, observed: Observed, name: string) {
    super(cluster, observed, name, 'user');
  }

  protected override get credentials(): Credentials {
    if (this.random.oneIn(30)) return this.random.oneIn(2) ? {} : { commonName: this.name };
    return { token: this.#tokens.at(this.random.oneIn(10) ? -1 - this.random.below(4) : -1) };
  }

  protected override async act(action: Parameters<ApiClient['act']>[0]): Promise<unknown> {
    const { random, requests, name } = this;
    const { isEnabled, users } = this.cluster.model.latest.auth;
    if (random.oneIn(30) || (this.#needsLogin && isEnabled && users.has(name) && random.oneIn(2))) {
      this.#needsLogin = false;
      const right = users.get(name)?.passwordHash?.replace('hash of ', '');
      const password = (!random.oneIn(8) && right) || requests.pick(passwords);
      return this.#tokens.push((await this.call('Authenticate', { name, password })).token);
    }
    if (random.oneIn(20)) return this.#meddle();
    return super.act(action).catch((error) => {
      const isOutdated = /^(invalid-auth-token|auth-revision-old|user-empty)$/.test(codeOf(error) ?? '');
      if (isOutdated && random.oneIn(3)) this.#needsLogin = true;
      throw error;
    });
  }

  /** Asks for what only administrators may, or what users may know of themselves. */
  #meddle(): Promise<unknown> {
    const [role, name] = [this.requests.pick(roleNames), this.requests.pick([this.name, 'root', 'user1'])];
    return this.requests.pick([
      () => this.call('UserGet', { name }),
      () => this.call('RoleGet', { role }),
      () => this.call('UserList', {}),
      () => this.call('AuthStatus', {}),
      () => this.call('UserGrantRole', { user: this.name, role }),
      () => this.call('UserChangePassword', { name, password: 'one' }),
      () => this.call('RoleDelete', { role }),
    ])();
  }
}
