/** Whether to repeat checks with more rounds and more releases, as `npm run search` does. */
export const hasManyCases = process.env.QUORATE_CASES === 'many';

/** The releases of etcdctl that run each story. */
export const etcdctlReleases = hasManyCases ? (['3.5', '3.4'] as const) : (['3.5'] as const);
