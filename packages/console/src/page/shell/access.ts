const { access, servedBy: server } = document.documentElement.dataset;

/**
 * Whether this page offers changes, as set by the server. The cluster's users and roles decide who may actually make
 * them.
 */
export const mayEdit = access === 'read-write';

/** Whether a member serves this page, or `quoratectl console` in front of a cluster. */
export const servedBy = server === 'command' ? 'command' : 'member';
