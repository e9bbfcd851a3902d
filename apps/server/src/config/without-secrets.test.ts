import { expect, it } from 'vitest';
import { startFields } from '../compose/report-start.ts';
import { createLog } from '../logging/root-logger.ts';
import { readConfig } from './read-config.ts';
import { visibleArguments } from './visible-arguments.ts';
import { visibleSettings } from './visible-settings.ts';
import { withoutSecrets } from './without-secrets.ts';

const key = '-----BEGIN EC PRIVATE KEY-----\nhunter2+/\nhunter2=\n-----END EC PRIVATE KEY-----\n';

/** What a member prints about its settings. */
async function printed(words: readonly string[], environment: Readonly<Record<string, string>>): Promise<string> {
  const plan = await readConfig({ words, environment, readFile: () => '', versionText: () => '' });
  if (plan.action === 'print') return plan.stderr;
  let text = '';
  const write = (line: string) => {
    text += JSON.stringify(JSON.parse(line));
  };
  const logger = createLog({ level: 'info', format: 'json' }, [{ write, close() {} }]).named('test');
  for (const { message, fields } of plan.notices) logger.info(message, fields);
  return `${text} ${visibleArguments(words)} ${plan.action === 'refuse' ? plan.reason : ''}`;
}

it.each([
  [[], { ETCD_ROOT_PASSWORD: 'hunter2' }, 'ETCD_ROOT_PASSWORD'],
  [[], { ETCD_ANYTHING: 'hunter2' }, 'ETCD_ANYTHING'],
  [[], { ETCD_KEY_FILE: key }, 'BEGIN EC PRIVATE KEY-----…'],
  [[], { ETCD_DISCOVERY_ENDPOINTS: 'https://root:hunter2@a:1', ETCD_DISCOVERY_TOKEN: 't' }, 'https://root:…@a:1'],
  [['--discovery-proxy', 'http://me:a@hunter2@proxy:3128'], {}, 'http://me:…@proxy:3128'],
  [['--advertise-client-urls=http://root:hunter2@a:1'], {}, 'http://root:…@a:1'],
  [['--backup-to=s3://KEY:12/hunter2+hunter2@bucket/a'], {}, 's3://KEY:…@bucket/a'],
  [[], { ETCD_BACKUP_TO: 's3://b?endpoint=https://KEY:hunter2/hunter2@a:1' }, 'https://KEY:…@a:1'],
  [['--backup-to', 's3://b?endpoint=https%3A%2F%2FKEY%3Ahunter2%40a'], {}, 'KEY%3A…%40a'],
  [['--backup-to=s3://b?secretAccessKey=hunter2&region=r'], {}, 'secretAccessKey=…&region=r'],
  [['--backup-to=s3://b/team@site?endpoint=http://a:1/x@y'], {}, 's3://b/team@site?endpoint=http://a:1/x@y'],
  [['--initial-cluster-token', 'hunter2'], {}, '--initial-cluster-token,…'],
  [['--discovery-token=hunter2', '--discovery-endpoints=a:1'], {}, '--discovery-token=…'],
  [['--discovery=https://discovery.example/hunter2'], {}, '--discovery=…'],
  [[], { ETCD_INITIAL_CLUSTER_TOKEN: 'hunter2' }, 'ETCD_INITIAL_CLUSTER_TOKEN'],
  [[], { ETCD_DISCOVERY_ENDPOINTS: 'a:1', ETCD_DISCOVERY_TOKEN: 'hunter2' }, 'ETCD_DISCOVERY_TOKEN'],
  [['start', '--root-password=hunter2'], {}, '--root-password=…'],
])('%j and %j show no secret', async (words, environment, shown) => {
  const text = await printed(words, environment);
  expect(text).toContain(shown);
  expect(text).not.toContain('hunter2');
});

it('the settings, the first log line and the keys of the discovery service show no token', async () => {
  const secrets = ['initial-cluster-token', 'discovery-token', 'discovery-user', 'discovery-password'];
  const words = [...secrets.map((name) => `--${name}=hunter2`), '--discovery-endpoints=a:1'];
  const plan = await readConfig({ words, environment: {}, readFile: () => '', versionText: () => '' });
  if (!('config' in plan)) throw new Error(JSON.stringify(plan));
  expect(visibleSettings(plan.config)).toContain('a:1');
  expect(visibleSettings(plan.config)).not.toContain('hunter2');
  expect(startFields(plan.config, false)).toMatchObject({ 'initial-cluster-token': '…', 'discovery-token': '…' });
  expect(withoutSecrets('/_etcd/registry/a/hunter2/members/1 /_etcd/registry/hunter2/_config/size')).toBe(
    '/_etcd/registry/…/members/1 /_etcd/registry/…/_config/size',
  );
});
