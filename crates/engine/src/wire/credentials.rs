//! What a client shows when it connects to a secured listener.

use crate::base::named;

named! {
    /// The credentials of a client. Real ones are checked once for each connection. Here each request has them.
    #[derive(Debug, Clone, Copy, PartialEq, Eq, Hash, Default)]
    pub enum Credentials {
        /// A valid certificate and password, and ACLs for all that it does.
        #[default]
        Valid = "valid",
        /// It uses TLS, but not SASL.
        NoPassword = "no-password",
        /// Its password is wrong.
        WrongPassword = "wrong-password",
        /// Its user may read and describe, but has no ACL to write anywhere.
        ReadOnly = "read-only",
        /// Its certificate has expired.
        ExpiredCertificate = "expired-certificate",
    }
}

impl Credentials {
    /// The exception of a client whose authentication has failed, as the Java client 4.4.0 threw it.
    pub fn exception(self) -> &'static str {
        match self {
            Self::ExpiredCertificate => "SslAuthenticationException: Failed to process post-handshake messages",
            _ => "SaslAuthenticationException: Authentication failed: Invalid username or password",
        }
    }
}
