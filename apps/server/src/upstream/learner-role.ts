import type { EndpointAddress, TimerClock } from '@quorate/client-core';
import { callHeaders, UpstreamCall } from '@quorate/grpc-server/client';
import type { Http2ClientConnection } from '@quorate/http2';
import { services } from '@quorate/protocol';

const { Status } = services['etcdserverpb.Maintenance'];

/**
 * A member that has not answered after this many milliseconds counts as a voter, like one that does not know Status.
 */
const responseMsMax = 1_000;

const statusBytesMax = 64 * 1024;

/** Asks a member whether it is a learner. */
export function isLearner(
  connection: Http2ClientConnection,
  address: EndpointAddress,
  clock: TimerClock,
): Promise<boolean> {
  return new Promise((resolve) => {
    const headers = callHeaders(address, Status.path, { headers: [], timeoutMs: responseMsMax });
    const limits = { sendBytesMax: statusBytesMax, receiveBytesMax: statusBytesMax };
    const done = (response: boolean) => {
      timeout.cancel();
      resolve(response);
    };
    const call = new UpstreamCall(connection, headers, limits, {
      message: (bytes) => done(Status.response.decode(bytes).isLearner),
      end: () => done(false),
    });
    const timeout = clock.setTimer(responseMsMax, () => {
      call.cancel();
      done(false);
    });
    call.write(Status.request.encode(Status.request.create()), true);
  });
}
