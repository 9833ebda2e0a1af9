//! The server: ports, the wall clock, the HTTP API, and the command under test. All of it runs on one thread.

mod cluster;
mod http;
mod interruption;
mod ports;
mod socket;
mod status;
mod visitors;

use crate::{Gateway, ServeLimits, ServeVerdict};
use cluster::{Cluster, Order};
use interruption::Interruption;
use ports::Ports;
use std::ffi::OsString;
use std::fs::File;
use std::net::{IpAddr, SocketAddr};
use std::path::PathBuf;
use std::process::ExitStatus;
use std::time::Duration;
use tokio::process::{Child, Command};
use tokio::sync::mpsc;

/// How long a command gets to end by itself after a signal.
const GRACE: Duration = Duration::from_secs(2);

/// What to serve, and where.
#[derive(Debug)]
pub struct ServeOptions {
    /// The text of the scenario, and the settings that differ from it.
    pub scenario: (String, Vec<(String, String)>),
    /// The address to listen on.
    pub host: IpAddr,
    /// The host that brokers name in their metadata. Without one, it is the address that a client has connected to.
    pub advertised_host: Option<String>,
    /// The port of the first broker; 0 for any free ports.
    pub port: u16,
    /// The port of the page and the API. Without one, it is 100 above `port`, or else any free one.
    pub http_port: Option<u16>,
    /// The folder with the built page.
    pub page: Option<PathBuf>,
    /// The file for the journal, open for reading and writing. Without one, the journal is temporary.
    pub journal: Option<File>,
    /// The bounds of its growth.
    pub limits: ServeLimits,
    /// A program and its arguments. The server ends with it. Without one, it ends at Ctrl+C.
    pub command: Vec<OsString>,
}

/// The addresses of a server that takes requests.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Ready {
    /// The value for `bootstrap.servers`.
    pub bootstrap: String,
    /// The address of the HTTP API, without a path.
    pub url: String,
    /// The address of the page.
    pub page: String,
}

/// How a server has ended.
#[derive(Debug, Clone)]
pub struct Served {
    /// The last verdict.
    pub verdict: ServeVerdict,
    /// That of the command, if there was one.
    pub status: Option<ExitStatus>,
}

/// Serves until the command ends or the process is interrupted. It writes its notices to standard error.
///
/// # Errors
/// A mistake in the scenario, a port in use, or a command that cannot be started.
pub fn serve(options: ServeOptions, on_ready: impl FnOnce(&Ready)) -> Result<Served, String> {
    let runtime = tokio::runtime::Builder::new_current_thread().enable_all().build();
    runtime
        .map_err(|error| format!("the server cannot start: {error}"))?
        .block_on(run(options, on_ready))
}

async fn run(options: ServeOptions, on_ready: impl FnOnce(&Ready)) -> Result<Served, String> {
    let gateway = Gateway::new(
        options.scenario,
        cluster::now_us().cast_signed() / 1_000,
        options.journal,
        options.limits,
    )?;
    let (orders, inbox) = mpsc::channel(64);
    let brokers = gateway.world().setup().brokers;
    let ports = Ports::open(
        (options.host, options.advertised_host.clone()),
        options.port,
        brokers,
        orders.clone(),
    )
    .await?;
    let listener = ports.open_for_http(options.http_port).await?;
    let http_port = listener.local_addr().map_err(|error| error.to_string())?.port();
    let visitors = visitors::Visitors::new(options.advertised_host)?;
    let url = format!("http://{}", ports.address(http_port));
    let token = if options.host.is_loopback() {
        String::new()
    } else {
        format!(";token={}", visitors.token())
    };
    let ready = Ready {
        bootstrap: ports.bootstrap(brokers),
        page: format!("{url}/#live{token}"),
        url,
    };
    let api = http::router(orders.clone(), visitors, options.page).into_make_service_with_connect_info::<SocketAddr>();
    tokio::spawn(axum::serve(listener, api).into_future());
    let interrupted = Interruption::catch().map_err(|error| format!("Ctrl+C cannot be caught: {error}"))?;
    on_ready(&ready);
    let child = start(&options.command, &ready)?;
    let end = async {
        let status = wait(child, interrupted).await;
        _ = orders.send(Order::Stop).await;
        status
    };
    let (verdict, status) = tokio::join!(Cluster::new(gateway, ports).run(inbox), end);
    Ok(Served { verdict, status })
}

fn start(command: &[OsString], ready: &Ready) -> Result<Option<Child>, String> {
    let Some((program, arguments)) = command.split_first() else {
        return Ok(None);
    };
    let mut child = Command::new(program);
    child
        .args(arguments)
        .env("KAFKA_BOOTSTRAP_SERVERS", &ready.bootstrap)
        .env("PARTITURA_URL", &ready.url)
        .kill_on_drop(true);
    child
        .spawn()
        .map(Some)
        .map_err(|error| format!("{} cannot be started: {error}", program.display()))
}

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
