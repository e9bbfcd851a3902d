import { expect, it } from 'vitest';
import type { ClusterSource } from './cluster-source.ts';
import { findingsOf } from './findings.ts';
import { readCluster } from './read-cluster.ts';
import { stopAnswersOf } from './stop-answers.ts';

interface Trouble {
  readonly isDown?: boolean;
  /** Whether it runs, although our connections are refused. */
  readonly isWalled?: boolean;
  /** Whether we ask on its machine. */
  readonly isHere?: boolean;
  /** Whether it advertises a loopback address of another machine. */
  readonly isTunnelled?: boolean;
  readonly isLeaderless?: boolean;
  readonly isLearner?: boolean;
  /** How many readings of its metrics lack the entry that the check commits. */
  readonly lateFor?: number;
  /** Of the leader: whether entry 10, which all have stored, is committed only after the check has begun. */
  readonly isLoaded?: boolean;
  readonly unreached?: readonly number[];
  /** Lines of its metrics, or why they cannot be read. */
  readonly metrics?: string | Error | ((readings: number) => string);
  readonly build?: 'etcd';
  /** Its responses to the question whether it could start again, by their number. */
  readonly start?: (count: number) => object;
}

/** Checks members 1, 2 and so on, of which the first leads. */
async function check(...troubles: Trouble[]) {
  const members = troubles.map(({ isLearner }, at) => ({
    ID: `${at + 1}`,
    name: `m${at + 1}`,
    peerURLs: [`${at}`],
    isLearner,
  }));
  const readings: string[] = [];
  let questions = 0;
  const commits = troubles.filter(({ lateFor, isDown }) => !lateFor && !isDown).length > troubles.length / 2;
  let raftIndex = troubles[0]?.isLoaded ? '9' : '10';
  const source: ClusterSource = {
    async call<Answer>(path: string, _request: object, id = '1') {
      const { isDown, isWalled, isLeaderless } = troubles[Number(id) - 1] ?? {};
      const isListing = path.endsWith('member/list') && troubles[Number(id) - 1]?.isTunnelled && id === '1';
      if ((isDown || isWalled) && !isListing) throw new Error('connection refused');
      if (path === 'maintenance/alarm' && !commits) throw new Error('timed out');
      if (path === 'maintenance/alarm') raftIndex = '11';
      const build = troubles[Number(id) - 1]?.build;
      if (path === 'build/status') return { version: '0.4.0' } as Answer;
      if (path === 'support/checkstart' && build) throw new Error('Unimplemented');
      if (path === 'support/checkstart') return (troubles[Number(id) - 1]?.start?.(++questions) ?? {}) as Answer;
      const status = {
        version: build === 'etcd' ? '3.5.36' : '3.7.1',
        leader: isLeaderless ? '0' : '1',
        raftIndex,
        raftAppliedIndex: '10',
      };
      return { header: { member_id: id }, members, ...status } as Answer;
    },
    async fetchText(_path, id) {
      const at = Number(id) - 1;
      const { lateFor = 0, unreached = [], metrics = '', build } = troubles[at] ?? {};
      if (metrics instanceof Error) throw metrics;
      const links = troubles.map(({ isDown }, other) => {
        return `etcd_network_active_peers{Remote="${other + 1}"} ${Number(!isDown && !unreached.includes(other + 1))}`;
      });
      readings.push(id);
      const count = readings.filter((each) => each === id).length;
      const applied = commits && count > lateFor ? 11 : 10;
      const more = typeof metrics === 'string' ? metrics : metrics(count);
      const synced = build ? '' : `quorate_log_synced_index ${applied}`;
      return ['etcd_server_id 1', `etcd_server_proposals_applied_total ${applied}`, ...links, more, synced].join('\n');
    },
    isVacant: async (url) => {
      const { isHere, isDown, isTunnelled } = troubles[Number(url)] ?? {};
      return Boolean(isTunnelled || (isHere && isDown));
    },
    keyText: String,
    pause: async () => {},
  };
  const view = await readCluster(source);
  const { answers, text } = stopAnswersOf(view);
  const problems = findingsOf(view, () => 1).filter(({ level }) => level !== 'note');
  return {
    answers: answers
      .map(({ canStop, canReturn = true }) => (canStop === undefined ? '?' : canStop ? 'y' : canReturn ? 'n' : 'r'))
      .join(''),
    texts: answers.map(({ text }) => text),
    conditions: problems.map(({ condition = 'unchecked' }) => condition),
    text,
  };
}

const never = { lateFor: Number.POSITIVE_INFINITY };
const third = (metrics: Trouble['metrics'] = '') => [{}, {}, { metrics }];
const problem = (check: string, peer_id?: string) => ({
  start: () => ({ problems: [{ check, text: 'broken', peer_id }] }),
});
const walled = { isWalled: true };
const tunnelled = { isWalled: true, isTunnelled: true };
const down = { isDown: true };
const downHere = { isDown: true, isHere: true };
const alone = { isLeaderless: true, unreached: [2, 3] };
const mute = { metrics: new Error('404') };
const etcd = { build: 'etcd' } as const;
const short = { metrics: 'quorate_memory_is_short 1' };
const stalled = (seconds: number) => `quorate_disk_stalled_seconds{file="database"} ${seconds}`;
const probed = (seconds: number) => `quorate_peer_probe_seconds{Remote="2"} ${seconds}`;

it.each<[string, Trouble[], string, string[]]>([
  ['all is well', [{}, {}, {}], 'yyy', []],
  ['a member is late for a moment', [{}, {}, { lateFor: 3 }], 'yyy', []],
  ['there is one member', [{}], 'n', []],
  ['the third is a learner', [{}, {}, { isLearner: true }], 'nny', []],
  ['one is down', [{}, {}, { isDown: true }], 'nny', ['member-down']],
  ['one of five is down', [{}, {}, {}, {}, { isDown: true }], 'yyyyy', ['member-down']],
  ['one stores nothing', [{}, {}, never], 'nny', ['member-behind']],
  ['two store nothing', [{}, never, never], 'nnn', ['writes-fail']],
  ['one has just stopped storing, under load', [{ isLoaded: true }, {}, never], 'nny', ['member-behind']],
  ['two have just stopped storing, under load', [{ isLoaded: true }, never, never], '???', ['unchecked']],
  ['one has applied the entry, and not synced it', third('quorate_log_synced_index 10'), 'nny', ['member-behind']],
  ['a database hangs', third(stalled(9)), 'nny', ['disk-hangs']],
  ['a database has just begun to hang', third((count) => stalled(count / 4)), 'nny', ['disk-hangs']],
  ['a commit takes a second', third((count) => stalled(count < 5 ? count / 4 : 0)), 'yyy', []],
  ['two are down, which looks like a firewall', [alone, down, down], 'n??', ['member-down']],
  ['only the list of members comes through a tunnel', [tunnelled, tunnelled, tunnelled], '???', ['member-down']],
  ['two are down, and we ask on the machine of one', [alone, downHere, down], 'nyy', ['member-down']],
  [
    'three of five are down, and we ask on the machine of one',
    [alone, alone, downHere, down, down],
    'nnyyy',
    ['member-down'],
  ],
  ['one is down, and the others have no leader', [alone, alone, down], 'nny', ['no-leader', 'member-down']],
  ['a firewall cuts off the first and us', [alone, walled, walled], 'n??', ['member-down']],
  [
    'it has just done so, and the first still leads',
    [{ ...never, unreached: [2, 3] }, { ...walled, ...never }, walled],
    'n??',
    ['member-down'],
  ],
  ['one is down, and a firewall rejects us at another', [{}, walled, down], 'nny', ['member-down']],
  ['a firewall rejects us at two', [{}, walled, walled], '???', ['member-down']],
  ['it does, and the first shows no links', [mute, walled, walled], 'n??', ['member-down', 'unchecked']],
  ['it does, and the first commits without links', [{ unreached: [2, 3] }, walled, walled], 'n??', ['member-down']],
  [
    'it does, and only the start check shows the old connections',
    [{ ...mute, ...problem('peers', '3') }, mute, walled],
    '???',
    ['member-down', 'cannot-restart', 'unchecked'],
  ],
  [
    'one is down, and the database of another hangs',
    [{}, { metrics: stalled(9) }, { isDown: true }],
    'nny',
    ['disk-hangs', 'member-down'],
  ],
  [
    'one is down, and another has a full disk',
    [{}, { metrics: 'quorate_disk_free_bytes{file="log"} 500000' }, { isDown: true }],
    'nny',
    ['disk-full', 'member-down'],
  ],
  ['one has lost its key', [{}, {}, problem('certificates')], 'yyr', ['cannot-restart']],
  ['one has a problem that only a later release knows', [{}, {}, problem('other')], 'yyr', ['cannot-restart']],
  [
    'one has lost its key, and stores nothing',
    [{}, {}, { ...never, ...problem('keys') }],
    'nny',
    ['member-behind', 'cannot-restart'],
  ],
  [
    'one has lost its key, and another is down',
    [{}, { isDown: true }, problem('keys')],
    'nyn',
    ['member-down', 'cannot-restart'],
  ],
  ['one cannot create files', [{}, {}, problem('directories')], 'nnr', ['cannot-restart']],
  ['one of five cannot create files', [{}, {}, {}, {}, problem('directories')], 'yyyyr', ['cannot-restart']],
  ['new connections from the third to the first fail', [{}, {}, problem('peers', '1')], 'ryr', ['cannot-restart']],
  ['a problem is gone before it is confirmed', [{}, {}, { start: (count) => ({ is_pending: count < 4 }) }], 'yyy', []],
  ['one has only an old result', [{}, {}, { start: () => ({ is_pending: true }) }], '???', ['unchecked']],
  ['all run etcd', [etcd, etcd, etcd], '?yy', []],
  ['five run etcd', [etcd, etcd, etcd, etcd, etcd], '?yyyy', []],
  ['one runs etcd, and stores nothing', [{}, {}, { ...etcd, ...never }], 'nny', ['member-behind']],
  ['one is short of memory', [{}, {}, short], 'yyy', ['memory-short']],
  ['all but one are short of memory', [{}, short, short], 'nyy', ['memory-short']],
  ['a link is probed soon', third((count) => probed(count < 9 ? Number.NaN : 0.001)), 'yyy', []],
  ['a link is not probed yet', third(probed(Number.NaN)), '?yy', []],
  ['a disk is full', third('quorate_disk_free_bytes{file="log"} 500000'), 'nnr', ['disk-full']],
  ['a disk will be full', third('quorate_disk_free_bytes{file="log"} 200000000'), 'yyy', ['disk-full']],
  ['one is in doubt', third('quorate_log_in_doubt 1'), 'nny', []],
  ['one cannot be checked', third(new Error('404')), '??y', ['unchecked']],
  ['a follower does not reach the other', [{}, { unreached: [3] }, {}], 'nyy', ['link-broken']],
  ['probes between the followers fail', third('quorate_peer_probe_seconds{Remote="2"} +Inf'), 'nyy', ['link-broken']],
  [
    'the followers reach each other only in pairs',
    [{}, { unreached: [4, 5] }, { unreached: [4, 5] }, {}, {}],
    'nyyyy',
    Array(4).fill('link-broken'),
  ],
])('if %s', async (_, troubles, answers, conditions) => {
  expect(await check(...troubles)).toMatchObject({ answers, conditions });
});

it('a yes says what could not be checked', async () => {
  expect((await check({}, etcd, {})).texts).toEqual([
    'm1 can be stopped now. New connections to it from m2 could not be checked.',
    expect.stringMatching(/^m2 can be stopped now\. It runs etcd, so .* could not be checked\.$/),
    'm3 can be stopped now. New connections to it from m2 could not be checked.',
  ]);
});

it('a yes for a member without metrics says that its disk could be full', async () => {
  const { texts } = await check({}, {}, { metrics: new Error('404') });
  expect(texts[2]).toBe('m3 can be stopped now. Its free disk space could not be checked.');
});

it('the answer for all members names the reasons', async () => {
  const textFor = async (...troubles: Trouble[]) => (await check(...troubles)).text;
  expect(await textFor({}, {}, {})).toBe('Any one member can be stopped now.');
  expect(await textFor({}, { unreached: [3] }, {})).toBe(
    'Only m2 or m3 can be stopped now: m2 and m3 cannot reach each other.',
  );
  expect(await textFor({}, {}, problem('keys'))).toBe(
    'Only m1 or m2 can be stopped now: m3 might not return after a restart.',
  );
  expect(await textFor({}, {}, etcd)).toMatch(
    /^Any one member .* Whether m3 would start again could be checked only from outside/,
  );
  expect(await textFor({}, {}, down, {}, down)).toBe(
    'No running member can be stopped without an outage: m3 is not responding; m5 is not responding.',
  );
  expect(await textFor({}, {}, down, { isLearner: true })).toBe('Only m4 can be stopped now: m3 is not responding.');
  expect(await textFor({})).toBe('No member can be stopped without an outage: writes need the only voter.');
});
