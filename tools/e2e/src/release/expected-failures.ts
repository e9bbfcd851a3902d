interface ExpectedFailure {
  readonly names: RegExp;
  readonly reason: string;
  /** Whether it depends on the machine. */
  readonly mayPass?: true;
}

/**
 * What fails among the tests and documents of earlier releases, and why no program is broken by it. A test is named
 * `FILE: TEST`, and a command of a document `FILE: line N`.
 */
export const expectedFailures: readonly ExpectedFailure[] = [
  // Wrong results that were corrected.
  {
    names: /retired-files\.test\.ts: (a replaced file is freed in steps|a tool can wait for the last step)/,
    reason: 'a replaced file is truncated only where the system can tell that nobody is copying it',
    mayPass: true,
  },
  {
    names: /: as etcdctl, with wrong arguments and with no server |\/compare-.* --prefix get from$/,
    reason: 'the usage has the format of etcd 3.7',
  },
  {
    names: /: as etcdutl (completion bash --nope|foo|defrag|defrag --nope|snapshot restore .* --bump-revision x)$/,
    reason: 'an error is printed once',
  },
  { names: /: as etcdutl snapshot restore( \$FILE)?$/, reason: '--data-dir has a default, as in etcd 3.7' },
  { names: /: as etcdutl completion$/, reason: 'it fails without a shell, as in etcd 3.7' },
  { names: /\/compare-tls.* -w fields get foo --hex$/, reason: '--hex applies to ids, as in etcd 3.7' },
  {
    names: /\/compare-.* (-w json watch x --rev 1$|with no server --endpoints http:\/\/127\.0\.0\.1:9 )/,
    reason: 'an empty list is `null` in JSON, as in etcd 3.7',
  },
  { names: /\/compare-.*\bwatch .*--rev 2/, reason: 'an interrupt ends a watch by its signal, as with etcd' },
  { names: /connectTimeoutMs: two seconds unless given/, reason: 'a call waits for a server as long as it may take' },
  {
    names: /run-ctl\.test\.ts: the environment is (shown with --debug|read as files)/,
    reason: '--debug hides passwords',
  },
  { names: /: a custom resource is shown as YAML/, reason: 'a bare `yes` is a boolean, as it is for kubectl' },
  { names: /: drops an endpoint for another domain$/, reason: 'the error has the text of etcd' },
  { names: /soon answer a write that was lost with the leader$/, reason: 'the write is proposed again, and succeeds' },
  {
    names: /^packages\/bbolt\/src\/(copy\.test\.ts: a copy that ends early|read-error\.test\.ts: a (bucket|commit) )/,
    reason: 'a read that fails only once is repeated, and succeeds',
  },
  { names: /: a snapshot restored by us \(/, reason: 'changes of membership are encoded as by etcd 3.7' },
  {
    names: /audited-backend\.test\.ts: the audit log names the keys that a lock takes/,
    reason: 'the audit log lists only the branch of a transaction that ran',
  },

  // Complete lists that have grown.
  { names: /: completion in bash quoratectl snapshot $/, reason: 'there is also `snapshot salvage`' },
  {
    names: /^packages\/protocol\/src\/(codecs\.test\.ts$|services\.test\.ts: every rpc)/,
    reason: 'there are more messages and services',
  },
  { names: /: the last six hours are kept, as rates/, reason: 'there is one more measurement' },
  {
    names: /: the help of a command has only the formats|: a flag that cannot be parsed .*--nonsense/,
    reason: 'the help names more formats, and the error names --help',
  },
  {
    names: /: an alarm is logged once when|: a member whose folder is not the one of the leader/,
    reason: 'the log says more',
  },

  // How the work is done, which programs cannot rely on.
  { names: /: a leader's snapshot is a copy too/, reason: 'the file `recovery` has taken the place of `db.copied`' },
  {
    names: /thrifty-replication\.test\.ts: (a write takes four messages|the third member has a write|reads between)/,
    reason: 'a quiet leader sends its entries to all followers at once',
  },
  {
    names: /does not put the database ahead of a log that hangs$/,
    reason: 'a follower stops applying while its log hangs',
  },
  {
    names: /: a backup continues after another member took over$|past-moments\.test\.ts: (one restore|a reader learns)/,
    reason: 'they look for `copies/` in the target, which format 2 calls `bases/`',
  },
  { names: /: a backup has the leases of its moment$/, reason: 'its lease records are text, which no member stores' },
  {
    names: /watch-hub\.test\.ts: (large events from history|watchers of the same keys)/,
    reason: 'the events are the same, in other batches and objects',
  },
  {
    names: /database-snapshot\.test\.ts: .* is discarded if a sync during the transfer fails/,
    reason: 'syncs are more frequent, so the transfer fails before it asks for the next chunk',
  },
  {
    names: /: the status yields regularly if given a clock/,
    reason: 'it yields by the time, and the clock of this test stands still',
  },
  {
    names:
      /: the limits in the reference are those|^packages\/sharing\/src\/(budget|growing-answer)\.test\.ts: (of a large|a read waits|but not for long)/,
    reason: 'memory is divided differently',
  },

  // Tests that cannot run this way.
  {
    names: /: bugs made on purpose .*: has its place in the sources$/,
    reason: 'they read sources that are not public',
  },
  {
    names: /leased-keys\.test\.ts: an owner that cannot release a key gives up its lease/,
    reason: "its fake store fails a comparison of a missing key's lease with 0, which holds in every server",
  },
  {
    names: /^apps\/ctl\/src\/main\.test\.ts: an old Node|^packages\/wal\/src\/kill\.test\.ts: /,
    reason: 'they start a source file that is not public',
  },
  { names: /: .* a watch that fails without an error listener /, reason: 'its program asks for the sources' },
  {
    names: /member\.test\.ts: three members (grow by a member with an empty disk|add neither a voter nor a learner)/,
    reason: 'they add a member without waiting for the `publish` of the first three, which now takes longer',
  },
  {
    names: /: a lone member, which keeps no old log entries, takes in a second one/,
    reason: "in the test's network, the late stop of a crashed member disconnects its successor",
  },
];

/** Tests that are not run, because their failure makes the rest of their file fail. */
export const skippedTests: readonly { readonly name: string; readonly reason: string }[] = [
  { name: 'handshakes that end with the connection are reported once', reason: 'the log says more; it keeps its port' },
];
