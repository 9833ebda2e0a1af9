//! The users that can authenticate.

use super::{Credential, Scram};
use crate::ServeError;
use ring::hmac;
use std::collections::BTreeMap;

/// The SASL users and their stored credentials. If there is at least one user at startup, every client must
/// authenticate.
///
/// As in Kafka, the passwords for PLAIN are fixed, and those for SCRAM can be changed with the admin client.
#[derive(Clone, Default)]
pub struct Users {
    plain: BTreeMap<String, (hmac::Key, hmac::Tag)>,
    pub(crate) scram: BTreeMap<String, BTreeMap<Scram, Credential>>,
}

impl Users {
    /// Adds a user, with one password for PLAIN, SCRAM-SHA-256 and SCRAM-SHA-512.
    ///
    /// # Errors
    /// If the name or the password is empty, or the user already exists. The message never contains the password.
    pub fn add(&mut self, name: &str, password: &str) -> Result<(), ServeError> {
        if name.is_empty() || password.is_empty() {
            return Err(ServeError::InvalidInput(
                "a user needs a name and a password".to_owned(),
            ));
        } else if self.plain.contains_key(name) {
            return Err(ServeError::InvalidInput(format!("duplicate user {name}")));
        }
        let salt = crate::random_text()?;
        // For PLAIN, keep only an HMAC of the password, which can be verified in constant time.
        let key = hmac::Key::new(hmac::HMAC_SHA256, salt.as_bytes());
        let tag = hmac::sign(&key, password.as_bytes());
        self.plain.insert(name.to_owned(), (key, tag));
        let credential = |mechanism| {
            (
                mechanism,
                Credential::from_password(mechanism, salt.as_bytes(), password),
            )
        };
        self.scram.insert(name.to_owned(), Scram::ALL.map(credential).into());
        Ok(())
    }

    /// Whether each client must authenticate.
    pub fn must_authenticate(&self) -> bool {
        !self.plain.is_empty()
    }

    pub(super) fn has_password(&self, user: &str, password: &str) -> bool {
        let is_right = |(key, tag): &(_, hmac::Tag)| hmac::verify(key, password.as_bytes(), tag.as_ref()).is_ok();
        self.plain.get(user).is_some_and(is_right)
    }
}

impl std::fmt::Debug for Users {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        f.debug_set().entries(self.plain.keys()).finish()
    }
}
