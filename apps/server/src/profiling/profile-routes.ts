import { type HttpHandler, type HttpRequest, type HttpResponse, HttpRouter, plainText } from '@quorate/grpc-server';
import type { Logger } from '@quorate/ports';
import { visibleArguments } from '../config/visible-arguments.ts';
import { encodeProfile } from './encode-profile.ts';
import { ProcessProfiler, ProfilerBusyError } from './process-profiler.ts';

/** The path at which Go programs serve their profiles. */
const profilesPath = '/debug/pprof';

/** Default and maximum duration of a profile, in seconds. */
const secondsDefault = 30;
const secondsMax = 300;

/** Other profiles of Go programs, and why this server does not have them. */
const refused: Readonly<Record<string, string>> = {
  trace:
    "there is no Go runtime to trace; take a CPU profile from 'profile', or send traces with --enable-distributed-tracing",
  block: 'JavaScript runs on one thread, which never waits for a lock',
  mutex: 'JavaScript runs on one thread, which never waits for a lock',
  threadcreate: "threads belong to Node.js, which does not record who created them; see 'Threads' in /proc/PID/status",
};

const served: Readonly<Record<string, string>> = {
  profile: 'CPU profile; seconds=N (at most 300) sets its duration',
  heap: 'memory in use, by the code that allocated it',
  goroutine: 'what keeps the process alive: connections, timers, files; debug=1 for text',
  cmdline: 'the command line',
  symbol: 'nothing: profiles already contain function names',
};

/** Shared by all members in a process. */
let profiler: Promise<ProcessProfiler> | undefined;

/** Starts to sample allocations, and adds routes for profiles in pprof's format. */
export async function routeProfiles(router: HttpRouter, logger: Logger): Promise<void> {
  const profiles = await profileRoutes();
  router.route(profilesPath, profiles).route(`${profilesPath}/`, profiles);
  logger.info('pprof is enabled', { path: profilesPath });
}

async function profileRoutes(): Promise<HttpHandler> {
  profiler ??= ProcessProfiler.start();
  const process = await profiler;
  const router = new HttpRouter()
    .route(profilesPath, () => ({ status: 301, headers: { location: `${profilesPath}/` } }))
    .route(`${profilesPath}/`, ({ path }) => (path === `${profilesPath}/` ? index() : failed(404, 'Unknown profile')))
    .route(`${profilesPath}/profile`, (request) => cpuProfile(process, request))
    .route(`${profilesPath}/heap`, async () => attachment('heap', await process.heap()))
    .route(`${profilesPath}/goroutine`, activeResources)
    .route(`${profilesPath}/cmdline`, () => plainText(200, visibleArguments().join('\0')))
    .route(`${profilesPath}/symbol`, () => plainText(200, 'num_symbols: 1\n'));
  for (const [name, reason] of Object.entries(refused)) {
    router.route(`${profilesPath}/${name}`, () => failed(501, reason));
  }
  return router.handle;
}

async function cpuProfile(profiler: ProcessProfiler, { query, signal }: HttpRequest): Promise<HttpResponse> {
  const asked = Number(query.get('seconds') ?? secondsDefault);
  const seconds = asked > 0 ? asked : secondsDefault;
  if (seconds > secondsMax) return failed(400, `a profile may take ${secondsMax} seconds at most, not ${seconds}`);
  try {
    return attachment('profile', await profiler.cpu(seconds * 1000, signal));
  } catch (error) {
    if (error instanceof ProfilerBusyError) return failed(500, `Could not enable CPU profiling: ${error.message}`);
    throw error;
  }
}

async function activeResources({ query }: HttpRequest): Promise<HttpResponse> {
  const kinds = Map.groupBy(process.getActiveResourcesInfo(), (kind) => kind);
  const counts = [...kinds].map(([kind, all]) => ({ kind, count: all.length })).sort((a, b) => b.count - a.count);
  if (Number(query.get('debug')) > 0) {
    return plainText(200, counts.map(({ kind, count }) => `${count} ${kind}\n`).join(''));
  }
  const samples = counts.map(({ kind, count }) => ({
    stack: [{ functionName: kind, url: '', lineNumber: 0, columnNumber: 0 }],
    values: [count],
  }));
  const quantities = [['goroutine', 'count']] as const;
  return attachment(
    'goroutine',
    await encodeProfile({ quantities, samples, period: 1, endedAt: new Date(), durationMs: 0 }),
  );
}

function attachment(name: string, body: Uint8Array): HttpResponse {
  const headers = {
    'content-type': 'application/octet-stream',
    'content-disposition': `attachment; filename="${name}"`,
    'x-content-type-options': 'nosniff',
  };
  return { status: 200, headers, body };
}

/** `go tool pprof` prints the text of responses that have this header. */
function failed(status: number, reason: string): HttpResponse {
  return plainText(status, `${reason}\n`, { 'x-go-pprof': '1' });
}

function index(): HttpResponse {
  const link = ([name, about]: [string, string]) => `<li><a href="${name}">${name}</a>: ${about}</li>`;
  const reason = ([name, why]: [string, string]) => `<li>${name}: ${why}</li>`;
  const body = `<!doctype html><html lang="en"><title>${profilesPath}/</title><h1>Profiles</h1><ul>${Object.entries(
    served,
  )
    .map(link)
    .join('')}</ul><h2>Not served</h2><ul>${Object.entries(refused).map(reason).join('')}</ul></html>\n`;
  return { status: 200, headers: { 'content-type': 'text/html; charset=utf-8' }, body };
}
