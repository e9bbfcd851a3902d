import { GrpcServer, type GrpcServerOptions } from '@quorate/grpc-server';
import { GRPC_OVERHEAD_BYTES } from '@quorate/grpc-server/etcd';
import type { Logger } from '@quorate/ports';
import { methods } from '@quorate/protocol';
import type { Sharing } from '@quorate/scheduler';
import { requestStats } from '../compose/request-stats.ts';
import type { ProxyValues } from './proxy-flags.ts';

/** Creates the proxy's gRPC server from the flags. */
export function createServer(
  values: ProxyValues,
  services: Pick<GrpcServerOptions, 'methods' | 'gates' | 'mapError' | 'onDisconnect' | 'onError'> & {
    readonly sharing: Sharing;
  },
  logger: Logger,
): GrpcServer {
  const logsCalls = values['experimental-enable-grpc-logging'];
  return new GrpcServer({
    ...services,
    sharing: services.sharing,
    receiveBytesMax: values['max-send-bytes'] + GRPC_OVERHEAD_BYTES,
    concurrentStreamsMax: values['max-concurrent-streams'],
    keepalive: {
      intervalMs: values['grpc-keepalive-interval'],
      timeoutMs: values['grpc-keepalive-timeout'],
      clientIntervalMsMin: values['grpc-keepalive-min-time'],
    },
    ...(logsCalls || values.debug
      ? {
          slowCalls: {
            limitMs: -1,
            report: (call) => {
              const request =
                call.request instanceof Uint8Array
                  ? methods.get(call.path)?.request.decode(call.request)
                  : call.request;
              logger[logsCalls ? 'info' : 'debug']('request stats', requestStats({ ...call, request }));
            },
          },
        }
      : {}),
  });
}
