const basics = ['ports', 'go-text', 'protocol', 'scheduler'];
const operator = ['kubernetes-objects', 'diagnosis', 'browsing'];
const storage = ['bbolt', 'snapshot', 'mvcc-store'];

/**
 * The layers of the house (docs/architecture.md): a package may use only what stands in its own row. The tidy test checks that
 * this table and the packages' manifests agree.
 */
export const layers = {
  ports: [],
  'go-text': [],
  protocol: [],
  crc32c: [],
  'kubernetes-objects': [],
  linearizability: [],
  scheduler: ['ports'],
  'node-ports': ['ports'],
  'go-net': ['go-text', 'node-ports'],
  diagnosis: ['go-text', 'protocol'],
  browsing: ['go-text', 'protocol', 'kubernetes-objects', 'diagnosis'],
  raft: ['ports', 'go-text', 'protocol'],
  wal: ['ports', 'protocol', 'crc32c'],
  bbolt: ['ports', 'crc32c', 'scheduler'],
  snapshot: [...basics, 'crc32c', 'wal', 'bbolt'],
  'mvcc-store': ['ports', 'protocol', 'crc32c', 'scheduler', 'bbolt'],
  backup: [...basics, 'kubernetes-objects', 'diagnosis', ...storage],
  'backup-s3': ['go-net', 'backup'],
  member: [...basics, 'diagnosis', 'raft', 'wal', ...storage, 'backup'],
  http2: ['ports'],
  'grpc-server': [...basics, 'go-net', 'http2'],
  tracing: [],
  'client-core': ['ports', 'go-text', 'protocol'],
  client: ['ports', 'go-text', 'protocol', 'go-net', 'client-core'],
  console: ['go-text', 'protocol', ...operator, 'grpc-server'],
  ctl: [
    ...[...basics, 'node-ports', 'go-net', ...operator],
    ...['wal', ...storage, 'backup', 'backup-s3', 'member'],
    ...['http2', 'grpc-server', 'client-core', 'client', 'console'],
  ],
};

/** Tests may use these besides: they stand in for the machine. */
const forTests = ['node-ports', 'ports'];

const folder = (names) => `^packages/(${names.join('|')})/`;

const layerRules = Object.entries(layers).flatMap(([name, below]) => [
  {
    name: `layer-${name}`,
    comment: `packages/${name} may only depend on: ${below.join(', ') || 'nothing in this repository'}`,
    severity: 'error',
    from: { path: `^packages/${name}/src/`, pathNot: '\\.(test|bench)\\.ts$|/testdata/|/bench/|/fuzz/|/e2e/' },
    to: {
      path: '^(packages|apps|tools)/',
      pathNot: [folder([name, ...below]), ...(name === 'client' ? ['^apps/server/src/index'] : [])],
    },
  },
  {
    name: `layer-${name}-tests`,
    comment: `tests of packages/${name} may use its own layers and the simulated and real ports`,
    severity: 'error',
    from: { path: `^packages/${name}/.*(\\.(test|bench)\\.ts$|/testdata/|/bench/|/fuzz/)` },
    to: { path: '^(packages|apps)/', pathNot: folder([name, ...below, ...forTests]) },
  },
]);

/** The layers within a package: its folders, lowest first. Each may use only those before it. */
const innerLayers = {
  'packages/member': ['state', 'boot', 'replica', 'tasks', 'assembly'],
  'packages/backup': [
    'target',
    'catalog',
    'object',
    'source',
    'format-1',
    'ancestry',
    'restore',
    'recover',
    'verify',
    'writer',
  ],
  'apps/server': [
    'peer|failpoints',
    'config',
    'logging|listening|identity|auth|tracing|upstream|activity|usage',
    'tls|audit|backup|terminal',
    'process|discovery|repair|replacement',
    'api|metrics|profiling|start-check|sub-command',
    'compose',
    'embed|grpc-proxy|tcp-gateway',
    'local-cluster',
  ],
};

const innerRules = Object.entries(innerLayers).flatMap(([name, folders]) =>
  folders.slice(0, -1).map((layer, index) => ({
    name: `${name}-layer-${layer}`,
    comment: `${name}/src/${layer} may only use the folders below it`,
    severity: 'error',
    from: { path: `^${name}/src/(${layer})/`, pathNot: '\\.test\\.ts$' },
    to: { path: `^${name}/src/(${folders.slice(index + 1).join('|')})/` },
  })),
);

export default {
  forbidden: [
    ...layerRules,
    ...innerRules,
    {
      name: 'no-circular',
      comment: 'files that import each other, even by types alone, are one file or miss a third',
      severity: 'error',
      from: {},
      to: { circular: true },
    },
    {
      name: 'apps-are-tops',
      comment: "the client's test server is the one exception: it runs the real server, if that is installed",
      severity: 'error',
      from: { path: '^packages/', pathNot: '^packages/client/src/testing/' },
      to: { path: '^apps/' },
    },
    {
      name: 'through-the-front-door',
      comment: 'another package is used through its index.ts (or a named entry), never through a file inside it',
      severity: 'error',
      from: { path: '^(packages|apps|tools)/([^/]+)/' },
      to: {
        path: '^packages/([^/]+)/src/',
        pathNot: ['^packages/$2/', '^packages/[^/]+/src/[a-z-]*index\\.ts$', '^packages/[^/]+/src/[a-z0-9-]+\\.ts$'],
      },
    },
  ],
  options: {
    doNotFollow: { path: 'node_modules' },
    exclude: { path: '(^|/)(dist|node_modules|coverage)/' },
    enhancedResolveOptions: {
      exportsFields: ['exports'],
      conditionNames: ['@quorate/source', 'import', 'node', 'default'],
      extensions: ['.ts', '.mjs', '.js'],
    },
    tsPreCompilationDeps: true,
    parser: 'acorn',
  },
};
