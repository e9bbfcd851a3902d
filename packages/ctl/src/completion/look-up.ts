import { Readable } from 'node:stream';
import {
  AuthRoleListRequest,
  AuthUserListRequest,
  LeaseLeasesRequest,
  MemberListRequest,
  services,
} from '@quorate/protocol';
import { hexId } from '@quorate/protocol/conventions';
import type { InCluster } from '../arguments/flag-spec.ts';
import type { CommandContext } from '../command-spec.ts';
import { Cluster } from '../connection/cluster.ts';
import { connectionSettings } from '../connection/connection-settings.ts';
import { noOutput } from '../ctl-io.ts';
import { findLevel } from './find-level.ts';

/** A possible completion with its description. */
export interface Candidate {
  readonly text: string;
  readonly description: string;
}

/** How long a person waits for completion before it is in the way, in milliseconds. */
const waitMsMax = 1_500;

/**
 * The same with a login, which loads the whole client and waits for a hash that is slow on purpose. If the cluster is
 * down, the timeout for dialing ends it earlier.
 */
const loginMsMax = 5_000;

/** More candidates than this fit on no screen. */
const candidatesMax = 200;

const auth = services['etcdserverpb.Auth'];

/** Names, with what they mean if that is not obvious. */
type Names = ReadonlyMap<string, string>;

const searches: Readonly<Record<Exclude<InCluster, 'keys'>, (cluster: Cluster) => Promise<Names>>> = {
  users: async (cluster) => plain((await cluster.read(auth.UserList, AuthUserListRequest.create())).users),
  roles: async (cluster) => plain((await cluster.read(auth.RoleList, AuthRoleListRequest.create())).roles),
  leases: async (cluster) => {
    const { LeaseLeases } = services['etcdserverpb.Lease'];
    const { leases } = await cluster.read(LeaseLeases, LeaseLeasesRequest.create());
    return plain(leases.map(({ id }) => id.toString(16)));
  },
  members: async (cluster) => {
    const { MemberList } = services['etcdserverpb.Cluster'];
    const { members } = await cluster.read(MemberList, MemberListRequest.create());
    return new Map(members.map(({ id, name, peerUrls }) => [hexId(id), name || peerUrls.join()]));
  },
};

/**
 * What the cluster has that begins with what was typed. Keys go up to the next slash, so that a million keys are
 * offered folder by folder. There is nothing if the cluster does not answer soon, or if it asks for a password.
 *
 * @param context of the command that is being typed
 */
export async function lookUp(context: CommandContext, what: InCluster, typed: string): Promise<readonly Candidate[]> {
  const stdin = new Readable({ read: () => stdin.destroy(new Error('nobody can answer')) });
  const io = { ...context.io, stdin, stdout: noOutput, stderr: noOutput };
  const until = (interrupted: AbortSignal) => ({ ...context, io: { ...io, interrupted } });
  let quiet = until(AbortSignal.timeout(waitMsMax));
  const keys = new Set<string>();
  let names: Names = new Map();
  try {
    const settings = await connectionSettings(quiet);
    if (settings.credentials && 'username' in settings.credentials) quiet = until(AbortSignal.timeout(loginMsMax));
    using cluster = await Cluster.connectWith(quiet, settings);
    if (what === 'keys') await findLevel(quiet, cluster, typed, keys, candidatesMax);
    else names = await searches[what](cluster);
  } catch {
    // Errors would appear in the middle of the line.
  }
  return [...plain([...keys].sort()), ...names]
    .filter(([text]) => text.startsWith(typed))
    .map(([text, description]) => ({ text, description }));
}

function plain(names: readonly string[]): Names {
  return new Map(names.map((name) => [name, '']));
}
