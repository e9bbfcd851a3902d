import { type MemberOptions, MemberProcess } from './member-process.ts';

/** A proxy starts within a second, but can take many times longer on a busy machine. */
const readyMsMax = 60_000;

/** Runs `quorate gateway` or `quorate grpc-proxy`, and waits until it accepts connections on its client port. */
export async function startProxy(
  name: 'gateway' | 'grpc-proxy',
  flags: readonly string[],
  options: Pick<MemberOptions, 'scheme' | 'ports' | 'program'> & { readonly through?: readonly string[] } = {},
): Promise<MemberProcess> {
  const proxy = await MemberProcess.prepare({ ...options, kind: 'quorate', name, lastSignal: 'SIGTERM' });
  proxy.startThrough(options.through ?? []);
  proxy.startWithOnly([name, 'start', `--listen-addr=127.0.0.1:${proxy.clientPort}`, ...flags]);
  const line = name === 'gateway' ? 'ready to proxy client requests' : 'started gRPC proxy';
  await proxy.ready(line, readyMsMax).catch(async (error) => {
    await proxy[Symbol.asyncDispose]();
    throw error;
  });
  return proxy;
}
