interface ExpectedFailure {
  readonly names: RegExp;
  /** Why no program is broken by it, in the words of a changelog or a waiting changeset. */
  readonly change: string;
  /** The name of a test that is not run, because its failure makes the rest of its file fail. */
  readonly skips?: string;
}

/**
 * What fails among the tests and documents of earlier releases. A test is named `FILE: TEST`, and a command of a
 * document `FILE: line N`.
 */
export const expectedFailures: readonly ExpectedFailure[] = [
  // Wrong results that were corrected.
  {
    names: /: as etcdctl, with wrong arguments and with no server |\/compare-.* --prefix get from$/,
    change: 'The usage has the format of etcd 3.7',
  },
  {
    names: /: as etcdutl (completion bash --nope|foo|defrag|defrag --nope|snapshot restore .* --bump-revision x)$/,
    change: '`etcdutl` prints an error once',
  },
  { names: /: a flag that cannot be parsed .*--nonsense/, change: 'an unknown flag points to `--help`' },
  { names: /: as etcdutl snapshot restore( \$FILE)?$/, change: '`etcdutl snapshot restore` needs no `--data-dir`' },
  { names: /: as etcdutl completion$/, change: 'so do `backup`, `cluster` and `completion` without one' },
  { names: /\/compare-tls.* -w fields get foo --hex$/, change: '`--hex` applies to ids in `-w fields`' },
  {
    names: /\/compare-.* (-w json watch x --rev 1$|with no server --endpoints http:\/\/127\.0\.0\.1:9 )/,
    change: '`-w json` prints `null` for an empty list',
  },
  { names: /\/compare-.*\bwatch .*--rev 2/, change: 'An interrupted `watch` ends by the signal' },
  { names: /connectTimeoutMs: two seconds unless given/, change: 'a call waits for an endpoint until it times out' },
  {
    names: /run-ctl\.test\.ts: the environment is (shown with --debug|read as files)/,
    change: '`--debug` hides passwords and tokens',
  },
  {
    names: /: drops an endpoint for another domain$/,
    change: 'A certificate for another domain is refused in the words of etcd',
  },
  { names: /: a snapshot restored by us \(/, change: 'encodes changes of membership as etcd 3.7 does' },
  {
    names: /audited-backend\.test\.ts: the audit log names the keys that a lock takes/,
    change: 'the branch of a transaction that ran',
  },
  {
    names: /: handshakes that end with the connection are reported once$/,
    change: 'The log says when a peer probably refuses our certificate',
    skips: 'handshakes that end with the connection are reported once',
  },
  {
    names: /: starts at the keys that a user may read$/,
    change: '`diff` compares only keys that the user may read on both sides',
  },
  {
    names: /: saves from a member that is up to date, and deletes nothing/,
    change: '`snapshot save` reported success at a member that was cut off',
  },
  { names: /gates\.test\.ts: a learner serves its status, snapshots/, change: 'Learners serve `MemberList`' },
  { names: /: .*with endpoints in rotation if all are healthy$/, change: 'A client stays with a member that works' },

  // A restore raises the revision.
  {
    names: /: as etcdutl snapshot restore .* (--bump-revision 5|--mark-compacted)$/,
    change: '`--bump-revision` and `--mark-compacted` no longer need each other',
  },
  {
    names: /: as etcdutl snapshot restore .* --name other$/,
    change: '`--name` without `--initial-cluster` takes the members from the snapshot',
  },
  {
    names: /: as etcdutl defragments and migrates a directory/,
    change: 'A restore moves the revision past all that the old cluster gave out',
  },

  // Complete lists that have grown.
  { names: /: completion in bash quoratectl snapshot $/, change: '`snapshot salvage` makes a snapshot' },
  { names: /: the help of a command has only the formats/, change: '`get` has `-w raw`, `-w jsonl` and `-w csv`' },
  { names: /: the last six hours are kept, as rates/, change: 'six hours of charts' },
];
