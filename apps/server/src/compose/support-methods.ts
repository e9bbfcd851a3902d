import { type AnyMethod, type EtcdBackend, fillHeader, unary } from '@quorate/grpc-server';
import type { Member } from '@quorate/member';
import { services } from '@quorate/protocol';
import type { ServerConfig } from '../config/server-config.ts';
import { visibleSettings } from '../config/visible-settings.ts';
import type { RootLogger } from '../logging/root-logger.ts';
import type { MemberTls } from '../tls/member-tls.ts';
import type { CallIdentity } from './backend/call-identity.ts';

const { Certificates, Metrics, Report } = services['quoratepb.Support'];

export interface SupportSources {
  readonly config: ServerConfig;
  readonly member: Member;
  readonly identity: CallIdentity;
  readonly tls: MemberTls;
  readonly log: RootLogger;
  readonly metricsText: () => string;
}

/** The service `quoratepb.Support`. */
export function supportMethods(
  backend: EtcdBackend,
  { config, member, identity, tls, log, metricsText }: SupportSources,
): AnyMethod[] {
  return [
    unary(Certificates, async (_request, _raw, call) => {
      // Whoever may see the status may see these.
      await backend.maintenance.status(call);
      const isRoot = !member.admission.permissions.administratorError(await identity.of(call));
      const certificates = tls
        .certificates()
        .map((each) => (isRoot || each.use !== 'client' ? each : { ...each, subject: '', source: '' }));
      return fillHeader(backend.member, Certificates.response.create({ certificates }));
    }),
    unary(Metrics, async (_request, _raw, call) => {
      await backend.maintenance.status(call);
      return fillHeader(backend.member, Metrics.response.create({ text: metricsText() }));
    }),
    unary(Report, async (_request, _raw, call) => {
      member.admission.permissions.requireAdministrator(await identity.of(call));
      const report = { settings: visibleSettings(config), log: log.recentLines?.() ?? '' };
      return fillHeader(backend.member, Report.response.create(report));
    }),
  ];
}
