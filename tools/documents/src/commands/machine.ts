import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { fileURLToPath } from 'node:url';
import { inRepository } from '../markdown/documents.ts';
import type { Installed } from './installed.ts';

const repository = inRepository('.').replace(/\/$/, '');
const insideMain = fileURLToPath(new URL('inside-main.ts', import.meta.url));

/**
 * Makes the namespaces look like a separate machine. The loopback interface gets the cluster addresses used in the
 * documents, and its hosts get names. Anything written to the folders in `FOLDERS` stays in memory and disappears
 * afterwards.
 */
const setUp = `set -e
ip link set lo up
ip addr add 10.0.0.1/8 dev lo
mount -t tmpfs tmpfs /mnt
mkdir /mnt/empty /mnt/home /mnt/bin
layer=0
for folder in $FOLDERS; do
  layer=$((layer + 1))
  mkdir -p "/mnt/layers/$layer/upper" "/mnt/layers/$layer/work"
  mount -t overlay overlay -o "lowerdir=$folder,upperdir=/mnt/layers/$layer/upper,workdir=/mnt/layers/$layer/work" "$folder"
done
rm -rf /var/lib/quorate /etc/quorate*
for host in 1 2 3 4; do echo "10.0.0.$host db$host db$host.example.com"; done >> /etc/hosts
exec "$@"`;

const asRoot = process.getuid?.() === 0 ? [] : ['--map-root-user'];
const unshare = ['--net', '--mount', '--pid', '--fork', '--kill-child', '--mount-proc', ...asRoot];

/** Why documents cannot run on this machine, or `undefined` if they can. */
export function whyNoMachine(): string | undefined {
  const { error, stderr, status } = spawnSync('unshare', [...unshare, 'sh', '-c', setUp, 'sh', 'true'], {
    env: { PATH: process.env.PATH, FOLDERS: '/etc' },
    encoding: 'utf8',
  });
  if (status === 0) return undefined;
  return `they need Linux with namespaces (as root, or as a user who may make them) and iproute2: ${error?.message ?? stderr.trim()}`;
}

/**
 * Runs a document's commands as if on a separate machine, with its own network, processes and empty folder. That way,
 * the ports and paths can stay as written. `etcd` is the server to use in place of etcd 3.5. Returns an error message,
 * or an empty string.
 */
export async function runOnOwnMachine(document: string, installed: Installed, etcd?: string): Promise<string> {
  const npmCache = spawnSync('npm', ['config', 'get', 'cache'], { encoding: 'utf8' }).stdout.trim();
  const inside = [process.execPath, '--conditions=@quorate/source', insideMain, document];
  const child = spawn('unshare', [...unshare, 'sh', '-c', setUp, 'sh', ...inside], {
    cwd: '/',
    env: {
      PATH: process.env.PATH,
      FOLDERS: ['/tmp', '/etc', '/var/lib', repository, npmCache].join(' '),
      REPOSITORY: repository,
      ETCD_PROGRAMS: installed.etcdPrograms,
      ETCD: etcd,
      PACKAGES: installed.packages,
      npm_config_cache: npmCache,
      NODE_COMPILE_CACHE: process.env.NODE_COMPILE_CACHE,
      NODE_EXTRA_CA_CERTS: process.env.NODE_EXTRA_CA_CERTS,
    },
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  let output = '';
  for (const stream of [child.stdout, child.stderr]) {
    stream.setEncoding('utf8').on('data', (text: string) => {
      output += text;
    });
  }
  await once(child, 'close');
  return child.exitCode === 0 ? '' : output || `ended with ${child.signalCode ?? child.exitCode}`;
}
