//! SASL, and the users' permissions. `tests/clients` of the project has SCRAM and TLS with real clients.

use crate::client::{Cluster, batch, produce, record};
use crate::samples::{Known, sample, with};
use bytes::Bytes;
use kafka_protocol::messages::{self as m, ApiKey};
use partitura_engine::wire::SocketId;
use partitura_serve::{Outgoing, Users, offered_versions};

pub(crate) const PASSWORD: &str = "made-up-password";

pub(crate) fn with_users(settings: &[(&str, &str)]) -> Cluster {
    let mut cluster = Cluster::new(settings);
    let mut users = Users::default();
    for user in ["anna", "root"] {
        users.add(user, PASSWORD).unwrap();
    }
    cluster.gateway = cluster.gateway.with_users(users);
    cluster
}

fn secured() -> Cluster {
    with_users(&[
        ("security.protocol", "SASL_SSL"),
        ("super.users", "User:root"),
        ("connections.max.reauth.ms", "60000"),
    ])
}

fn handshake(cluster: &mut Cluster, socket: SocketId, mechanism: &'static str, version: i16) -> Option<i16> {
    let request = with!(m::SaslHandshakeRequest { mechanism: mechanism });
    Some(cluster.call_on(socket, &request, version)?.error_code)
}

fn say(cluster: &mut Cluster, socket: SocketId, message: String) -> m::SaslAuthenticateResponse {
    let request = with!(m::SaslAuthenticateRequest { auth_bytes: message });
    cluster.call_on(socket, &request, 2).unwrap()
}

fn plain(cluster: &mut Cluster, socket: SocketId, user: &str, password: &str) -> i16 {
    assert_eq!(handshake(cluster, socket, "PLAIN", 1), Some(0));
    say(cluster, socket, format!("\0{user}\0{password}")).error_code
}

fn authenticated(cluster: &mut Cluster, user: &str) -> SocketId {
    let socket = cluster.connect(1);
    assert_eq!(plain(cluster, socket, user, PASSWORD), 0);
    socket
}

/// The error of a write; `None` if the connection is closed.
fn write(cluster: &mut Cluster, socket: SocketId) -> Option<i16> {
    let response = cluster.call_on(socket, &produce(1, batch(&[record(b"k", "v", 0)])), 9)?;
    Some(response.responses[0].partition_responses[0].error_code)
}

#[test]
fn a_client_that_has_not_authenticated_can_only_authenticate() {
    let cluster = &mut with_users(&[]);
    for (key, versions) in offered_versions() {
        for has_begun in [false, true] {
            let socket = cluster.connect(1);
            if has_begun {
                handshake(cluster, socket, "SCRAM-SHA-256", 1);
                assert_eq!(say(cluster, socket, "n,,n=anna,r=1".to_owned()).error_code, 0);
            }
            let outgoing = cluster.exchange_on(socket, sample(key, *versions.end(), &Known::default()));
            let may = match key {
                ApiKey::ApiVersions | ApiKey::SaslHandshake => !has_begun,
                _ => has_begun && key == ApiKey::SaslAuthenticate,
            };
            assert_eq!(!matches!(outgoing, Some(Outgoing::Close(Some(_)))), may, "{key:?}");
            assert_eq!(write(cluster, socket), None, "after {key:?}");
        }
    }
}

#[test]
fn a_wrong_password_ends_the_connection_and_no_password_is_kept() {
    let mut cluster = secured();
    for (user, password) in [("anna", "made-up-mistake"), ("ben", PASSWORD), ("anna", "")] {
        let socket = cluster.connect(1);
        assert_eq!(plain(&mut cluster, socket, user, password), 58);
        assert_eq!(write(&mut cluster, socket), None);
    }
    let socket = cluster.connect(1);
    assert_eq!(handshake(&mut cluster, socket, "GSSAPI", 1), Some(33));
    authenticated(&mut cluster, "anna");
    assert!(
        cluster
            .gateway
            .act("alter-configs:users/anna:SCRAM-SHA-256=made-up")
            .is_err()
    );
    let journal = String::from_utf8_lossy(&cluster.gateway.journal(0, u64::MAX).unwrap()).into_owned();
    assert!(journal.contains("anna") && !journal.contains("made-up"));
    assert!(!format!("{:?}", cluster.gateway).contains("made-up"));
    cluster.finish();
}

#[test]
fn each_user_has_its_own_permissions() {
    let mut cluster = secured();
    let [anna, root] = ["anna", "root"].map(|user| authenticated(&mut cluster, user));
    assert_eq!([anna, root].map(|user| write(&mut cluster, user)), [Some(29), Some(0)]);
    cluster.gateway.act("add-acl:anna:operation=Write,topic=t").unwrap();
    cluster.wait_ms(100);
    assert_eq!(write(&mut cluster, anna), Some(0));
    let users = m::DescribeUserScramCredentialsRequest::default();
    let errors = [anna, root].map(|user| cluster.call_on(user, &users, 0).unwrap().error_code);
    assert_eq!(errors, [31, 0]);
    assert_eq!(cluster.finish().report.metrics.acknowledged, 2);
}

#[test]
fn a_session_ends_unless_the_same_user_authenticates_again() {
    let cluster = &mut secured();
    let [same, other, idle] = ["root"; 3].map(|user| authenticated(cluster, user));
    cluster.wait_ms(50_000);
    assert_eq!(plain(cluster, same, "root", PASSWORD), 0);
    assert_eq!(plain(cluster, other, "anna", PASSWORD), 58);
    cluster.wait_ms(20_000);
    assert_eq!(
        [same, other, idle].map(|own| write(cluster, own)),
        [Some(0), None, None]
    );
}

#[test]
fn after_the_oldest_handshake_the_messages_have_no_header() {
    let cluster = &mut with_users(&[]);
    for (password, written) in [(PASSWORD, Some(0)), ("wrong", None)] {
        let socket = cluster.connect(1);
        handshake(cluster, socket, "PLAIN", 0);
        let outgoing = cluster.exchange_on(socket, format!("\0anna\0{password}").into_bytes());
        let is_empty = outgoing == Some(Outgoing::Response(Bytes::from_static(&[0; 4])));
        assert_eq!((is_empty, write(cluster, socket)), (written.is_some(), written));
    }
}

#[test]
fn without_users_a_client_cannot_authenticate_but_credentials_are_stored() {
    let cluster = &mut Cluster::new(&[]);
    let socket = cluster.connect(1);
    assert_eq!(handshake(cluster, socket, "PLAIN", 1), Some(34));
    cluster.exchange(1, sample(ApiKey::AlterUserScramCredentials, 0, &Known::default()));
    let all = |cluster: &mut Cluster| {
        let described = cluster.call(2, &m::DescribeUserScramCredentialsRequest::default(), 0);
        let users = described.unwrap().results.into_iter();
        Vec::from_iter(users.map(|own| (own.user.to_string(), own.credential_infos[0].iterations)))
    };
    assert_eq!(all(cluster), [("ben".to_owned(), 4_096)]);
    let deletion = with!(m::alter_user_scram_credentials_request::ScramCredentialDeletion {
        name: "ben",
        mechanism: 1
    });
    let request = with!(m::AlterUserScramCredentialsRequest { deletions: [deletion] });
    let errors = [(); 2].map(|()| cluster.call(3, &request, 0).unwrap().results[0].error_code);
    assert_eq!((errors, all(cluster)), ([0, 91], Vec::new()));
}
