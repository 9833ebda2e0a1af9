//! The credentials that a client presents to a secured listener.

use partitura_format::table;
use std::sync::Arc;

table! {
    /// The security misconfiguration, if any, with which the producers of a topic start. It determines their [`Login`]
    /// and their user's ACLs.
    #[derive(Hash, Default)]
    pub enum Credentials {
        /// The producers have a valid certificate and password, and all the ACLs that they need.
        #[default]
        Valid = "valid",
        /// The producers use TLS, but not SASL.
        NoPassword = "no-password",
        /// The producers' password is wrong.
        WrongPassword = "wrong-password",
        /// The producers' user may read the topic, but has no ACL to write.
        ReadOnly = "read-only",
        /// The producers' certificate has expired.
        ExpiredCertificate = "expired-certificate",
    }
}

/// The user that a client authenticates as, with its credential.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)]
pub struct Login {
    pub user: Arc<str>,
    pub proof: Proof,
}

/// The credential that a client presents when it authenticates.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Proof {
    /// A password, with SCRAM-SHA-256. The passwords of a run are made up, so nothing hides them.
    Password(Arc<str>),
    /// The client does not use SASL.
    NoPassword,
    /// The client's certificate has expired, so TLS fails before SASL begins.
    ExpiredCertificate,
    /// The gateway or the console has already authenticated this real client or tool.
    Checked,
}

impl Login {
    /// The user of a real client that does not authenticate.
    pub const ANONYMOUS: &str = "ANONYMOUS";
    /// The initial password of all users of a run.
    pub const PASSWORD: &str = "secret";
    /// The SASL mechanism of simulated clients. A user's password is stored as a user config with this name.
    pub const MECHANISM: &str = "SCRAM-SHA-256";

    /// Creates the login of a user with a password.
    pub fn new(user: &str, password: &str) -> Arc<Self> {
        let user = user.into();
        let proof = Proof::Password(password.into());
        Arc::new(Self { user, proof })
    }

    /// The login of a user whose clients start with these credentials.
    pub fn with(user: &str, credentials: Credentials) -> Arc<Self> {
        let proof = match credentials {
            Credentials::Valid | Credentials::ReadOnly => Proof::Password(Self::PASSWORD.into()),
            Credentials::WrongPassword => Proof::Password("wrong".into()),
            Credentials::NoPassword => Proof::NoPassword,
            Credentials::ExpiredCertificate => Proof::ExpiredCertificate,
        };
        let user = user.into();
        Arc::new(Self { user, proof })
    }
}

/// The reason for a failed authentication, as far as the broker reveals it to the client.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum AuthenticationFailure {
    /// TLS has failed.
    Certificate,
    /// The password is wrong, or there is no such user.
    Password,
}

impl AuthenticationFailure {
    /// The message that a broker logs for a wrong password.
    pub(crate) const WRONG_PASSWORD: &str = "Authentication failed: invalid credentials";

    /// Returns the exception that the Java client 4.4.0 throws for this failure.
    pub fn exception(self) -> &'static str {
        match self {
            Self::Certificate => "SslAuthenticationException: Failed to process post-handshake messages",
            Self::Password => {
                "SaslAuthenticationException: Authentication failed during authentication due to invalid credentials \
                 with SASL mechanism SCRAM-SHA-256"
            }
        }
    }
}
