/** Begins the entry of `StatusResponse.errors` by which a member says that its database is damaged. Not in etcd. */
export const databaseDamagedPrefix = 'database damaged: ';

/** How often a member repairs its database within 24 hours, unless its options say otherwise. */
export const repairsMaxDefault = 3;
