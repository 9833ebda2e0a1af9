//! The facts of security.

macro_rules! security { ([$next:ident $($later:ident)*] $($before:tt)*) => { $next! { [$($later)*] $($before)*
    /// Broker: a client failed to authenticate. `why` is the message in the broker's log.
    130 ClientRefused { client: NodeId, why: &'static str } =>
        trace "refuses {client}: {why}",
        page "refused {client}: {why}",
        settings &["credentials", "security.protocol"],
        event "client refused" "a broker refuses a client's certificate or password",
    /// Broker: the user of a client lacks a permission for its request.
    249 Denied { client: NodeId, permission: Permission } =>
        trace "denies {client}: {user} has no {operation} on {resource_type} {resource}",
        page "refused {client}: the user {user} is not authorized to {operation} the {resource_type} {resource}",
        event "denied" "a broker refuses a request, because no ACL authorizes its user",
    /// Client: its application gets an exception, because no ACL authorizes its user. `permission` is the missing
    /// permission. If `fails_send`, `send()` rejected the record. A failed batch also causes a `RecordsFailed`.
    251 NotAuthorized { error: ErrorCode, permission: Permission, fails_send: bool } =>
        trace "throws {error}: {user} has no {operation} on {resource_type} {resource}",
        page "got the error {error}: the user {user} is not authorized to {operation} the {resource_type} {resource}",
        event "not authorized" "an application gets an exception, because no ACL authorizes its user",
    /// Controller: an ACL is added or removed.
    250 AclChanged { permission: Permission, is_deny: bool, is_added: bool } is MILESTONE =>
        trace match (is_added, is_deny) {
            (true, false) => "adds ACL: {user} may {operation} {resource_type} {resource}",
            (true, true) => "adds ACL: {user} must not {operation} {resource_type} {resource}",
            (false, false) => "removes ACL: {user} may {operation} {resource_type} {resource}",
            (false, true) => "removes ACL: {user} must not {operation} {resource_type} {resource}",
        },
        page match (is_added, is_deny) {
            (true, false) => "authorized {user} to {operation} the {resource_type} {resource}",
            (true, true) => "forbade {user} to {operation} the {resource_type} {resource}",
            (false, false) => "took from {user} the ACL to {operation} the {resource_type} {resource}",
            (false, true) => "no longer forbids {user} to {operation} the {resource_type} {resource}",
        },
        event "acl added" "the controller adds an ACL" if is_added,
        event "acl removed" "the controller removes an ACL" if !is_added,
    /// Producer: `send()` has failed, because a broker has refused its credentials.
    131 AuthenticationFailed { exception: &'static str } =>
        trace "send() fails: {exception}",
        page "could not send a record: {exception}",
        settings &["credentials"],
        event "authentication failed" "send() fails, because a broker has refused the credentials",
}}}
