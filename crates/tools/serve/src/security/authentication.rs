//! The SASL exchange of one connection (`SaslServerAuthenticator`).

use super::scram::{Challenge, ClientFirst};
use super::{Scram, Users};
use kafka_protocol::messages::ApiKey;
use partitura_engine::base::{ErrorCode, Micros};
use std::sync::Arc;

const PLAIN: &str = "PLAIN";
const OTHER_USER: &str = "Authentication failed: Client requested an authorization id that is different from username";

/// The SASL authentication state of a connection.
#[derive(Default)]
pub(crate) struct Authentication {
    stage: Stage,
    user: Option<Arc<str>>,
    /// Whether SASL tokens arrive without a Kafka request header, as they do after a version 0 handshake.
    is_bare: bool,
    /// Whether an exchange has succeeded or failed, and the engine has not been told yet.
    has_unreported_result: bool,
}

#[derive(Default)]
enum Stage {
    #[default]
    Handshake,
    /// The handshake has chosen this SCRAM mechanism, or PLAIN if `None`.
    Begun(Option<Scram>),
    Challenged(Scram, Box<Challenge>),
    /// The client has authenticated. Holds the time at which the session expires, if it does (KIP-368).
    Done(Option<Micros>),
    Failed(String),
}

impl Authentication {
    /// The maximum size of a request before authentication (`sasl.server.max.receive.size`).
    const MAX_BYTES: usize = 512 << 10;

    pub(crate) fn mechanisms() -> impl Iterator<Item = &'static str> {
        [PLAIN].into_iter().chain(Scram::ALL.map(Scram::name))
    }

    /// The user, once the client has authenticated.
    pub(crate) fn user(&self) -> Option<&Arc<str>> {
        self.user.as_ref()
    }

    /// The reason why authentication failed, if it did. The connection is then closed after its last response.
    pub(crate) fn failure(&self) -> Option<&str> {
        let Stage::Failed(why) = &self.stage else { return None };
        Some(why)
    }

    /// Returns whether a SASL exchange has ended since the last call, and clears that flag.
    pub(crate) fn take_unreported_result(&mut self) -> bool {
        std::mem::take(&mut self.has_unreported_result)
    }

    pub(crate) fn awaits_message(&self) -> bool {
        matches!(self.stage, Stage::Begun(_) | Stage::Challenged(..))
    }

    pub(crate) fn awaits_bare_message(&self) -> bool {
        self.is_bare && self.awaits_message()
    }

    /// Checks that the authentication state allows a request of this API and size. The error is the reason to close the
    /// connection.
    pub(crate) fn admit(&self, key: ApiKey, bytes: usize, now: Micros) -> Result<(), String> {
        match (&self.stage, key) {
            (Stage::Done(Some(end)), _) if now >= *end && key != ApiKey::SaslHandshake => {
                Err("its session is over, and it has not authenticated again".to_owned())
            }
            (Stage::Done(_), _) => Ok(()),
            (Stage::Failed(why), _) => Err(why.clone()),
            _ if bytes > Self::MAX_BYTES => Err("it has sent a large request before it has authenticated".to_owned()),
            (Stage::Handshake, ApiKey::ApiVersions | ApiKey::SaslHandshake)
            | (Stage::Begun(_) | Stage::Challenged(..), ApiKey::SaslAuthenticate) => Ok(()),
            _ => Err(format!("it has sent {key:?} before it has authenticated with SASL")),
        }
    }

    /// Begins a SASL exchange. Fails for an unsupported mechanism, or if the client is authenticated and its session
    /// never expires.
    pub(crate) fn begin(&mut self, mechanism: &str, is_bare: bool) -> Result<(), ErrorCode> {
        if matches!(self.stage, Stage::Done(None)) {
            return Err(ErrorCode::IllegalSaslState);
        }
        let scram = Scram::ALL.into_iter().find(|scram| scram.name() == mechanism);
        if scram.is_none() && mechanism != PLAIN {
            self.fail("its SASL mechanism is not PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512");
            return Err(ErrorCode::UnsupportedSaslMechanism);
        }
        self.stage = Stage::Begun(scram);
        self.is_bare = is_bare;
        Ok(())
    }

    /// Processes a SASL message from the client, and returns the reply. If authentication completes, the session lasts
    /// until `ends_us`.
    ///
    /// # Errors
    /// Kafka's error message, which never quotes the client's input.
    pub(crate) fn step(&mut self, message: &[u8], users: &Users, ends_us: Option<Micros>) -> Result<String, String> {
        let stage = std::mem::take(&mut self.stage);
        // Invalid UTF-8 is treated as an empty message, which fails at every stage.
        let message = str::from_utf8(message).unwrap_or_default();
        let (stage, user, answer) = next(stage, message, users, ends_us)
            .and_then(|(stage, user, answer)| match (&self.user, &user) {
                (Some(old), Some(new)) if old != new => Err("Cannot change principals during re-authentication".into()),
                _ => Ok((stage, user, answer)),
            })
            .inspect_err(|why| self.fail(why))?;
        self.stage = stage;
        // There is a user only once the exchange has succeeded. The engine has yet to learn of that.
        if user.is_some() {
            self.user = user;
            self.has_unreported_result = true;
        }
        Ok(answer)
    }

    fn fail(&mut self, why: &str) {
        self.stage = Stage::Failed(why.to_owned());
        self.user = None;
        self.has_unreported_result = true;
    }
}

/// Advances the SASL state machine. Returns the next stage, the user once authenticated, and the reply to the client.
/// `ends_us` is when the session will expire, if it does.
fn next(
    stage: Stage,
    message: &str,
    users: &Users,
    ends_us: Option<Micros>,
) -> Result<(Stage, Option<Arc<str>>, String), String> {
    let invalid = |scram: Scram| {
        let name = scram.name();
        format!("Authentication failed during authentication due to invalid credentials with SASL mechanism {name}")
    };
    match stage {
        // No SCRAM mechanism was chosen, so this is PLAIN. Its message has an authorization id (`acts_as`), a user and
        // a password, separated by NUL. A user may act only as themselves.
        Stage::Begun(None) => match message.split('\0').collect::<Vec<_>>()[..] {
            [_, "", _] => Err("Authentication failed: username not specified".to_owned()),
            [_, _, ""] => Err("Authentication failed: password not specified".to_owned()),
            [acts_as, user, password] if users.has_password(user, password) => {
                if !acts_as.is_empty() && acts_as != user {
                    return Err(OTHER_USER.to_owned());
                }
                Ok((Stage::Done(ends_us), Some(user.into()), String::new()))
            }
            [_, _, _] => Err("Authentication failed: Invalid username or password".to_owned()),
            ref parts => Err(format!(
                "Invalid SASL/PLAIN response: expected 3 tokens, got {}",
                parts.len()
            )),
        },
        // SCRAM takes two round trips. The first message names the user, and is answered with a challenge.
        Stage::Begun(Some(scram)) => {
            let first = ClientFirst::read(message).ok_or_else(|| invalid(scram))?;
            let credential = users.scram.get(&first.user).and_then(|own| own.get(&scram));
            let credential = credential.ok_or_else(|| invalid(scram))?.clone();
            if !first.acts_as.is_empty() && first.acts_as != first.user {
                return Err(OTHER_USER.to_owned());
            }
            let challenge = Challenge::new(
                first,
                credential,
                &crate::random_text().map_err(|error| error.to_string())?,
            );
            let answer = challenge.message.clone();
            Ok((Stage::Challenged(scram, Box::new(challenge)), None, answer))
        }
        // The second message proves that the client knows the password.
        Stage::Challenged(scram, challenge) => {
            let answer = challenge.verify(message).ok_or_else(|| invalid(scram))?;
            Ok((Stage::Done(ends_us), Some(challenge.user.into()), answer))
        }
        _ => Err("Authentication failed: there was no handshake".to_owned()),
    }
}

impl std::fmt::Debug for Authentication {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "the authentication of {:?}", self.user)
    }
}
