import { request as requestPlain } from 'node:http';
import { request as requestEncrypted } from 'node:https';
import type { ClientOptions } from '@quorate/client/raw';
import { authoritiesIn, TlsAgent } from '@quorate/go-net';
import { readUrl } from '@quorate/go-text';
import type { CommandContext } from '../../command-spec.ts';
import { connectionSettings } from '../../connection/connection-settings.ts';
import { CtlError, exitCode } from '../../ctl-error.ts';

/** Time for a member to answer, in milliseconds. */
const responseMsMax = 5_000;

/** What a member says about its backups. It names its cluster only if that was restored. */
export interface MemberBackups {
  readonly to: string;
  readonly restoredClusterId?: string;
}

/** Asks the cluster's members where their backups are. */
export async function askMember(context: CommandContext): Promise<MemberBackups> {
  const settings = await connectionSettings(context);
  const problems: string[] = [];
  for (const endpoint of [settings.endpoints].flat()) {
    try {
      const { backup } = JSON.parse(await variablesOf(endpoint, settings)) as { backup?: MemberBackups };
      if (backup?.to !== undefined) return backup;
      problems.push(`${endpoint} runs without --backup-to`);
    } catch (error) {
      problems.push(`${endpoint}: ${error instanceof Error ? error.message : error}`);
    }
  }
  throw new CtlError(
    exitCode.badArguments,
    `no member says where the backups are (${problems.join('; ')})`,
    'Name the target with --from /folder or --from s3://bucket/prefix.',
  );
}

function variablesOf(endpoint: string, { tls }: ClientOptions): Promise<string> {
  const base = /^[a-z]+:\/\//.test(endpoint) ? endpoint : `${tls === undefined ? 'http' : 'https'}://${endpoint}`;
  const url = readUrl(base);
  if (typeof url === 'string') throw new Error(url);
  const options = {
    ...(url.socketPath === undefined ? { host: url.host, port: url.port } : { socketPath: url.socketPath }),
    path: '/debug/vars',
    servername: url.serverName,
    ...(tls?.ca !== undefined && { ca: Buffer.from(tls.ca) }),
    ...(tls?.cert !== undefined && { cert: Buffer.from(tls.cert) }),
    ...(tls?.key !== undefined && { key: Buffer.from(tls.key) }),
    rejectUnauthorized: tls?.insecureSkipVerify !== true,
    timeout: responseMsMax,
    authorities: () => authoritiesIn(tls?.ca),
    agent: url.isSecure && new TlsAgent(),
  };
  return new Promise((resolve, reject) => {
    const request = (url.isSecure ? requestEncrypted : requestPlain)(options, async (response) => {
      try {
        const chunks: Buffer[] = [];
        for await (const chunk of response) chunks.push(chunk);
        resolve(Buffer.concat(chunks).toString());
      } catch (error) {
        reject(error);
      }
    });
    request.on('timeout', () => request.destroy(new Error('no response')));
    request.on('error', reject);
    request.end();
  });
}
