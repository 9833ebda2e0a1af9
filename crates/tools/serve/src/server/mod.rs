//! The server: ports, the wall clock, the HTTP API, and the command under test. All of it runs on one thread.

mod api_access;
mod cluster;
mod control;
mod http;
mod interruption;
mod page;
mod ports;
mod socket;
mod status;
mod test_cluster;
mod tls;

pub use test_cluster::TestCluster;
pub use tls::Certificate;

use crate::{Gateway, ServeError, ServeLimits, ServeVerdict, Users, scenario};
use axum::serve::ListenerExt as _;
use cluster::{Cluster, ClusterMessage};
use control::Control;
use interruption::Interruption;
use ports::Ports;
use std::ffi::OsString;
use std::fs::File;
use std::net::{IpAddr, Ipv4Addr, SocketAddr};
use std::path::PathBuf;
use std::process::ExitStatus;
use std::time::Duration;
use tempfile::NamedTempFile;
use tls::TlsListener;
use tokio::process::{Child, Command};
use tokio::runtime::Runtime;
use tokio::sync::mpsc;

/// How long the command under test gets to exit after a signal, before it is killed.
const GRACE: Duration = Duration::from_secs(2);

/// What to serve, and where.
#[derive(Debug)]
pub struct ServeOptions {
    /// The text of the scenario, and the settings that differ from it.
    pub scenario: (String, Vec<(String, String)>),
    /// The address to listen on.
    pub host: IpAddr,
    /// The host that brokers advertise in their metadata. Defaults to the address that the client has connected to.
    pub advertised_host: Option<String>,
    /// The port of the first broker; 0 for any free ports.
    pub port: u16,
    /// The address of the page and the HTTP API. Defaults to `host`.
    pub http_host: Option<IpAddr>,
    /// The port of the page and the HTTP API. Defaults to the first broker's port plus 100, or to any free port if that
    /// is taken.
    pub http_port: Option<u16>,
    /// The token that gives full access to the HTTP API. Defaults to a random one. If either token is set, a request
    /// from this machine needs one, too.
    pub token: Option<String>,
    /// The token with which other machines can only watch. Defaults to a random one.
    pub read_only_token: Option<String>,
    /// The TLS certificate. If set, the broker ports accept only TLS. A given one also covers the page and the HTTP API.
    pub tls: Option<Certificate>,
    /// The SASL users. If there are any, every client must authenticate.
    pub users: Users,
    /// A directory with a built page, to serve instead of the program's own.
    pub page: Option<PathBuf>,
    /// The file for the journal, open for reading and writing. Without one, the journal is temporary.
    pub journal: Option<File>,
    /// The limits on the server's memory, batch file and journal.
    pub limits: ServeLimits,
    /// The command under test and its arguments. The server stops when it exits. If empty, the server runs until
    /// Ctrl+C.
    pub command: Vec<OsString>,
}

impl ServeOptions {
    /// Returns options for three brokers on free local ports, with settings such as `num.partitions=6`. Memory is not
    /// limited, because the test's own memory would count, too.
    ///
    /// # Errors
    /// If a setting is invalid.
    pub fn for_test(settings: &[&str]) -> Result<Self, ServeError> {
        let text = scenario::EMPTY_CLUSTER;
        Ok(Self {
            scenario: (text.to_owned(), scenario::settings(text, settings)?),
            host: Ipv4Addr::LOCALHOST.into(),
            advertised_host: None,
            port: 0,
            http_host: None,
            http_port: Some(0),
            token: None,
            read_only_token: None,
            tls: None,
            users: Users::default(),
            page: None,
            journal: None,
            limits: ServeLimits {
                memory_bytes: u64::MAX,
                ..ServeLimits::default()
            },
            command: Vec::new(),
        })
    }
}

/// The addresses of a server that takes requests.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct ServerAddresses {
    /// The value for `bootstrap.servers`.
    pub bootstrap: String,
    /// The base URL of the HTTP API, without a path.
    pub url: String,
    /// The token that gives full access to the HTTP API.
    pub token: String,
    /// The URL of the live page. It contains `token`, unless the page is on a loopback address and no token is set.
    pub page: String,
    /// The URL of the live page with the read-only token.
    pub read_only_page: String,
    /// The PEM file with the CA certificate that clients must trust, if the server generated it.
    pub authority: Option<PathBuf>,
}

/// The result of a server that has stopped.
#[derive(Debug, Clone)]
pub struct ServeOutcome {
    /// The final verdict of the run.
    pub verdict: ServeVerdict,
    /// The exit status of the command, if there was one.
    pub status: Option<ExitStatus>,
}

/// Serves until the command ends or the process is interrupted. It writes its notices to standard error.
///
/// # Errors
/// A mistake in the scenario, a port in use, a certificate that cannot be used, or a command that cannot be started.
pub fn serve(mut options: ServeOptions, on_ready: impl FnOnce(&ServerAddresses)) -> Result<ServeOutcome, ServeError> {
    let command = std::mem::take(&mut options.command);
    runtime()?.block_on(async {
        let server = Server::open(options).await?;
        let interrupted = Interruption::catch().map_err(ServeError::io("handle Ctrl+C"))?;
        on_ready(&server.ready);
        let child = start(&command, &server.ready)?;
        let (verdict, status) = server.run_until(wait(child, interrupted)).await;
        Ok(ServeOutcome { verdict, status })
    })
}

fn runtime() -> Result<Runtime, ServeError> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    runtime.map_err(ServeError::io("start the server"))
}

/// A server whose ports are open.
struct Server {
    ready: ServerAddresses,
    control: Control,
    cluster: Cluster,
    inbox: mpsc::Receiver<ClusterMessage>,
    /// Keeps the temporary CA certificate file alive. It is deleted when the server is dropped.
    _authority: Option<NamedTempFile>,
}

impl Server {
    /// Creates the cluster, opens the ports of its brokers, and starts the HTTP API.
    async fn open(mut options: ServeOptions) -> Result<Self, ServeError> {
        if options.users.must_authenticate() {
            scenario::with_authorizer(&mut options.scenario)?;
        }
        // A generated certificate is valid for these names, and comes with a temporary file that holds its certificate
        // authority.
        let names = ["localhost", "127.0.0.1", "::1", &options.host.to_string()].map(str::to_owned);
        let names = names.into_iter().chain(options.advertised_host.clone()).collect();
        // No browser trusts a generated certificate.
        let has_https = matches!(options.tls, Some(Certificate::Given { .. }));
        let (tls, authority) = options
            .tls
            .map(|certificate| certificate.load(names))
            .transpose()
            .map_err(ServeError::Tls)?
            .unzip();

        // The cluster, and the channel through which the sockets and the API reach it.
        let now_ms = cluster::now_us().cast_signed() / 1_000;
        let gateway =
            Gateway::new(options.scenario, now_ms, options.journal, options.limits)?.with_users(options.users);
        let (sender, inbox) = mpsc::channel(64);
        let brokers = gateway.world().setup().brokers;
        let control = Control(sender.clone());
        let hosts = (options.host, options.advertised_host.clone());
        let shared = socket::SharedSocketState::new(sender, tls.clone());
        let ports = Ports::open(hosts, options.port, brokers, shared).await?;

        // The HTTP API, and the addresses to tell the user.
        let http_host = options.http_host.unwrap_or(options.host);
        let listener = ports.open_for_http(http_host, options.http_port).await?;
        let http_port = listener
            .local_addr()
            .map_err(ServeError::io("read the HTTP port"))?
            .port();
        let mut access = api_access::ApiAccess::new(options.advertised_host, options.token, options.read_only_token)?;
        if has_https {
            access.scheme = "https";
        }
        let url = format!("{}://{}", access.scheme, ports.address(http_host, http_port));
        let authority = authority.flatten();
        let ready = ServerAddresses {
            bootstrap: ports.bootstrap(brokers),
            token: access.full_token.as_str().to_owned(),
            page: access.page_link(&url, http_host),
            read_only_page: access.read_only_link(&url),
            url,
            authority: authority.as_ref().map(|file| file.path().to_owned()),
        };

        let api =
            http::router(control.clone(), access, options.page).into_make_service_with_connect_info::<SocketAddr>();
        match tls {
            // Axum tells the peer's address for a listener of our own only through `tap_io`.
            Some(tls) if has_https => {
                tokio::spawn(axum::serve(TlsListener::new(listener, tls).tap_io(|_| {}), api).into_future())
            }
            _ => tokio::spawn(axum::serve(listener, api).into_future()),
        };
        Ok(Self {
            ready,
            control,
            cluster: Cluster::new(gateway, ports),
            inbox,
            // The file is deleted when this is dropped.
            _authority: authority,
        })
    }

    async fn run_until<T>(self, end: impl Future<Output = T>) -> (ServeVerdict, T) {
        let end = async {
            let outcome = end.await;
            _ = self.control.0.send(ClusterMessage::Stop).await;
            outcome
        };
        tokio::join!(self.cluster.run(self.inbox), end)
    }
}

/// Starts the command under test, if there is one, with the cluster's addresses in its environment.
fn start(command: &[OsString], ready: &ServerAddresses) -> Result<Option<Child>, ServeError> {
    let Some((program, arguments)) = command.split_first() else {
        return Ok(None);
    };
    let mut child = Command::new(program);
    child
        .args(arguments)
        .env("KAFKA_BOOTSTRAP_SERVERS", &ready.bootstrap)
        .env("PARTITURA_URL", &ready.url)
        // With `--host` or `--advertise`, the URL may not be a loopback address.
        .env("PARTITURA_TOKEN", &ready.token)
        .envs(ready.authority.iter().map(|file| ("PARTITURA_CA_FILE", file)))
        .kill_on_drop(true);
    child
        .spawn()
        .map(Some)
        .map_err(ServeError::io(format!("run {}", program.display())))
}

/// Waits for the command under test to exit, and returns its status. An interruption is passed on to it, and it is
/// killed after `GRACE`. Without a command, waits for the interruption.
async fn wait(child: Option<Child>, interrupted: impl Future<Output = Interruption>) -> Option<ExitStatus> {
    let Some(mut child) = child else {
        interrupted.await;
        return None;
    };
    tokio::select! {
        _ = child.wait() => {}
        interruption = interrupted => {
            interruption.pass_on(&child);
            if tokio::time::timeout(GRACE, child.wait()).await.is_err() {
                _ = child.kill().await;
            }
        }
    }
    child.wait().await.ok()
}
