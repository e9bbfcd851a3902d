import type { Client } from '@grpc/grpc-js';
import {
  HashKVRequest,
  HashKVResponse,
  MoveLeaderRequest,
  MoveLeaderResponse,
  StatusRequest,
  StatusResponse,
} from '@quorate/protocol';
import { type ClientCertificates, callUnary, openChannel } from './unary-call.ts';

const statusMethod = { path: '/etcdserverpb.Maintenance/Status', request: StatusRequest, response: StatusResponse };
const hashMethod = { path: '/etcdserverpb.Maintenance/HashKV', request: HashKVRequest, response: HashKVResponse };
const moveMethod = {
  path: '/etcdserverpb.Maintenance/MoveLeader',
  request: MoveLeaderRequest,
  response: MoveLeaderResponse,
};

/** How long a member may take to answer a call before it fails, in milliseconds. */
const responseMsMax = 5000;

/** Calls the maintenance service of a single member. */
export class MaintenanceClient {
  readonly #channel: Client;

  constructor(endpoint: string, certificates?: ClientCertificates) {
    this.#channel = openChannel(endpoint, certificates);
  }

  status(timeoutMs = responseMsMax): Promise<StatusResponse> {
    return callUnary(this.#channel, statusMethod, StatusRequest.create(), { deadline: Date.now() + timeoutMs });
  }

  hashKv(revision: number): Promise<HashKVResponse> {
    const deadline = Date.now() + responseMsMax;
    return callUnary(this.#channel, hashMethod, HashKVRequest.create({ revision }), { deadline });
  }

  async moveLeader(targetId: bigint): Promise<void> {
    const deadline = Date.now() + 2 * responseMsMax;
    await callUnary(this.#channel, moveMethod, MoveLeaderRequest.create({ targetId }), { deadline });
  }

  close(): void {
    this.#channel.close();
  }
}
