import { type AnyMethod, type EtcdBackend, fillHeader, unary } from '@quorate/grpc-server';
import { services } from '@quorate/protocol';
import { quorateCommit, quorateVersion } from '../version.ts';

/** The only method of the service `quoratepb.Build`. */
export function buildMethod({ member }: EtcdBackend): AnyMethod {
  const { Status } = services['quoratepb.Build'];
  return unary(Status, async () =>
    fillHeader(member, Status.response.create({ version: quorateVersion(), commit: quorateCommit() })),
  );
}
