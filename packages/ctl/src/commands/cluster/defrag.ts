import { formatGoDuration } from '@quorate/go-text';
import { DefragmentRequest, StatusRequest, services } from '@quorate/protocol';
import type { CommandContext } from '../../command-spec.ts';
import { Cluster, chosenEndpoints } from '../../connection/cluster.ts';
import { longCall } from '../../connection/long-call.ts';
import { CtlError, exitCode } from '../../ctl-error.ts';
import { ElapsedTime } from '../../progress/elapsed-time.ts';
import { humanBytes } from '../../text/humanize.ts';

/** `defrag`: defragments one member at a time, so that the others keep serving. */
export async function defrag(context: CommandContext): Promise<number> {
  const { flags, io } = context;
  using cluster = await Cluster.connect(context);
  let code: number = exitCode.ok;
  for (const endpoint of await chosenEndpoints(cluster, flags.bool('cluster'))) {
    const startMs = performance.now();
    const took = () => formatGoDuration(performance.now() - startMs);
    try {
      await defragment(context, cluster, endpoint);
      io.stdout.write(`Finished defragmenting etcd member[${endpoint}]. took ${took()}\n`);
    } catch (error) {
      if (!(error instanceof CtlError)) throw error;
      io.stderr.write(`Failed to defragment etcd member[${endpoint}]. took ${took()}. (${error.message})\n`);
      code = exitCode.error;
    }
  }
  return code;
}

/**
 * On a terminal, also reports the space saved. This goes to standard error, because standard output must match
 * etcdctl's.
 */
async function defragment(context: CommandContext, cluster: Cluster, endpoint: string): Promise<void> {
  const out = context.io.stderr;
  const { Defragment, Status } = services['etcdserverpb.Maintenance'];
  const sizeText = async () => humanBytes((await cluster.read(Status, StatusRequest.create(), { endpoint })).dbSize);
  const before = out.isTerminal ? await sizeText() : '';
  {
    using _ = new ElapsedTime(out, `defragmenting ${endpoint}`);
    await cluster.write(Defragment, DefragmentRequest.create(), { endpoint, ...longCall(context) });
  }
  if (out.isTerminal) out.write(`${endpoint}: database size before ${before}, after ${await sizeText()}\n`);
}
