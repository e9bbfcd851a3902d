// What a program needs of its process: signals, output, threads, and the reports of stalls.

export { endBySignal } from './end-by-signal.ts';
export { endProgram } from './end-program.ts';
export { FileThread } from './file-thread.ts';
export { freeBytesIn, freeBytesNowIn } from './free-bytes.ts';
export { endsWithTerminal, ignoreSignalsLikeGo } from './ignore-signals-like-go.ts';
export { loadFfi } from './load-ffi.ts';
export { MemberDisk } from './member-disk.ts';
export { noteBlocked, noteWork, type Stall, watchStalls } from './stall-watch.ts';
