//! The facts of security.

macro_rules! security { ([$next:ident $($later:ident)*] $($before:tt)*) => { $next! { [$($later)*] $($before)*
    /// Broker: it has refused a client. `why` is the line in its log.
    130 ClientRefused { client: NodeId, why: &'static str } =>
        trace "refuses {client}: {why}",
        page "refused {client}: {why}",
        settings &["credentials", "security.protocol"],
        event "client refused" "a broker refuses a client's credentials, or its request",
    /// Producer: `send()` has failed, because a broker has refused its credentials.
    131 AuthenticationFailed { exception: &'static str } =>
        trace "send() fails: {exception}",
        page "could not send a record: {exception}",
        settings &["credentials"],
        event "authentication failed" "send() fails, because a broker has refused the credentials",
}}}
