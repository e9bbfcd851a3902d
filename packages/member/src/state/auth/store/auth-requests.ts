import type {
  AuthDisableRequest,
  AuthDisableResponse,
  AuthEnableRequest,
  AuthEnableResponse,
  AuthRoleAddRequest,
  AuthRoleAddResponse,
  AuthRoleDeleteRequest,
  AuthRoleDeleteResponse,
  AuthRoleGetRequest,
  AuthRoleGetResponse,
  AuthRoleGrantPermissionRequest,
  AuthRoleGrantPermissionResponse,
  AuthRoleListRequest,
  AuthRoleListResponse,
  AuthRoleRevokePermissionRequest,
  AuthRoleRevokePermissionResponse,
  AuthStatusRequest,
  AuthStatusResponse,
  AuthUserAddRequest,
  AuthUserAddResponse,
  AuthUserChangePasswordRequest,
  AuthUserChangePasswordResponse,
  AuthUserDeleteRequest,
  AuthUserDeleteResponse,
  AuthUserGetRequest,
  AuthUserGetResponse,
  AuthUserGrantRoleRequest,
  AuthUserGrantRoleResponse,
  AuthUserListRequest,
  AuthUserListResponse,
  AuthUserRevokeRoleRequest,
  AuthUserRevokeRoleResponse,
  InternalAuthenticateRequest,
} from '@quorate/protocol';

/** Requests in the log for logins and for managing users and roles, by their field name in InternalRaftRequest. */
export interface AuthRequests {
  authEnable: AuthEnableRequest;
  authDisable: AuthDisableRequest;
  authenticate: InternalAuthenticateRequest;
  authStatus: AuthStatusRequest;
  authUserAdd: AuthUserAddRequest;
  authUserDelete: AuthUserDeleteRequest;
  authUserGet: AuthUserGetRequest;
  authUserChangePassword: AuthUserChangePasswordRequest;
  authUserGrantRole: AuthUserGrantRoleRequest;
  authUserRevokeRole: AuthUserRevokeRoleRequest;
  authUserList: AuthUserListRequest;
  authRoleList: AuthRoleListRequest;
  authRoleAdd: AuthRoleAddRequest;
  authRoleDelete: AuthRoleDeleteRequest;
  authRoleGet: AuthRoleGetRequest;
  authRoleGrantPermission: AuthRoleGrantPermissionRequest;
  authRoleRevokePermission: AuthRoleRevokePermissionRequest;
}

/** The responses, without their header. */
export interface AuthResults {
  authEnable: AuthEnableResponse;
  authDisable: AuthDisableResponse;
  /** `token` is empty if the member that responds signs tokens itself. */
  authenticate: { readonly token: string; readonly authRevision: number };
  authStatus: AuthStatusResponse;
  authUserAdd: AuthUserAddResponse;
  authUserDelete: AuthUserDeleteResponse;
  authUserGet: AuthUserGetResponse;
  authUserChangePassword: AuthUserChangePasswordResponse;
  authUserGrantRole: AuthUserGrantRoleResponse;
  authUserRevokeRole: AuthUserRevokeRoleResponse;
  authUserList: AuthUserListResponse;
  authRoleList: AuthRoleListResponse;
  authRoleAdd: AuthRoleAddResponse;
  authRoleDelete: AuthRoleDeleteResponse;
  authRoleGet: AuthRoleGetResponse;
  authRoleGrantPermission: AuthRoleGrantPermissionResponse;
  authRoleRevokePermission: AuthRoleRevokePermissionResponse;
}

export type AuthRequestKind = keyof AuthRequests;

/** One of these requests with its kind. */
export type AuthRequest = {
  [K in AuthRequestKind]: { readonly kind: K; readonly request: AuthRequests[K] };
}[AuthRequestKind];
