// For listeners of other protocols that share the event loop with this one.

export { HandshakeFailures } from './listener/handshake-failures.ts';
export { keepAlive, type ListenAddress, listenTcp } from './listener/listen-tcp.ts';
export { PacedSocket } from './listener/paced-socket.ts';
export { sniffTls } from './listener/sniff-protocol.ts';
export { commonNameOf, verifiedCertificate } from './listener/socket-peer.ts';
export { destroyOnError, TlsEntrance } from './listener/tls-entrance.ts';
