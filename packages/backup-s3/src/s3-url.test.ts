import { inspect } from 'node:util';
import { openTarget } from '@quorate/backup';
import { expect, it } from 'vitest';
import { openS3Target } from './s3-target.ts';
import { parseS3Url } from './s3-url.ts';

it('a URL is a bucket and perhaps a prefix', () => {
  expect(parseS3Url('s3://backups')).toMatchObject({ bucket: 'backups', prefix: '' });
  expect(parseS3Url('s3://backups/a/b/?region=eu-west-1')).toMatchObject({ prefix: 'a/b/', region: 'eu-west-1' });
  expect(parseS3Url('s3://backups/team@site?endpoint=http://[::1]:9000&path-style=false')).toMatchObject({
    prefix: 'team@site/',
    endpoint: 'http://[::1]:9000',
    pathStyle: false,
  });
});

it.each([
  ['https://backups', 's3://bucket/prefix'],
  ['s3://b?endpont=http://store.test', 'unknown parameter "endpont"; it takes endpoint, region, path-style'],
  ['s3://b/prefix&endpoint=http://store.test', 'needs a ? before endpoint='],
  ['s3://b?region=r?endpoint=http://store.test', 'region that is not a name'],
  ['s3://b?endpoint=http://store.test?region=r', 'endpoint that is not of the form'],
  ['s3://b?endpoint=', 'endpoint that is not of the form'],
  ['s3://b?endpoint=store.test:9000', 'endpoint that is not of the form'],
  ['s3://b?region=a&region=b', 'region twice'],
  ['s3://b?path-style=off', 'path-style=true or false'],
  ['s3://store.test:9000/b', 'begins with a host and port'],
  ['s3://b/100%', 'write % as %25'],
])('%s is refused', (url, message) => {
  expect(() => parseS3Url(url)).toThrow(message);
});

it.each([
  ['s3://KEY:hush@bucket', 'must not contain credentials'],
  ['s3://hush@bucket', 'must not contain credentials'],
  ['s3://KEY:hush/hush+hush@bucket/prefix', 'must not contain credentials'],
  ['s3://KEY:123/hush?hush#hush@bucket', 'must not contain credentials'],
  ['S3:KEY:hush@bucket', 'must not contain credentials'],
  ['s3://bucket?endpoint=https://KEY:hush/hush@store.test', 'must not contain credentials'],
  ['s3://bucket?endpoint=https%3A%2F%2FKEY%3Ahush%40store.test', 'must not contain credentials'],
  ['s3://bucket?secretAccessKey=hush', 'must not contain credentials'],
  ['s3://bucket?hush', 'unknown parameter'],
  ['https://KEY:hush/hush@store.test/bucket?sig=hush', 'not to https://…@store.test/bucket?…'],
  ['KEY:hush@bucket', 'not to …@bucket'],
])('%s is refused without showing the secret', async (url, message) => {
  const openers = { disk: undefined as never, loadS3: async () => ({ openS3Target }) };
  const error = await openTarget(url, openers).catch((cause) => cause);
  expect(error).toMatchObject({ code: 'invalid-option', message: expect.stringContaining(message) });
  expect(inspect(error)).not.toContain('hush');
});
