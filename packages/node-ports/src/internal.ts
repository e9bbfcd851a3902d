export { FileThread } from './file-thread.ts';
export { MemberDisk } from './member-disk.ts';
export { noteBlocked, noteWork, type Stall, watchStalls } from './stall-watch.ts';
