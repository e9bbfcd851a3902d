import { services } from '@quorate/protocol';
import { hexId } from '@quorate/protocol/conventions';
import type { CommandContext } from '../../command-spec.ts';
import { Cluster, chosenEndpoints } from '../../connection/cluster.ts';
import { CtlError, exitCode, isUnimplemented } from '../../ctl-error.ts';
import { print } from '../../printing/print.ts';

/** A member's versions. Those of Quorate are empty for etcd, and for builds that do not tell. */
interface EndpointVersion {
  readonly endpoint: string;
  readonly id: string;
  readonly etcdVersion: string;
  readonly quorateVersion: string;
  readonly commit: string;
}

/** `endpoint version` */
export async function endpointVersion(context: CommandContext): Promise<number> {
  using cluster = await Cluster.connect(context);
  let code: number = exitCode.ok;
  const versions: EndpointVersion[] = [];
  for (const endpoint of await chosenEndpoints(cluster, context.flags.bool('cluster'))) {
    try {
      versions.push(await versionOf(cluster, endpoint));
    } catch (error) {
      if (!(error instanceof CtlError)) throw error;
      context.io.stderr.write(`Failed to get the version of endpoint ${endpoint} (${error.message})\n`);
      if (error.hint !== undefined) context.io.stderr.write(`Hint: ${error.hint}\n`);
      code = exitCode.error;
    }
  }
  const rows = versions.map((each) => [each.endpoint, each.id, each.etcdVersion, each.quorateVersion, each.commit]);
  await print(context, {
    simple: (out) => {
      for (const row of rows) out.line(row.join(', '));
    },
    json: () => versions.map((each) => ({ ...each })),
    table: () => ({ headings: ['Endpoint', 'ID', 'etcd Version', 'Quorate Version', 'Commit'], rows }),
  });
  return code;
}

async function versionOf(cluster: Cluster, endpoint: string): Promise<EndpointVersion> {
  const [etcd, own] = [services['etcdserverpb.Maintenance'].Status, services['quoratepb.Build'].Status];
  const status = await cluster.read(etcd, etcd.request.create(), { endpoint });
  const build = await cluster.read(own, own.request.create(), { endpoint }).catch((error: unknown) => {
    if (isUnimplemented(error)) return own.response.create();
    throw error;
  });
  const id = hexId(status.header?.memberId ?? 0n);
  return { endpoint, id, etcdVersion: status.version, quorateVersion: build.version, commit: build.commit };
}
