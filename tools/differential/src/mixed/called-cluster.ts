import type { Client } from '@grpc/grpc-js';
import { callUnary, type MemberProcess, openChannel, type UnaryMethod } from '@quorate/e2e';
import { AuthenticateRequest, StatusRequest, services } from '@quorate/protocol';

/** Longer than etcd's own timeout, so that its error arrives. */
const callMsMax = 30_000;

/** Members, of which the first runs etcd, with a client of each. */
export class CalledCluster {
  readonly etcd: MemberProcess;
  readonly members: readonly [MemberProcess, ...MemberProcess[]];
  readonly #channels = new Map<MemberProcess, Client>();
  readonly #tokens = new Map<string, string>();

  constructor(members: readonly [MemberProcess, ...MemberProcess[]]) {
    [this.etcd, this.members] = [members[0], members];
  }

  /** Calls a member as a user who has logged in. Until then, the call has no token. */
  call<Request, Response>(
    member: MemberProcess,
    method: UnaryMethod<Request, Response>,
    request: Request,
    user = 'root',
  ): Promise<Response> {
    const channel = this.#channels.get(member) ?? openChannel(member.endpoint);
    this.#channels.set(member, channel);
    return callUnary(channel, method, request, { deadline: Date.now() + callMsMax }, this.#tokens.get(user));
  }

  /** Logs in a user whose password is the same as the name. */
  async logIn(name: string): Promise<void> {
    this.#tokens.delete(name);
    const request = AuthenticateRequest.create({ name, password: name });
    const { token } = await this.call(this.etcd, services['etcdserverpb.Auth'].Authenticate, request, name);
    this.#tokens.set(name, token);
  }

  /** The version of the member that runs etcd. */
  async etcdVersion(): Promise<string> {
    return (await this.call(this.etcd, services['etcdserverpb.Maintenance'].Status, StatusRequest.create())).version;
  }

  /** Kills a member and starts it again, so that it applies the end of its log once more. */
  async crash(member: MemberProcess): Promise<void> {
    this.#channels.get(member)?.close();
    this.#channels.delete(member);
    await member.bounce('SIGKILL');
  }

  async [Symbol.asyncDispose](): Promise<void> {
    for (const channel of this.#channels.values()) channel.close();
    await Promise.all(this.members.map((member) => member[Symbol.asyncDispose]()));
  }
}
