import type { AnyMethod } from '@quorate/grpc-server';
import { services } from '@quorate/protocol';
import { isAdministrator } from '../auth/authorize.ts';
import type { ServerConfig } from '../config/server-config.ts';
import { visibleSettings } from '../config/visible-settings.ts';
import type { RootLogger } from '../logging/root-logger.ts';
import type { StartCheck } from '../start-check/start-check.ts';
import type { MemberTls } from '../tls/member-tls.ts';
import { quorateCommit, quorateVersion } from '../version.ts';
import { type Api, ownMethod } from './own-method.ts';

const { Certificates, CheckStart, Metrics, Report } = services['quoratepb.Support'];

export interface SupportSources {
  readonly config: ServerConfig;
  readonly tls: MemberTls;
  readonly log: RootLogger;
  readonly startCheck: StartCheck;
  readonly metricsText: () => Promise<string>;
}

/** The services `quoratepb.Build` and `quoratepb.Support`. */
export function supportMethods(api: Api, { config, tls, log, startCheck, metricsText }: SupportSources): AnyMethod[] {
  return [
    ownMethod(api, services['quoratepb.Build'].Status, () => ({ version: quorateVersion(), commit: quorateCommit() })),
    ownMethod(api, Certificates, ({ caller }) => {
      const isRoot = isAdministrator(api.pipeline.member, caller);
      const certificates = tls
        .certificates()
        .map((each) => (isRoot || each.use !== 'client' ? each : { ...each, subject: '', source: '' }));
      return { certificates };
    }),
    ownMethod(api, CheckStart, async ({ request, caller }) => {
      const { problems, isPending } = await startCheck.verdict(request.maxAgeMs);
      // Such errors may quote the files.
      const isSecret = (check: string) =>
        ['configuration', 'keys'].includes(check) && !isAdministrator(api.pipeline.member, caller);
      const shown = problems.map(({ check, text, peerId = '' }) => {
        return { check, peerId, text: isSecret(check) ? `only root may see what is wrong with its ${check}` : text };
      });
      return { problems: shown, isPending };
    }),
    ownMethod(api, Metrics, async () => ({ text: await metricsText() })),
    ownMethod(api, Report, () => ({ settings: visibleSettings(config), log: log.recentLines?.() ?? '' })),
  ];
}
