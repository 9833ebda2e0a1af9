//! `partitura serve`: lets real Kafka clients connect to the simulated cluster.

mod text;

use crate::end::Failure;
use crate::input::{check_not_overwritten, parse_scenario, read_text};
use partitura_engine::setup::Setting;
use partitura_lesson::journal::{JournalHeader, Replay};
use partitura_serve::{Certificate, ServeLimits, ServeOptions, ServeVerdict, ServerAddresses, Users, scenario};
use std::ffi::OsString;
use std::fs::{File, TryLockError};
use std::io::{self, Read as _, Write as _};
use std::net::{IpAddr, Ipv4Addr};
use std::path::{Path, PathBuf};

/// Start simulated brokers for real Kafka clients, and report what happened to their records
///
/// Intended for testing and teaching: no data is kept after exit. Exits with a non-zero status if the command fails or
/// an acknowledged record is lost.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Example: partitura serve failover -- npm test\n\ndocs/reference/serve.md describes the HTTP API, the verdict and the limits."
)]
pub(crate) struct Args {
    /// Scenario file, or one of: failover, clean-restart, silent-leader, lost-answer, isolated-leader
    scenario: Option<PathBuf>,
    /// Number of brokers [default: the scenario's, or 3]
    #[arg(long, value_name = "N")]
    brokers: Option<u8>,
    /// Port of the first broker; the others use consecutive ports. Use 0 to pick free ports
    #[arg(long, default_value_t = 9092)]
    port: u16,
    /// Address to listen on. With 0.0.0.0, any Kafka client on the network can read and write records
    #[arg(long, default_value = "127.0.0.1", value_parser = parse_host)]
    host: IpAddr,
    /// Host name to advertise to clients [default: the address the client connected to]
    #[arg(long, value_name = "HOST", env = "PARTITURA_ADVERTISE")]
    advertise: Option<String>,
    /// Address for the web app and HTTP API, so that others can watch while the Kafka ports stay closed [default: --host]
    #[arg(long, value_name = "ADDRESS", value_parser = parse_host)]
    http_host: Option<IpAddr>,
    /// Port for the web app and HTTP API [default: --port plus 100, or any free port]
    #[arg(long, value_name = "PORT")]
    http_port: Option<u16>,
    /// Bearer token for full access to the HTTP API. With either token set, this machine needs one, too [default: random]
    #[arg(long, env = "PARTITURA_TOKEN", hide_env_values = true)]
    token: Option<String>,
    /// Bearer token of the read-only link, with which other machines can only watch [default: random]
    #[arg(
        long,
        value_name = "TOKEN",
        env = "PARTITURA_READ_ONLY_TOKEN",
        hide_env_values = true
    )]
    read_only_token: Option<String>,
    /// Add a user and require SASL PLAIN, SCRAM-SHA-256 or SCRAM-SHA-512 (repeatable)
    #[arg(long, value_name = "NAME:PASSWORD", allow_hyphen_values = true)]
    user: Vec<String>,
    /// Enable TLS with a temporary certificate. The CA file's path is printed at startup and set in PARTITURA_CA_FILE
    #[arg(long)]
    tls: bool,
    /// Enable TLS with this PEM certificate chain, also for the web app and HTTP API
    #[arg(long, value_name = "FILE", requires = "tls_key")]
    tls_cert: Option<PathBuf>,
    /// PEM private key for --tls-cert
    #[arg(long, value_name = "FILE", requires = "tls_cert")]
    tls_key: Option<PathBuf>,
    /// Serve the web app from this directory instead of the embedded copy
    #[arg(long, value_name = "DIR")]
    page: Option<PathBuf>,
    /// Override a setting, such as num.partitions=6 (repeatable)
    #[arg(long, value_name = "NAME=VALUE")]
    set: Vec<String>,
    /// Save a journal for `partitura run` to replay. It includes record keys
    #[arg(long, value_name = "FILE")]
    journal: Option<PathBuf>,
    /// Write the verdict to this file as JSON
    #[arg(long, value_name = "FILE")]
    verdict: Option<PathBuf>,
    /// Print the verdict as a final line of JSON
    #[arg(long)]
    json: bool,
    /// Reject writes while memory use exceeds this limit
    #[arg(long, value_name = "MB", default_value_t = ServeLimits::default().memory_bytes / MB)]
    max_memory: u64,
    /// Reject writes once the temporary record file reaches this size
    #[arg(long, value_name = "MB", default_value_t = ServeLimits::default().payload_bytes / MB)]
    max_disk: u64,
    /// Reject writes once the journal reaches this size
    #[arg(long, value_name = "MB", default_value_t = ServeLimits::default().journal_bytes / MB)]
    max_journal: u64,
    /// Command to run with KAFKA_BOOTSTRAP_SERVERS, PARTITURA_URL and PARTITURA_TOKEN set. The server stops when it exits
    #[arg(last = true)]
    command: Vec<OsString>,
}

const MB: u64 = 1_000_000;

/// Runs `partitura serve`: offers the simulated cluster to real Kafka clients, and then prints the verdict on their
/// records. With a command in the arguments, also runs that command against the cluster.
pub(crate) fn serve(args: &Args) -> Result<(), Failure> {
    let scenario = read_scenario(args)?;
    let users = users(&args.user).map_err(|why| Failure::BadInput(format!("--user: {why}")))?;
    if let Some(folder) = args.page.as_ref().filter(|folder| !folder.join("index.html").is_file()) {
        return Err(Failure::BadInput(format!(
            "--page {}: index.html not found",
            folder.display()
        )));
    }

    let given_certificate = args.tls_cert.clone().zip(args.tls_key.clone());
    let given_certificate = given_certificate.map(|(chain, key)| Certificate::Given { chain, key });
    let mut used = Vec::from_iter([&args.scenario, &args.tls_cert, &args.tls_key].into_iter().flatten());
    for output in args.verdict.iter().chain(&args.journal) {
        used.iter().try_for_each(|other| check_not_overwritten(other, output))?;
        used.push(output);
    }
    let verdict_file = args.verdict.as_deref().map(create).transpose()?;
    let options = ServeOptions {
        scenario,
        host: args.host,
        advertised_host: args.advertise.clone(),
        port: args.port,
        http_host: args.http_host,
        http_port: args.http_port,
        token: args.token.clone(),
        read_only_token: args.read_only_token.clone(),
        // With `--tls` but no certificate, the server generates one.
        tls: given_certificate.or(args.tls.then_some(Certificate::Made)),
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
        if let Some(file) = &verdict_file {
            _ = file.set_len(0);
        }
        greet(ready, args);
    };
    let served = partitura_serve::serve(options, on_ready).map_err(|error| Failure::BadInput(error.to_string()))?;
    if let Some(file) = verdict_file {
        serde_json::to_writer_pretty(file, &served.verdict)
            .map_err(|error| Failure::writing("the file of the verdict", error.into()))?;
    }
    // `served.status` is the exit status of the command, if there was one.
    if served.status.is_some() {
        // The command's output may end in the middle of a line.
        _ = writeln!(io::stdout());
    }

    // A failed command or lost records decide the exit status, rather than an error in printing.
    let printed = print(&served.verdict, args.json);
    match served.status.filter(|status| !status.success()) {
        Some(status) => {
            eprintln!("partitura: the command failed ({status})");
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
    // A built-in scenario can be named with or without an extension. A file of that name takes precedence.
    let shipped = |path: &Path| {
        let mut all = scenario::SHIPPED.into_iter();
        all.find(|(name, _)| path.with_extension("") == Path::new(name) && !path.is_file())
    };
    let text = match args.scenario.as_deref() {
        None => scenario::EMPTY_CLUSTER.to_owned(),
        Some(path) if let Some((_, text)) = shipped(path) => text.to_owned(),
        Some(path) if !path.exists() => {
            let names = scenario::SHIPPED.map(|(name, _)| name).join(", ");
            let message = format!("{}: no such file. Built-in scenarios: {names}", path.display());
            return Err(Failure::BadInput(message));
        }
        Some(path) => {
            let text = read_text(path)?;
            // Parsed only to report its mistakes and what is left out, with the name of the file.
            parse_scenario(path, &text)?;
            text
        }
    };
    // `--brokers N` is short for `--set brokers=N`.
    let brokers = args.brokers.map(|count| format!("{}={count}", Setting::BROKERS.name));
    let changes = Vec::from_iter(brokers.iter().chain(&args.set).map(String::as_str));
    let settings = scenario::settings(&text, &changes).map_err(|why| Failure::BadInput(format!("--set {why}")))?;
    Ok((text, settings))
}

/// Parses the `--user` arguments. Errors never quote an argument, because it contains a password.
fn users(given: &[String]) -> Result<Users, String> {
    let mut users = Users::default();
    for one in given {
        let (name, password) = one.split_once(':').ok_or("expected NAME:PASSWORD")?;
        users.add(name, password).map_err(|error| error.to_string())?;
    }
    Ok(users)
}

fn greet(ready: &ServerAddresses, args: &Args) {
    let authority = ready.authority.as_ref().map(|file| format!(" ca {}", file.display()));
    let bootstrap = &ready.bootstrap;
    let page = &ready.page;
    let authority = authority.unwrap_or_default();
    _ = writeln!(io::stdout(), "ready: bootstrap {bootstrap} page {page}{authority}");
    let http_host = args.http_host.unwrap_or(args.host);
    // Others reach a loopback address only through a tunnel, for which the user sets a token.
    if !http_host.is_loopback() || args.token.is_some() || args.read_only_token.is_some() {
        eprintln!("Read-only link, for others to watch: {}", ready.read_only_page);
    }
    if args.host.is_unspecified() && args.advertise.is_none() {
        eprintln!("For links that work on other machines, pass this machine's address as --advertise.");
    } else if http_host.is_unspecified() && args.advertise.is_none() {
        eprintln!("For links that work on other machines, pass this machine's address as --http-host.");
    }
    if !args.host.is_loopback() && args.user.is_empty() {
        eprintln!("Any Kafka client that reaches these ports can read and write. --http-host opens only the page.");
    }
    eprintln!(
        "This is a simulated Kafka for testing and teaching. No data is kept after exit. For a real cluster, see partitura export."
    );
}

/// Opens and locks an output file without truncating it, so that its content survives until the server has started.
/// Fails if another server holds the lock.
fn create(path: &Path) -> Result<File, Failure> {
    let bad = |why: String| Failure::BadInput(format!("{}: {why}", path.display()));
    let mut options = File::options();
    let file = options.read(true).write(true).create(true).truncate(false).open(path);
    let file = file.map_err(|error| bad(format!("cannot write the file: {error}")))?;
    match file.try_lock() {
        Err(TryLockError::WouldBlock) if path.is_file() => Err(bad("in use by another server".to_owned())),
        _ => Ok(file),
    }
}

fn parse_host(host: &str) -> Result<IpAddr, String> {
    match host {
        "localhost" => Ok(Ipv4Addr::LOCALHOST.into()),
        _ => host
            .parse()
            .map_err(|_| "expected an IP address or localhost".to_owned()),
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
    let cannot = |error: io::Error| bad(format!("cannot read the file: {error}"));
    let mut file = File::open(path).map_err(cannot)?;
    let mut replay = Replay::default();
    let mut piece = vec![0; 1 << 20];
    while let length @ 1.. = file.read(&mut piece).map_err(cannot)? {
        replay.play(&piece[..length]).map_err(bad)?;
    }
    print(&ServeVerdict::from_world(&replay.finish().map_err(bad)?), as_json)
}
