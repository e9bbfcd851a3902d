import { type AnyMethod, accountOf, type Call, type EtcdBackend, fillHeader, unary } from '@quorate/grpc-server';
import type { Member } from '@quorate/member';
import { services } from '@quorate/protocol';
import type { AuditLog } from '../audit/audit-log.ts';
import { Auditor } from '../audit/audited-backend.ts';
import type { CallIdentity } from '../compose/backend/call-identity.ts';
import type { Activity } from './activity.ts';
import { activityReport } from './activity-report.ts';

interface ActivityMethodOptions {
  readonly name: string;
  readonly member: Member;
  readonly backend: EtcdBackend;
  readonly identity: CallIdentity;
  readonly auditLog: AuditLog | undefined;
}

/** The only method of the service `quoratepb.Activity`. It names all users and keys, so it needs the role root. */
export function activityMethod(activity: Activity, options: ActivityMethodOptions): AnyMethod {
  const { name, member, backend, identity, auditLog } = options;
  const { Status } = services['quoratepb.Activity'];
  const auditor = auditLog && new Auditor((call) => identity.of(call), auditLog);
  const serve = async (call: Call) => {
    member.admission.permissions.requireAdministrator(await identity.of(call));
    const report = await member.state.store.sharing.turns.run(accountOf(call), activityReport(activity));
    return fillHeader(backend.member, Status.response.create({ ...report, name }));
  };
  return unary(Status, (request, _raw, call) => auditor?.follow(call, request, () => serve(call)) ?? serve(call));
}
