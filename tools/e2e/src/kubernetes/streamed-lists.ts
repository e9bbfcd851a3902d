import assert from 'node:assert/strict';
import { once } from 'node:events';
import type { IncomingMessage } from 'node:http';
import { get, type RequestOptions } from 'node:https';
import { text } from 'node:stream/consumers';
import { parseMetrics } from '../metrics/scrape.ts';
import type { ControlPlane } from './control-plane.ts';

/** The first release of Kubernetes 1 that lists with RangeStream by default. */
const streamingMinorMin = 37;

/**
 * Asserts that the API server lists with RangeStream if its release can, because it falls back to pages without an
 * error. Returns a line that says what the members have counted.
 */
export async function expectStreamedLists(
  plane: ControlPlane,
  endpoints: readonly string[],
  tls: RequestOptions,
): Promise<string> {
  const { gitVersion } = JSON.parse(await plane.kubectl('get', '--raw=/version'));
  const [, minor] = /^v1\.(\d+)\./.exec(gitVersion) ?? assert.fail(`${gitVersion} is no release of Kubernetes`);
  let streams = 0;
  for (const endpoint of endpoints) {
    const [response] = (await once(get(`${endpoint}/metrics`, tls), 'response')) as [IncomingMessage];
    for (const [series, count] of parseMetrics(await text(response)).get('grpc_server_handled_total')?.samples ?? []) {
      if (series.includes('grpc_code="OK"') && series.includes('grpc_method="RangeStream"')) streams += count;
    }
  }
  const line = `Kubernetes ${gitVersion} has read ${streams} lists with RangeStream`;
  assert.equal(streams > 0, Number(minor) >= streamingMinorMin, line);
  return line;
}
