export { MemberDisk } from './member-disk.ts';
