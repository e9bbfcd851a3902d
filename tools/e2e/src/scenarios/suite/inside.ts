// The first process in a scenario's namespaces. Prints the outcome as JSON.
import assert from 'node:assert/strict';
import { scenarios } from '../scenarios.ts';
import type { Outcome } from './scenario.ts';
import { World } from './world.ts';

assert.equal(process.pid, 1, 'a scenario changes mounts and addresses, so only runScenario may start it');
const [kind, name] = process.argv.slice(2);
const scenario = scenarios.find((each) => each.name === name);
assert.ok(scenario && (kind === 'quorate' || kind === 'etcd'));

const world = new World(kind, scenario.setup);
const failed = await scenario
  .run(world)
  .then(() => world.requireHeld())
  .then(() => world.verifyStops())
  .then(
    () => ({}),
    (error: unknown) => ({ failure: error instanceof Error ? error.message : String(error), logs: world.logs() }),
  );
const outcome: Outcome = { ...failed, timesMs: world.timesMs };
process.stdout.write(JSON.stringify(outcome), () => process.exit(0));
