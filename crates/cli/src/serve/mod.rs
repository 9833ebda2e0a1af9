//! `partitura serve`: lets real Kafka clients connect to the simulated cluster.

mod text;

use crate::end::Failure;
use crate::input::{mistakes, read_text};
use partitura_engine::setup::Setting;
use partitura_lesson::Scenario;
use partitura_run::journal::{JournalHeader, Replay};
use partitura_serve::{Certificate, ServeLimits, ServeOptions, ServeVerdict, ServerAddresses, Users, scenario};
use std::ffi::OsString;
use std::fs::{File, TryLockError};
use std::io::{self, Read as _, Write as _};
use std::net::{IpAddr, Ipv4Addr};
use std::path::{Path, PathBuf};

/// Start brokers that real Kafka clients connect to, and say what became of their records
///
/// This is a tool for tests and classes: its data ends with it.
/// The exit status is not 0 if the command has failed, or if an acknowledged record was lost.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Example: partitura serve failover -- npm test\n\ndocs/reference/serve.md has the HTTP API, the verdict and the limits."
)]
pub(crate) struct Args {
    /// A scenario's file, or one of failover, clean-restart, silent-leader, lost-answer and isolated-leader
    scenario: Option<PathBuf>,
    /// Number of brokers; 3, or that of the scenario, if not given
    #[arg(long, value_name = "N")]
    brokers: Option<u8>,
    /// The port of the first broker, and the others get the next ones; 0 looks for free ports
    #[arg(long, default_value_t = 9092)]
    port: u16,
    /// The address to listen on; with 0.0.0.0, everyone on the network can read and write records
    #[arg(long, default_value = "127.0.0.1", value_parser = parse_host)]
    host: IpAddr,
    /// The host name that the brokers tell their clients; the address that a client has connected to, if not given
    #[arg(long, value_name = "HOST", env = "PARTITURA_ADVERTISE")]
    advertise: Option<String>,
    /// The port of the page and of the HTTP API; 100 above --port, or any free one, if not given
    #[arg(long, value_name = "PORT")]
    http_port: Option<u16>,
    /// Bearer token that other machines need to inject faults [default: random]
    #[arg(long, env = "PARTITURA_TOKEN", hide_env_values = true)]
    token: Option<String>,
    /// Make clients authenticate with SASL: PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512; can be given more than once
    #[arg(long, value_name = "NAME:PASSWORD", allow_hyphen_values = true)]
    user: Vec<String>,
    /// Speak TLS, with a new certificate; the line `ready` and PARTITURA_CA_FILE name the file that clients must trust
    #[arg(long)]
    tls: bool,
    /// Speak TLS with this certificate and its issuers, as PEM
    #[arg(long, value_name = "FILE", requires = "tls_key")]
    tls_cert: Option<PathBuf>,
    /// The private key of the TLS certificate, as PEM
    #[arg(long, value_name = "FILE", requires = "tls_cert")]
    tls_key: Option<PathBuf>,
    /// The folder of a built page, in the place of the program's own
    #[arg(long, value_name = "DIR")]
    page: Option<PathBuf>,
    /// Change a setting, by its name in the file: num.partitions=6; can be given more than once
    #[arg(long, value_name = "NAME=VALUE")]
    set: Vec<String>,
    /// Keep the journal in this file, which `partitura run` replays; it has the keys of the records
    #[arg(long, value_name = "FILE")]
    journal: Option<PathBuf>,
    /// Write the verdict to this file, as JSON
    #[arg(long, value_name = "FILE")]
    verdict: Option<PathBuf>,
    /// Print the verdict as one last line of JSON
    #[arg(long)]
    json: bool,
    /// Refuse writes while the process has this much memory
    #[arg(long, value_name = "MB", default_value_t = ServeLimits::default().memory_bytes / MB)]
    max_memory: u64,
    /// Refuse writes once the temporary file of records has this size
    #[arg(long, value_name = "MB", default_value_t = ServeLimits::default().payload_bytes / MB)]
    max_disk: u64,
    /// Refuse writes once the journal has this size
    #[arg(long, value_name = "MB", default_value_t = ServeLimits::default().journal_bytes / MB)]
    max_journal: u64,
    /// A command to run, with KAFKA_BOOTSTRAP_SERVERS and PARTITURA_URL set; the server ends with it
    #[arg(last = true)]
    command: Vec<OsString>,
}

const MB: u64 = 1_000_000;

pub(crate) fn serve(args: &Args) -> Result<(), Failure> {
    let scenario = read_scenario(args)?;
    let users = users(&args.user).map_err(|why| Failure::BadInput(format!("--user: {why}")))?;
    if let Some(folder) = args.page.as_ref().filter(|folder| !folder.join("index.html").is_file()) {
        return Err(Failure::BadInput(format!(
            "--page {}: it has no index.html",
            folder.display()
        )));
    }
    let given = args.tls_cert.clone().zip(args.tls_key.clone());
    let given = given.map(|(chain, key)| Certificate::Given { chain, key });
    let verdict_file = args.verdict.as_deref().map(create).transpose()?;
    let options = ServeOptions {
        scenario,
        host: args.host,
        advertised_host: args.advertise.clone(),
        port: args.port,
        http_port: args.http_port,
        token: args.token.clone(),
        tls: given.or(args.tls.then_some(Certificate::Made)),
        users,
        page: args.page.clone(),
        journal: args.journal.as_deref().map(create).transpose()?,
        limits: ServeLimits {
            memory_bytes: args.max_memory.saturating_mul(MB),
            payload_bytes: args.max_disk.saturating_mul(MB),
            journal_bytes: args.max_journal.saturating_mul(MB),
        },
        command: args.command.clone(),
    };
    let on_ready = |ready: &ServerAddresses| {
        // Truncate the file, so that an old verdict is not mistaken for this run's. Truncation fails on a device, which
        // does not need it.
        _ = verdict_file.as_ref().map(|file| file.set_len(0));
        greet(ready);
    };
    let served = partitura_serve::serve(options, on_ready).map_err(|error| Failure::BadInput(error.to_string()))?;
    if let Some(file) = verdict_file {
        serde_json::to_writer_pretty(file, &served.verdict)
            .map_err(|error| Failure::writing("the file of the verdict", error.into()))?;
    }
    if served.status.is_some() {
        // The command's output may end in the middle of a line.
        _ = writeln!(io::stdout());
    }
    let printed = print(&served.verdict, args.json);
    match served.status.filter(|status| !status.success()) {
        Some(status) => {
            eprintln!("partitura: the command has failed ({status})");
            Err(Failure::Status(
                status.code().and_then(|code| code.try_into().ok()).unwrap_or(1),
            ))
        }
        None if served.verdict.report.metrics.outcomes.lost > 0 => Err(Failure::CheckFailed),
        None => printed,
    }
}

/// Returns the scenario's text, and the names and values of the settings that differ from it.
fn read_scenario(args: &Args) -> Result<(String, Vec<(String, String)>), Failure> {
    let shipped = |path: &Path| {
        let mut all = scenario::SHIPPED.into_iter();
        all.find(|(name, _)| path.with_extension("") == Path::new(name) && !path.is_file())
    };
    let text = match args.scenario.as_deref() {
        None => scenario::EMPTY_CLUSTER.to_owned(),
        Some(path) if let Some((_, text)) = shipped(path) => text.to_owned(),
        Some(path) if !path.exists() => {
            let names = scenario::SHIPPED.map(|(name, _)| name).join(", ");
            let message = format!("{}: there is no such file. These are built in: {names}", path.display());
            return Err(Failure::BadInput(message));
        }
        Some(path) => {
            let text = read_text(path)?;
            Scenario::parse(&text)
                .map_err(|errors| Failure::BadInput(mistakes(&path.display().to_string(), &errors)))?;
            text
        }
    };
    let brokers = args.brokers.map(|count| format!("{}={count}", Setting::BROKERS.name));
    let changes = Vec::from_iter(brokers.iter().chain(&args.set).map(String::as_str));
    let settings = scenario::settings(&text, &changes).map_err(|why| Failure::BadInput(format!("--set {why}")))?;
    Ok((text, settings))
}

/// Parses the `--user` arguments. Errors never quote an argument, because it contains a password.
fn users(given: &[String]) -> Result<Users, String> {
    let mut users = Users::default();
    for one in given {
        let (name, password) = one.split_once(':').ok_or("write it as NAME:PASSWORD")?;
        users.add(name, password).map_err(|error| error.to_string())?;
    }
    Ok(users)
}

fn greet(ready: &ServerAddresses) {
    let authority = ready.authority.as_ref().map(|file| format!(" ca {}", file.display()));
    let bootstrap = &ready.bootstrap;
    let page = &ready.page;
    let authority = authority.unwrap_or_default();
    _ = writeln!(io::stdout(), "ready: bootstrap {bootstrap} page {page}{authority}");
    eprintln!(
        "This is a simulated Kafka for tests and classes. Its data ends with it. For a real one, see partitura export."
    );
}

/// Opens and locks an output file without truncating it, so that its content survives until the server has started.
/// Fails if another server holds the lock.
fn create(path: &Path) -> Result<File, Failure> {
    let bad = |why: String| Failure::BadInput(format!("{}: {why}", path.display()));
    let mut options = File::options();
    let file = options.read(true).write(true).create(true).truncate(false).open(path);
    let file = file.map_err(|error| bad(format!("cannot write it: {error}")))?;
    match file.try_lock() {
        Err(TryLockError::WouldBlock) if path.is_file() => Err(bad("a server writes it already".to_owned())),
        _ => Ok(file),
    }
}

fn parse_host(host: &str) -> Result<IpAddr, String> {
    match host {
        "localhost" => Ok(Ipv4Addr::LOCALHOST.into()),
        _ => host.parse().map_err(|_| "write an IP address, or localhost".to_owned()),
    }
}

fn print(verdict: &ServeVerdict, as_json: bool) -> Result<(), Failure> {
    let text = if as_json {
        serde_json::to_string(verdict).map_err(|error| Failure::stdout(error.into()))?
    } else {
        text::of(verdict)
    };
    writeln!(io::stdout(), "{text}").map_err(Failure::stdout)
}

/// Whether the file begins with the magic bytes of a journal of `partitura serve`.
pub(crate) fn is_journal(path: &Path) -> bool {
    let mut start = vec![0; JournalHeader::MAGIC.len()];
    path.is_file()
        && File::open(path)
            .and_then(|mut file| file.read_exact(&mut start))
            .is_ok()
        && start == JournalHeader::MAGIC
}

/// Replays a journal, and prints its verdict.
pub(crate) fn replay(path: &Path, as_json: bool) -> Result<(), Failure> {
    let bad = |message: String| Failure::BadInput(format!("{}: {message}", path.display()));
    let cannot = |error: io::Error| bad(format!("cannot read it: {error}"));
    let mut file = File::open(path).map_err(cannot)?;
    let mut replay = Replay::default();
    let mut piece = vec![0; 1 << 20];
    while let length @ 1.. = file.read(&mut piece).map_err(cannot)? {
        replay.play(&piece[..length]).map_err(bad)?;
    }
    print(&ServeVerdict::from_world(&replay.finish().map_err(bad)?), as_json)
}
