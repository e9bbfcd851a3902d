import { expect, it } from 'vitest';
import { noResponseFrom } from './connection-reasons.ts';

const none = 'No connection established. Last error: ';
const end = ' (2026-11-25T14:06:06.135Z). Resolution note: ';

it.each([
  [
    '',
    'No response from a:1, b:1 in time. If a member is running there, the request may need longer (see --command-timeout), or the cluster has no leader (see `endpoint status`).',
  ],
  [
    `http://a:9: ${none}Error: connect ECONNREFUSED 127.0.0.1:9. Resolution note: \nhttp://b:8: ${none}connect EHOSTUNREACH${end}`,
    'No response from http://a:9: connection refused. Is a member running there? See --endpoints.\nNo response from http://b:8: connect EHOSTUNREACH.',
  ],
  [
    `https://a:1: ${none}4003F5CED47F0000:error:0A00045C:SSL routines:ssl3_read_bytes:tlsv13 alert certificate required:../deps/openssl/openssl/ssl/record/rec_layer_s3.c:918:SSL alert number 116\n (2026-11-25T14:06:02.739Z). Resolution note: `,
    'No response from https://a:1: the server asks for a client certificate; see --cert and --key.',
  ],
  [
    `https://a:1: ${none}x509: certificate signed by unknown authority${end}`,
    "No response from https://a:1: the server's certificate is signed by an authority that this machine does not trust; see --cacert.",
  ],
  [
    `http://a:1: ${none}Failed to connect${end}`,
    'No response from http://a:1: the server closed the connection. It probably speaks TLS; use https:// instead.',
  ],
  [
    'https://a:1: the server closed the connection after the TLS handshake; it may not accept the client certificate',
    "No response from https://a:1: the server closed the connection after the TLS handshake. It may not accept the client's certificate: see --cert and --key, and the server's log.",
  ],
  [
    `https://a:1: ${none}Client network socket disconnected before secure TLS connection was established${end}`,
    'No response from https://a:1: the server probably does not speak TLS; use http:// instead.',
  ],
  [
    'a:2380: Protocol error',
    'No response from a:2380: the server does not speak gRPC. Is this a port for clients? Members use 2379 for clients and 2380 among themselves.',
  ],
  [
    'a:1: Deadline exceeded after 0.100s,Waiting for LB pick',
    'No response from a:1: no response in time. Is a member running there, with most of its cluster? See --endpoints, --command-timeout.',
  ],
])('%s', (reasons, hint) => {
  expect(noResponseFrom(['a:1', 'b:1'], reasons)).toBe(hint);
});
