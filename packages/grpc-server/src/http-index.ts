// The JSON gateway, WebSockets, and the forwarding of HTTP requests.

export { gatewayHandler } from './gateway/gateway-handler.ts';
export { fromJson } from './gateway/json-reader.ts';
export { toJson } from './gateway/json-writer.ts';
export { gatewayMethod } from './gateway/routes.ts';
export { isKnownHost } from './http/access-control.ts';
export { cleanTarget } from './http/clean-target.ts';
export { ForwardError, forwardRequest, type HttpOrigin } from './http/forward-request.ts';
export { type MemberDirectory, withMemberRouting } from './http/member-routing.ts';
export { respondInOrder } from './http/respond-in-order.ts';
export { websocketUpgrade } from './websocket/websocket-upgrade.ts';
