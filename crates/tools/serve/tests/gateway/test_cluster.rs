//! A cluster in the test's own process, with real sockets.

use crate::client::frame;
use kafka_protocol::messages::{MetadataRequest, SaslHandshakeRequest};
use partitura_serve::{Certificate, Condition, ErrorInjection, ServeError, ServeOptions, TestCluster};
use std::io::{Read, Write};
use std::net::TcpStream;
use std::path::Path;
use std::sync::Arc;
use std::time::Duration;
use tokio_rustls::rustls::pki_types::{CertificateDer, pem::PemObject};
use tokio_rustls::rustls::{ClientConfig, ClientConnection, RootCertStore, StreamOwned};

fn connect(cluster: &TestCluster) -> std::io::Result<TcpStream> {
    TcpStream::connect(cluster.bootstrap().split(',').next().unwrap())
}

/// The response as text; `None` if the connection closes, or if no frame comes back.
fn ask(stream: &mut (impl Read + Write), request: &[u8]) -> Option<String> {
    stream
        .write_all(&[&(request.len() as u32).to_be_bytes(), request].concat())
        .ok()?;
    let mut size = [0; 4];
    stream.read_exact(&mut size).ok()?;
    let mut response = vec![
        0;
        usize::try_from(u32::from_be_bytes(size))
            .ok()
            .filter(|size| *size < 1 << 20)?
    ];
    stream.read_exact(&mut response).ok()?;
    Some(String::from_utf8_lossy(&response).into_owned())
}

#[tokio::test]
async fn it_takes_faults_and_is_as_new_after_a_reset() {
    let cluster = TestCluster::start().unwrap();
    let metadata = frame(&MetadataRequest::default(), 4).unwrap();
    assert!(
        ask(&mut connect(&cluster).unwrap(), &metadata)
            .unwrap()
            .contains("127.0.0.1")
    );
    cluster.act("crash:b1").unwrap();
    assert!(connect(&cluster).is_err() && cluster.act("crash:b9").is_err());
    cluster
        .inject_error(ErrorInjection::new("Fetch", "CORRUPT_MESSAGE"))
        .unwrap();
    let waited = cluster.wait(Condition::FaultHit {}, Duration::from_millis(20));
    assert!(matches!(waited, Err(ServeError::Timeout { .. })));
    assert_eq!(
        waited.unwrap_err().to_string(),
        "after 20 ms, Fetch has yet to get CORRUPT_MESSAGE"
    );
    assert_eq!(cluster.reset().unwrap().not_injected.len(), 1);
    assert!(ask(&mut connect(&cluster).unwrap(), &metadata).is_some());
    assert_eq!(cluster.verdict().unwrap().not_injected, []);
}

/// A connection with TLS, of a client that trusts only the certificate in this file.
fn connect_securely(cluster: &TestCluster, trusted: &Path) -> impl Read + Write + use<> {
    secured(connect(cluster).unwrap(), trusted)
}

fn secured(stream: TcpStream, trusted: &Path) -> impl Read + Write + use<> {
    let mut roots = RootCertStore::empty();
    roots.add(CertificateDer::from_pem_file(trusted).unwrap()).unwrap();
    #[expect(deprecated, reason = "there is only one provider")]
    let config = ClientConfig::builder()
        .with_root_certificates(roots)
        .with_no_client_auth();
    let session = ClientConnection::new(Arc::new(config), "localhost".try_into().unwrap()).unwrap();
    StreamOwned::new(session, stream)
}

#[test]
fn with_tls_it_answers_only_a_client_that_speaks_it() {
    let mut options = ServeOptions::for_test(&["brokers=1"]).unwrap();
    options.tls = Some(Certificate::Made);
    options.users.add("anna", "made-up").unwrap();
    let cluster = TestCluster::with_options(options).unwrap();
    let authority = cluster.ready().authority.clone().unwrap();
    let handshake = frame(&SaslHandshakeRequest::default().with_mechanism("PLAIN".into()), 1).unwrap();
    let mut secure = connect_securely(&cluster, &authority);
    assert!(ask(&mut secure, &handshake).unwrap().contains("SCRAM-SHA-512"));
    assert_eq!(ask(&mut connect(&cluster).unwrap(), &handshake), None);
    drop(cluster);
    assert!(!authority.exists());
}

#[test]
fn the_page_can_have_another_address_than_the_brokers() {
    let mut options = ServeOptions::for_test(&["brokers=1"]).unwrap();
    options.http_host = Some(std::net::Ipv4Addr::UNSPECIFIED.into());
    let cluster = TestCluster::with_options(options).unwrap();
    assert!(cluster.ready().page.contains("#live;token="));
    assert!(cluster.bootstrap().starts_with("127.0.0.1:"));
}

#[test]
fn it_takes_a_given_certificate_and_names_a_wrong_file() {
    let folder = tempfile::tempdir().unwrap();
    let [chain, key] = ["chain.pem", "key.pem"].map(|name| folder.path().join(name));
    let made = rcgen::generate_simple_self_signed(["localhost".to_owned()]).unwrap();
    std::fs::write(&chain, made.cert.pem()).unwrap();
    std::fs::write(&key, made.signing_key.serialize_pem()).unwrap();
    let start = |chain: &Path, key: &Path| {
        let chain = chain.to_owned();
        let key = key.to_owned();
        let mut options = ServeOptions::for_test(&["brokers=1"]).unwrap();
        options.tls = Some(Certificate::Given { chain, key });
        TestCluster::with_options(options)
    };
    let cluster = start(&chain, &key).unwrap();
    let metadata = frame(&MetadataRequest::default(), 4).unwrap();
    assert!(ask(&mut connect_securely(&cluster, &chain), &metadata).is_some());

    // The page has the certificate, too. A client that says nothing holds up no other.
    let address = cluster.ready().url.strip_prefix("https://").unwrap();
    let _silent = TcpStream::connect(address).unwrap();
    let mut page = secured(TcpStream::connect(address).unwrap(), &chain);
    write!(
        page,
        "GET /api/status HTTP/1.1\r\nHost: localhost\r\nOrigin: https://localhost\r\n\r\n"
    )
    .unwrap();
    let mut status = [0; 12];
    page.read_exact(&mut status).unwrap();
    assert_eq!(&status, b"HTTP/1.1 200");

    let refusal = |chain, key| start(chain, key).err().unwrap().to_string();
    assert!(refusal(&key, &key).contains("key.pem: no PEM certificate"));
    assert!(refusal(&chain, &chain).contains("chain.pem: no unencrypted PEM private key"));
}
