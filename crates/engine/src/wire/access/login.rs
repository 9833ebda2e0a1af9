//! What a client shows when it connects to a secured listener.

use partitura_format::table;
use std::sync::Arc;

table! {
    /// The mistake with which the producers of a topic start. It stands for their [`Login`] and their user's ACLs.
    #[derive(Hash, Default)]
    pub enum Credentials {
        /// A valid certificate and password, and ACLs for all that they do.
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

/// A client's user, and how it proves that.
#[derive(Debug, Clone, PartialEq, Eq)]
#[allow(missing_docs)]
pub struct Login {
    pub user: Arc<str>,
    pub proof: Proof,
}

/// What a client shows for its user.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Proof {
    /// A password, with SCRAM-SHA-256. The passwords of a run are made up, so nothing hides them.
    Password(Arc<str>),
    /// The client does not use SASL.
    NoPassword,
    /// TLS fails before the client comes to its password.
    ExpiredCertificate,
    /// A real client, or a tool. The gateway or the console has checked who it is.
    Checked,
}

impl Login {
    /// The user of a real client that does not authenticate.
    pub const ANONYMOUS: &str = "ANONYMOUS";
    /// The password that the users of a run have at its start.
    pub const PASSWORD: &str = "secret";
    /// The SASL mechanism of simulated clients. A user's password is its config with this name.
    pub const MECHANISM: &str = "SCRAM-SHA-256";

    /// A user with a password.
    pub fn new(user: &str, password: &str) -> Arc<Self> {
        let (user, proof) = (user.into(), Proof::Password(password.into()));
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

/// Why a client could not authenticate, as far as the broker tells it.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Hash)]
pub enum AuthenticationFailure {
    /// TLS has failed.
    Certificate,
    /// The password is wrong, or there is no such user.
    Password,
}

impl AuthenticationFailure {
    /// The line in the log of a broker.
    pub(crate) const WRONG_PASSWORD: &str = "Authentication failed: invalid credentials";

    /// The exception, as the Java client 4.4.0 threw it.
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
