//! `partitura import`: reads the output of `kafka-topics --describe`, as the dialog *Import a cluster* does.

use crate::end::Failure;
use partitura_import::{COMMAND, Cluster, MAX_BYTES, Report, Statement};
use std::fs::File;
use std::io::{self, Read, Write};
use std::path::{Path, PathBuf};

/// Read `kafka-topics --describe`: what is offline or under-replicated now, and what stops if a broker fails
///
/// Exit status: 0 if all partitions are online and fully replicated, 1 if not, 2 if the text is refused.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    /// The output of `kafka-topics --describe`, or - for standard input
    file: PathBuf,
    /// Print JSON
    #[arg(long)]
    json: bool,
    /// Instead of the report, print the link that opens this topic in the simulator
    #[arg(long, value_name = "TOPIC", conflicts_with = "json")]
    link: Option<String>,
}

/// Prints a report on the cluster, and fails if it is not healthy. With `--link`, prints a link to a run of that topic.
pub(crate) fn import(args: &Args) -> Result<(), Failure> {
    let bad = |message: String| Failure::BadInput(format!("{}: {message}", args.file.display()));
    let bytes = bytes_of(&args.file).map_err(|error| bad(format!("cannot read the file: {error}")))?;
    let cluster =
        Cluster::read(&bytes).map_err(|refusal| bad(format!("{refusal}\nGive it the output of: {COMMAND}")))?;
    if let Some(topic) = &args.link {
        let fragment = cluster.link_to(topic).map_err(bad)?;
        return writeln!(io::stdout(), "#{fragment}").map_err(Failure::stdout);
    }

    let report = Report::new(&cluster);
    let text = if args.json {
        serde_json::to_string_pretty(&report).expect("a report has only strings as keys")
    } else {
        lines(&report).join("\n")
    };
    match writeln!(io::stdout(), "{text}").map_err(Failure::stdout) {
        // A broken pipe must not hide the exit status of an unhealthy cluster.
        Ok(()) | Err(Failure::BrokenPipe) if !report.is_healthy() => Err(Failure::CheckFailed),
        written => written,
    }
}

/// Reads a file, or standard input for `-`. Stops one byte after the limit, so that a larger file is refused.
fn bytes_of(path: &Path) -> io::Result<Vec<u8>> {
    let source: Box<dyn Read> = if path == Path::new("-") {
        Box::new(io::stdin())
    } else {
        Box::new(File::open(path)?)
    };
    let mut bytes = Vec::new();
    source.take(MAX_BYTES as u64 + 1).read_to_end(&mut bytes)?;
    Ok(bytes)
}

/// Formats the report: the cluster's state, the effect of each broker's failure, and the assumptions.
fn lines(report: &Report) -> Vec<String> {
    let line = |statement: Statement| {
        format!("  {} {}", statement.text, statement.partitions)
            .trim_end()
            .to_owned()
    };
    let mut lines = vec![format!("Now: {}", report.summary())];
    lines.extend(report.now().into_iter().map(line));
    for failure in &report.failures {
        lines.push(format!("\nIf broker {} fails", failure.broker));
        lines.extend(failure.statements().into_iter().map(line));
    }
    lines.push("\nAssumptions".to_owned());
    lines.extend(report.assumptions.iter().map(|sentence| format!("  {sentence}")));
    lines
}
