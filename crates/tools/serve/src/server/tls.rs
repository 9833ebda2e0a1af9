//! TLS on the ports of the brokers and the page. `rustls` implements it, and `rcgen` generates a certificate.

use axum::serve::Listener;
use rcgen::{BasicConstraints, CertificateParams, CertifiedIssuer, DnType, IsCa, KeyPair, KeyUsagePurpose};
use std::io::{self, Write as _};
use std::net::SocketAddr;
use std::path::{Path, PathBuf};
use std::sync::Arc;
use std::time::Duration;
use tempfile::NamedTempFile;
use tokio::net::{TcpListener, TcpStream};
use tokio::task::JoinSet;
use tokio_rustls::TlsAcceptor;
use tokio_rustls::rustls::ServerConfig;
use tokio_rustls::rustls::pki_types::pem::PemObject;
use tokio_rustls::rustls::pki_types::{CertificateDer, PrivateKeyDer};
use tokio_rustls::server::TlsStream;

/// The certificate of the brokers.
#[derive(Debug, Clone, PartialEq, Eq)]
pub enum Certificate {
    /// The server generates a certificate, and a CA that clients must trust. No key is written to a file.
    Made,
    /// The certificate and its key are read from PEM files.
    Given {
        /// The file with the certificate, followed by those of its issuers.
        chain: PathBuf,
        /// The certificate's private key, without a password.
        key: PathBuf,
    },
}

type Identity = (Vec<CertificateDer<'static>>, PrivateKeyDer<'static>);

impl Certificate {
    /// Returns the TLS acceptor. A generated certificate is valid for `names`, and comes with a temporary file that
    /// holds its CA certificate.
    pub(super) fn load(&self, names: Vec<String>) -> Result<(TlsAcceptor, Option<NamedTempFile>), String> {
        let ((chain, key), authority) = match self {
            Self::Given { chain, key } => (read(chain, key)?, None),
            Self::Made => {
                let (identity, pem) = make(names).map_err(|error| format!("cannot generate a certificate: {error}"))?;
                let file = tempfile::Builder::new()
                    .prefix("partitura-ca-")
                    .suffix(".pem")
                    .tempfile();
                let file = file.and_then(|mut file| file.write_all(pem.as_bytes()).map(|()| file));
                (
                    identity,
                    Some(file.map_err(|error| format!("cannot write the certificate: {error}"))?),
                )
            }
        };
        // A program that has this server in its process may have chosen another default provider, or none.
        #[expect(
            deprecated,
            reason = "a test needs no post-quantum keys, and the other provider is slow to build"
        )]
        let provider = Arc::new(tokio_rustls::rustls::crypto::ring::default_provider());
        let config = (ServerConfig::builder_with_provider(provider).with_safe_default_protocol_versions())
            .and_then(|config| config.with_no_client_auth().with_single_cert(chain, key))
            .map_err(|error| format!("the certificate and its key cannot be used: {error}"))?;
        Ok((Arc::new(config).into(), authority))
    }
}

fn read(chain: &Path, key: &Path) -> Result<Identity, String> {
    let all = CertificateDer::pem_file_iter(chain).and_then(Iterator::collect::<Result<Vec<_>, _>>);
    let all = all.map_err(|error| format!("{}: {error}", chain.display()))?;
    if all.is_empty() {
        return Err(format!("{}: no PEM certificate found", chain.display()));
    }
    let text = std::fs::read(key).map_err(|error| format!("{}: {error}", key.display()))?;
    // Drop the parser's error, because it may quote a line of the key.
    let key = PrivateKeyDer::from_pem_slice(&text)
        .map_err(|_| format!("{}: no unencrypted PEM private key found", key.display()))?;
    Ok((all, key))
}

/// Generates a CA, and a certificate for `names` that it signs. Returns that certificate with its key, and the CA
/// certificate as PEM.
fn make(names: Vec<String>) -> Result<(Identity, String), rcgen::Error> {
    let mut authority = CertificateParams::default();
    authority
        .distinguished_name
        .push(DnType::CommonName, "Partitura test authority");
    // A path length of 0 allows no intermediate CA.
    authority.is_ca = IsCa::Ca(BasicConstraints::Constrained(0));
    authority.key_usages = vec![KeyUsagePurpose::KeyCertSign];
    let authority = CertifiedIssuer::self_signed(authority, KeyPair::generate()?)?;
    let mut brokers = CertificateParams::new(names)?;
    let key = KeyPair::generate()?;
    brokers.distinguished_name.push(DnType::CommonName, "Partitura");
    brokers.use_authority_key_identifier_extension = true;
    let chain = vec![brokers.signed_by(&key, &authority)?.into()];
    Ok(((chain, key.into()), authority.pem()))
}

/// How long a browser gets for its handshake.
const HANDSHAKE_TIMEOUT: Duration = Duration::from_secs(10);

/// Accepts connections with TLS. The handshakes run side by side, so that a silent client holds up no other.
pub(super) struct TlsListener {
    tcp: TcpListener,
    acceptor: TlsAcceptor,
    handshakes: JoinSet<Option<(TlsStream<TcpStream>, SocketAddr)>>,
}

impl TlsListener {
    pub(super) fn new(tcp: TcpListener, acceptor: TlsAcceptor) -> Self {
        Self {
            tcp,
            acceptor,
            handshakes: JoinSet::new(),
        }
    }
}

impl Listener for TlsListener {
    type Io = TlsStream<TcpStream>;
    type Addr = SocketAddr;

    async fn accept(&mut self) -> (Self::Io, Self::Addr) {
        loop {
            tokio::select! {
                (stream, peer) = Listener::accept(&mut self.tcp) => {
                    let handshake = tokio::time::timeout(HANDSHAKE_TIMEOUT, self.acceptor.accept(stream));
                    self.handshakes.spawn(async move { Some((handshake.await.ok()?.ok()?, peer)) });
                }
                Some(ended) = self.handshakes.join_next() => {
                    if let Ok(Some(connection)) = ended {
                        return connection;
                    }
                }
            }
        }
    }

    fn local_addr(&self) -> io::Result<SocketAddr> {
        self.tcp.local_addr()
    }
}
