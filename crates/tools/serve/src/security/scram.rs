//! The server's side of SCRAM (RFC 5802, `ScramSaslServer`). `ring` does all cryptography.

use base64::Engine as _;
use base64::engine::general_purpose::STANDARD;
use ring::{digest, hmac, pbkdf2};
use std::num::NonZeroU32;

/// A SCRAM mechanism, with its number on the wire.
#[derive(Debug, Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Scram {
    Sha256 = 1,
    Sha512 = 2,
}

impl Scram {
    pub(crate) const ALL: [Self; 2] = [Self::Sha256, Self::Sha512];

    pub(crate) fn name(self) -> &'static str {
        match self {
            Self::Sha256 => "SCRAM-SHA-256",
            Self::Sha512 => "SCRAM-SHA-512",
        }
    }

    fn algorithms(self) -> (hmac::Algorithm, pbkdf2::Algorithm) {
        match self {
            Self::Sha256 => (hmac::HMAC_SHA256, pbkdf2::PBKDF2_HMAC_SHA256),
            Self::Sha512 => (hmac::HMAC_SHA512, pbkdf2::PBKDF2_HMAC_SHA512),
        }
    }

    fn sign(self, key: &[u8], message: &[u8]) -> Vec<u8> {
        let key = hmac::Key::new(self.algorithms().0, key);
        hmac::sign(&key, message).as_ref().to_vec()
    }

    fn hash(self, bytes: &[u8]) -> Vec<u8> {
        let algorithm = self.algorithms().0.digest_algorithm();
        digest::digest(algorithm, bytes).as_ref().to_vec()
    }
}

/// A SCRAM credential: the salt and the derived keys that a server stores instead of the password.
#[derive(Clone)]
pub(crate) struct Credential {
    pub(crate) iterations: u32,
    mechanism: Scram,
    salt: Vec<u8>,
    stored_key: Vec<u8>,
    server_key: Vec<u8>,
}

impl Credential {
    /// The minimum iteration count that Kafka accepts, which is also its default.
    pub(crate) const MIN_ITERATIONS: NonZeroU32 = NonZeroU32::new(4_096).unwrap();

    pub(crate) fn from_salted(mechanism: Scram, salt: &[u8], iterations: u32, salted_password: &[u8]) -> Self {
        Self {
            iterations,
            mechanism,
            salt: salt.to_vec(),
            stored_key: mechanism.hash(&mechanism.sign(salted_password, b"Client Key")),
            server_key: mechanism.sign(salted_password, b"Server Key"),
        }
    }

    pub(super) fn from_password(mechanism: Scram, salt: &[u8], password: &str) -> Self {
        let (hmac, derivation) = mechanism.algorithms();
        let iterations = Self::MIN_ITERATIONS;
        let mut salted = vec![0; hmac.digest_algorithm().output_len()];
        pbkdf2::derive(derivation, iterations, salt, password.as_bytes(), &mut salted);
        Self::from_salted(mechanism, salt, iterations.get(), &salted)
    }
}

/// The parsed client-first message of SCRAM.
pub(super) struct ClientFirst<'m> {
    pub(super) user: String,
    /// The authorization id: the user that the client wants to act as. Empty if it acts as itself.
    pub(super) acts_as: String,
    nonce: &'m str,
    bare: &'m str,
}

impl<'m> ClientFirst<'m> {
    /// Parses `n,,n=user,r=nonce`. Returns `None` if the message is malformed or has the delegation token extension,
    /// since only passwords are supported.
    pub(super) fn read(message: &'m str) -> Option<Self> {
        let name = |text: &str| text.replace("=2C", ",").replace("=3D", "=");
        let is_nonce = |text: &&str| !text.is_empty() && text.bytes().all(|byte| byte.is_ascii_graphic());
        let (acts_as, bare) = message.strip_prefix("n,")?.split_once(',')?;
        let mut fields = bare.split(',');
        let first = Self {
            user: name(fields.next()?.strip_prefix("n=")?),
            acts_as: name(acts_as.strip_prefix("a=").or(acts_as.is_empty().then_some(""))?),
            nonce: fields.next()?.strip_prefix("r=").filter(is_nonce)?,
            bare,
        };
        let is_harmless = |extension: &str| extension.contains('=') && extension != "tokenauth=true";
        fields.all(is_harmless).then_some(first)
    }
}

/// An exchange that waits for the client's proof.
pub(super) struct Challenge {
    pub(super) user: String,
    /// The server's first message.
    pub(super) message: String,
    client_first: String,
    nonce: String,
    credential: Credential,
}

impl Challenge {
    pub(super) fn new(first: ClientFirst, credential: Credential, own_nonce: &str) -> Self {
        let nonce = format!("{}{own_nonce}", first.nonce);
        let salt = STANDARD.encode(&credential.salt);
        Self {
            message: format!("r={nonce},s={salt},i={}", credential.iterations),
            user: first.user,
            client_first: first.bare.to_owned(),
            nonce,
            credential,
        }
    }

    /// Returns the server's last message; `None` if the client has not proved its password.
    pub(super) fn verify(&self, client_final: &str) -> Option<String> {
        // The message is `c=<channel binding>,r=<nonce>,p=<proof>`.
        let (without_proof, proof) = client_final.rsplit_once(",p=")?;
        let nonce = without_proof.split(',').nth(1)?.strip_prefix("r=")?;
        let credential = &self.credential;
        let proof = STANDARD.decode(proof).ok()?;
        let auth_message = [&self.client_first, &self.message, without_proof].join(",");
        let client_signature = credential
            .mechanism
            .sign(&credential.stored_key, auth_message.as_bytes());
        // The proof is the client key XOR the signature, and the hash of the client key is what is stored.
        let client_key = Vec::from_iter(proof.iter().zip(&client_signature).map(|(a, b)| a ^ b));
        // Kafka allows text before the nonce, because older librdkafka repeats the client nonce.
        let is_proved = nonce.ends_with(&self.nonce)
            && proof.len() == client_signature.len()
            && credential.mechanism.hash(&client_key) == credential.stored_key;
        let server_signature = credential
            .mechanism
            .sign(&credential.server_key, auth_message.as_bytes());
        is_proved.then(|| format!("v={}", STANDARD.encode(server_signature)))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    /// The example of RFC 7677, with this password at the server.
    fn server_final(password: &str, own_nonce: &str) -> Option<String> {
        let salt = STANDARD.decode("W22ZaJ0SNY7soEsUEjb6gQ==").unwrap();
        let credential = Credential::from_password(Scram::Sha256, &salt, password);
        let first = ClientFirst::read("n,,n=user,r=rOprNGfwEbeRWgbNEkqO").unwrap();
        Challenge::new(first, credential, own_nonce).verify(
            "c=biws,r=rOprNGfwEbeRWgbNEkqO%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0,p=dHzbZapWIk4jUhN+Ute9ytag9zjfMHgsqmmiz7AndVQ=",
        )
    }

    #[test]
    fn a_proof_counts_only_for_its_password_and_its_nonce() {
        let nonce = "%hvYDpWUa2RaTCAfuxFIlj)hNlF$k0";
        let signature = "v=6rriTRBi23WpRR/wtup+mMhUZUn/dB5nLTJRsjl95G4=";
        assert_eq!(server_final("pencil", nonce).as_deref(), Some(signature));
        assert_eq!([server_final("pen", nonce), server_final("pencil", "k0")], [None, None]);
    }

    #[test]
    fn a_name_can_have_a_comma_and_an_equals_sign() {
        assert_eq!(ClientFirst::read("n,,n=a=2Cb=3D2C,r=1").unwrap().user, "a,b=2C");
    }
}
