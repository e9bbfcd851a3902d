/** Begins the entry of `StatusResponse.errors` by which a member says that its database is damaged. Not in etcd. */
export const databaseDamagedPrefix = 'database damaged: ';
