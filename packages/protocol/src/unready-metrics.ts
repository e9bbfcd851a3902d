/** The one request that a client port answers before its member is ready. To etcd it is the same as `/metrics`. */
export const metricsOfUnreadyMember = '/metrics?unready';
