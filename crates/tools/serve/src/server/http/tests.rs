//! Who may use each route. All connections are local, and the router is told another peer address.

use super::super::{ServeOptions, Server};
use super::*;
use axum::Extension;
use std::net::Ipv4Addr;
use tokio::io::{AsyncReadExt, AsyncWriteExt};
use tokio::net::{TcpListener, TcpStream};

const OTHER_MACHINE: &str = "192.0.2.7";
const FULL: Option<&str> = Some("teacher");
const READ_ONLY: Option<&str> = Some("class");

/// Requests as a method with a path, a body, and the status that an admitted request gets.
type Requests = [(&'static str, &'static str, u16)];

const READS: &Requests = &[
    ("GET /api/status", "", 200),
    ("GET /api/verdict", "", 200),
    ("GET /api/journal?from=0", "", 200),
    ("HEAD /api/journal", "", 200),
    ("GET /api/records/0/0", "", 404),
    ("GET /api/unknown", "", 404),
];
const OTHERS: &Requests = &[
    ("POST /api/wait", r#"{"for": "fault-hit"}"#, 200),
    ("POST /api/reset", "", 200),
    ("POST /api/actions", "crash:b1", 200),
    (
        "POST /api/errors",
        r#"{"request": "Fetch", "error": "CORRUPT_MESSAGE"}"#,
        200,
    ),
    ("DELETE /api/journal", "", 405),
    ("POST /api/unknown", "", 404),
];

/// A client of a running server.
struct HttpClient(SocketAddr);

impl HttpClient {
    /// Returns the whole response as text.
    async fn send(&self, request: &str, body: &str, token: Option<&str>) -> String {
        let authorization = token.map(|token| format!("Authorization: Bearer {token}\r\n"));
        let request = format!(
            "{request} HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n{}Content-Length: {}\r\n\r\n{body}",
            authorization.unwrap_or_default(),
            body.len()
        );
        let mut stream = TcpStream::connect(self.0).await.unwrap();
        stream.write_all(request.as_bytes()).await.unwrap();
        let mut response = Vec::new();
        stream.read_to_end(&mut response).await.unwrap();
        String::from_utf8_lossy(&response).into_owned()
    }

    async fn assert_status(&self, request: &str, body: &str, token: Option<&str>, status: u16) {
        let response = self.send(request, body, token).await;
        let has_status = response.starts_with(&format!("HTTP/1.1 {status} "));
        assert!(
            has_status,
            "{request} with {token:?}: expected {status}, got {response}"
        );
    }

    async fn assert_admitted(&self, requests: &Requests, token: Option<&str>) {
        for (request, body, status) in requests {
            self.assert_status(request, body, token, *status).await;
        }
    }

    async fn assert_denied(&self, requests: &Requests, token: Option<&str>, status: u16) {
        for (request, body, _) in requests {
            self.assert_status(request, body, token, status).await;
        }
    }

    async fn has_crashed_broker(&self) -> bool {
        self.send("GET /api/status", "", FULL).await.contains("crashed")
    }
}

/// Runs `test` against a server that sees each request as coming from `peer`.
async fn from_peer(peer: &str, test: impl AsyncFnOnce(HttpClient)) {
    let page = tempfile::tempdir().unwrap();
    std::fs::write(page.path().join("index.html"), "the page").unwrap();
    let server = Server::open(ServeOptions::for_test(&[]).unwrap()).await.unwrap();
    let peer = ConnectInfo(SocketAddr::new(peer.parse().unwrap(), 50_000));
    let routes = router(server.control.clone(), access(), Some(page.path().to_owned())).layer(Extension(peer));
    let listener = TcpListener::bind((Ipv4Addr::LOCALHOST, 0)).await.unwrap();
    let client = HttpClient(listener.local_addr().unwrap());
    tokio::spawn(axum::serve(listener, routes).into_future());
    server.run_until(test(client)).await;
}

fn access() -> ApiAccess {
    ApiAccess::new(None, FULL.map(str::to_owned), READ_ONLY.map(str::to_owned)).unwrap()
}

#[tokio::test]
async fn a_request_without_a_token_gets_only_the_files_of_the_page() {
    for peer in [OTHER_MACHINE, "::ffff:192.0.2.7", "2001:db8::7", "127.0.0.1"] {
        from_peer(peer, async |client| {
            for token in [None, Some(""), Some("teach"), Some("classroom")] {
                client.assert_denied(READS, token, 401).await;
                client.assert_denied(OTHERS, token, 401).await;
            }
            assert!(!client.has_crashed_broker().await);
            assert!(client.send("GET /", "", None).await.ends_with("the page"));
        })
        .await;
    }
}

#[tokio::test]
async fn the_read_only_token_reads_and_changes_nothing_on_any_machine() {
    for peer in [OTHER_MACHINE, "127.0.0.1"] {
        from_peer(peer, async |client| {
            client.assert_admitted(READS, READ_ONLY).await;
            client.assert_denied(OTHERS, READ_ONLY, 403).await;
            assert!(!client.has_crashed_broker().await);
        })
        .await;
    }
}

#[tokio::test]
async fn the_full_token_may_do_everything() {
    for peer in [OTHER_MACHINE, "127.0.0.1"] {
        from_peer(peer, async |client| {
            client.assert_admitted(READS, FULL).await;
            client.assert_admitted(OTHERS, FULL).await;
            assert!(client.has_crashed_broker().await);
        })
        .await;
    }
}
