//! Credentials for SCRAM, and authenticating.

use super::{Probe, s, twice};
use crate::authentication::PASSWORD;
use crate::client::frame;
use crate::samples::with;
use kafka_protocol::messages::{self as m, alter_user_scram_credentials_request as scram};

/// On a listener without SASL. The user `anna` gets a credential.
#[rustfmt::skip] // One case in each line.
pub(super) fn play_credentials(probe: &mut Probe) {
    let upsert = |name: &'static str| with!(m::AlterUserScramCredentialsRequest { upsertions: [with!(scram::ScramCredentialUpsertion { name: name, mechanism: 1, iterations: 4_096, salt: "salt", salted_password: "salted" })] });
    probe.given(0, &upsert("anna"));
    probe.vary(0, upsert("ben"))
        .case("an empty name", |r| r.upsertions[0].name = s(""))
        .case("an unknown mechanism", |r| r.upsertions[0].mechanism = 0)
        .case("a future mechanism", |r| r.upsertions[0].mechanism = 9)
        .case("too few iterations", |r| r.upsertions[0].iterations = 4_095)
        .case("-1 iterations", |r| r.upsertions[0].iterations = -1)
        .case("too many iterations", |r| r.upsertions[0].iterations = 16_385)
        .case("a credential twice", |r| _ = twice(&mut r.upsertions))
        .case("both mechanisms", |r| twice(&mut r.upsertions).mechanism = 2)
        .case("a wrong one and a valid one of another user", |r| twice(&mut r.upsertions).name = s(""))
        .case("a deletion of the same", |r| r.deletions = vec![with!(scram::ScramCredentialDeletion { name: "ben", mechanism: 1 })])
        .case("nothing", |r| r.upsertions.clear());

    probe.vary(0, with!(m::AlterUserScramCredentialsRequest { deletions: [with!(scram::ScramCredentialDeletion { name: "anna", mechanism: 1 })] }))
        .case("deleting an empty name", |r| r.deletions[0].name = s(""))
        .case("deleting an unknown user", |r| r.deletions[0].name = s("nope"))
        .case("deleting another mechanism", |r| r.deletions[0].mechanism = 2)
        .case("deleting an unknown mechanism", |r| r.deletions[0].mechanism = 0)
        .case("deleting twice", |r| _ = twice(&mut r.deletions));

    let users = |names: &[&str]| Some(names.iter().map(|name| m::describe_user_scram_credentials_request::UserName::default().with_name(s(name))).collect());
    probe.vary(0, m::DescribeUserScramCredentialsRequest::default())
        .case("an unknown user", |r| r.users = users(&["nope"]))
        .case("an empty name", |r| r.users = users(&[""]))
        .case("a user twice", |r| r.users = users(&["anna", "anna"]))
        .case("an unknown user twice", |r| r.users = users(&["nope", "nope"]))
        .case("an empty list", |r| r.users = users(&[]));

    probe.vary(1, handshake("PLAIN")).case("a listener without SASL", |_| ());
    probe.vary(2, saying("\0anna\0wrong")).case("a listener without SASL", |_| ());
}

fn handshake(mechanism: &str) -> m::SaslHandshakeRequest {
    m::SaslHandshakeRequest::default().with_mechanism(s(mechanism))
}

fn saying(message: &str) -> m::SaslAuthenticateRequest {
    with!(m::SaslAuthenticateRequest {
        auth_bytes: message.to_owned()
    })
}

/// On a listener with SASL, and with the user `anna`.
#[rustfmt::skip] // One case in each line.
pub(super) fn play_authentication(probe: &mut Probe) {
    let right = format!("\0anna\0{PASSWORD}");
    probe.vary(1, handshake("PLAIN"))
        .case("an unknown mechanism", |r| *r = handshake("NOPE"))
        .case("a mechanism in lower case", |r| *r = handshake("plain"))
        .case("no mechanism", |r| *r = handshake(""));
    probe.vary(2, saying(&right)).case("no handshake", |_| ());
    probe.vary(4, m::ListGroupsRequest::default()).case("no sign-in", |_| ());

    probe.opening = vec![frame(&handshake("PLAIN"), 1).unwrap()];
    probe.vary(1, handshake("PLAIN")).case("!a second handshake", |_| ());
    probe.vary(4, m::ListGroupsRequest::default()).case("!only a handshake", |_| ());
    probe.vary(2, saying(&right))
        .case("the right password", |_| ())
        .case("a wrong password", |r| *r = saying("\0anna\0wrong"))
        .case("an unknown user", |r| *r = saying("\0nope\0wrong"))
        .case("an empty user", |r| *r = saying("\0\0wrong"))
        .case("an empty password", |r| *r = saying("\0anna\0"))
        .case("two parts", |r| *r = saying("anna\0wrong"))
        .case("four parts", |r| *r = saying(&format!("{right}\0more")))
        .case("an empty message", |r| *r = saying(""))
        .case("acting as another user", |r| *r = saying(&format!("root{right}")));

    probe.opening.push(frame(&saying(&right), 2).unwrap());
    probe.vary(1, handshake("PLAIN")).case("after the sign-in", |_| ());
    probe.vary(2, saying(&right)).case("after the sign-in", |_| ());

    probe.opening = vec![frame(&handshake("SCRAM-SHA-256"), 1).unwrap()];
    probe.vary(2, saying("n,,n=anna,r=1"))
        .case("SCRAM", |_| ())
        .case("SCRAM with an unknown user", |r| *r = saying("n,,n=nope,r=1"))
        .case("SCRAM with the message of PLAIN", |r| *r = saying(&right))
        .case("SCRAM without a nonce", |r| *r = saying("n,,n=anna,r="))
        .case("SCRAM with a nonce that has a space", |r| *r = saying("n,,n=anna,r=1 2"))
        .case("SCRAM of a client that could bind the channel", |r| *r = saying("y,,n=anna,r=1"))
        .case("SCRAM as another user", |r| *r = saying("n,a=root,n=anna,r=1"))
        .case("SCRAM with an unknown extension", |r| *r = saying("n,,n=anna,r=1,colour=red"))
        .case("SCRAM with a field that is no extension", |r| *r = saying("n,,n=anna,r=1,red"))
        .case("SCRAM with a delegation token", |r| *r = saying("n,,n=anna,r=1,tokenauth=true"));

    probe.opening.push(frame(&saying("n,,n=anna,r=1"), 2).unwrap());
    probe.vary(2, saying("c=biws,r=1,p=AAAA")).case("SCRAM with a wrong proof", |_| ());
}
