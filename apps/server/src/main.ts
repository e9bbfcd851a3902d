#!/usr/bin/env node

import type { StartServer } from './process/run-program.ts';

// See process/exit-despite-hung-files.ts.
if (process.env.QUORATE_EXIT_STATUS) process.exit(Number(process.env.QUORATE_EXIT_STATUS));

// See `engines` in package.json.
if (Number.parseInt(process.versions.node, 10) < 26) {
  const refusal = `quorate needs Node 26 or newer; this is Node ${process.versions.node}\n`;
  await new Promise((resolve) => process.stderr.write(refusal, resolve));
  process.exit(1);
}

// Passwords are checked in Node's thread pool, which starts at its first use.
const threads = process.getBuiltinModule('node:os').availableParallelism() + 1;
process.env.UV_THREADPOOL_SIZE ??= String(Math.min(64, Math.max(4, threads)));

// V8 has read this flag from the launcher by now. While it differs from its default, V8 rejects the precompiled code of
// Node's own modules, which costs a start a twentieth of a second.
if (process.execArgv.includes('--concurrent-marking-max-worker-num=1')) {
  (await import('node:v8')).setFlagsFromString('--concurrent-marking-max-worker-num=7');
}

// Loaded on demand, because an older Node would fail on the syntax of these files before the message above is printed.
const { ignoreSignalsLikeGo } = await import('@quorate/node-ports/process');
ignoreSignalsLikeGo();
(await import('@quorate/go-net')).replaceNodeLookups();
(await import('./process/return-memory.ts')).limitArenas();
const { tuneCollector } = await import('./process/tune-collector.ts');
const [subCommand, ...words] = process.argv.slice(2);
if (subCommand === 'gateway') {
  const { runSubCommand } = await import('./sub-command/run-sub-command.ts');
  const { gatewayCommand } = await import('./tcp-gateway/gateway-command.ts');
  await runSubCommand(gatewayCommand, words);
  tuneCollector();
} else if (subCommand === 'grpc-proxy') {
  const { runSubCommand } = await import('./sub-command/run-sub-command.ts');
  const { grpcProxyCommand } = await import('./grpc-proxy/grpc-proxy-command.ts');
  await runSubCommand(grpcProxyCommand, words);
  tuneCollector();
} else if (subCommand === 'dev') {
  const { runDevCommand } = await import('./local-cluster/dev-command.ts');
  await runDevCommand(words);
} else {
  const { runProgram } = await import('./process/run-program.ts');
  (await import('./process/exit-despite-hung-files.ts')).exitDespiteHungFiles();
  const start: StartServer = async (config, log, configFile) => {
    const { requireRoomToRun } = await import('./process/process-memory.ts');
    await requireRoomToRun();
    const { serveMember } = await import('./compose/start-member.ts');
    const { endProcess } = await import('./process/end-process.ts');
    const { openFailpoints } = await import('./process/open-failpoints.ts');
    const failpoints = await openFailpoints(process.env, log);
    const server = await serveMember(config, log, {
      failpoints,
      configFile,
      onEnd: (end) => endProcess(end, log),
    });
    tuneCollector();
    return server;
  };
  await runProgram(start, async (plan) => (await import('./start-check/check-config.ts')).checkConfig(plan));
}
