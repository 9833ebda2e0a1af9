//! `partitura advise`: checks a real cluster from the output of its tools and its configuration files, as the page
//! *Your cluster* does.

mod text;

use crate::end::Failure;
use partitura_advisor::proof::Verdict;
use partitura_advisor::read::MAX_BYTES;
use partitura_advisor::remedy::Advice;
use partitura_advisor::{Choices, Report, Session};
use partitura_run::trial::Trial;
use rayon::prelude::*;
use std::fs::File;
use std::io::{self, Read, Write};
use std::path::{Path, PathBuf};

/// Diagnose a real cluster: outages, consumer lag, single points of failure and risky settings
///
/// Reads the output of Kafka's tools, kcat and rpk, as well as Compose files, Strimzi resources, Helm values and broker
/// or client configs. Multiple files are combined. Each risk is simulated 20 times, with and without its fix.
///
/// Exit status: 0 if healthy, 1 if a problem is found or a risk is confirmed, 2 if a file is rejected.
#[derive(Debug, clap::Args)]
pub(crate) struct Args {
    /// Input files, or - for standard input
    #[arg(value_name = "FILE", required = true)]
    files: Vec<PathBuf>,
    /// Print JSON
    #[arg(long)]
    json: bool,
    /// Spring or Quarkus profile [default: the active one]
    #[arg(long, value_name = "NAME")]
    profile: Option<String>,
    /// Seconds between two readings of a group [default: taken from a pasted sleep command, or 60]
    #[arg(long, value_parser = clap::value_parser!(u32).range(1..))]
    seconds: Option<u32>,
    /// Assume that Java and librdkafka producers write to the same topic
    #[arg(long)]
    two_hashes: bool,
    /// Also answer the "What if" questions for this topic
    #[arg(long, value_name = "TOPIC", conflicts_with = "json")]
    what_if: Option<String>,
    /// Consumer group to use when simulating fixes and "What if" [default: the one with the largest lag]
    #[arg(long, value_name = "NAME")]
    group: Option<String>,
    /// Instead of the report, print a Compose file for the brokers and this topic
    #[arg(long, value_name = "TOPIC", conflicts_with_all = ["json", "what_if"])]
    compose: Option<String>,
}

pub(crate) fn advise(args: &Args) -> Result<(), Failure> {
    let report = session(args)?.report();
    let topic = |name: &String| {
        let known = report.state.placed_topics().find(|topic| topic.name == *name);
        known.ok_or_else(|| Failure::BadInput(format!("the files do not describe the topic {name}")))
    };
    let asked = args.what_if.as_ref().map(topic).transpose()?;
    let is_read = |group: &String| {
        let mut loads = report.groups.iter();
        loads.any(|load| load.group == *group && asked.is_none_or(|topic| topic.name == load.topic))
    };
    if let Some(group) = args.group.as_ref().filter(|group| !is_read(group)) {
        let in_topic = if asked.is_some() { " in that topic" } else { "" };
        return Err(Failure::BadInput(format!(
            "the files have no offsets of the group {group}{in_topic}"
        )));
    }
    let (text, is_unwell) = if let Some(name) = &args.compose {
        (partitura_advisor::compose_file(&report, topic(name)?), false)
    } else {
        let verdicts = verdicts(&report);
        let advice = advice(&report);
        let text = if args.json {
            report.to_json(&verdicts, &advice) + "\n"
        } else {
            text::render(&report, &verdicts, &advice, asked)
        };
        (
            text,
            report.now.is_unhealthy() || verdicts.iter().any(Verdict::is_confirmed),
        )
    };
    // A broken pipe must not hide the exit status of an unhealthy cluster.
    match io::stdout().write_all(text.as_bytes()).map_err(Failure::stdout) {
        Ok(()) | Err(Failure::BrokenPipe) => {}
        Err(failure) => return Err(failure),
    }
    let refused = report.receipts.iter().filter(|receipt| receipt.refusal.is_some());
    let refused: Vec<String> = refused.map(|receipt| text::receipt(receipt).join("\n")).collect();
    if !refused.is_empty() {
        return Err(Failure::BadInput(refused.join("\n")));
    }
    if is_unwell { Err(Failure::CheckFailed) } else { Ok(()) }
}

fn session(args: &Args) -> Result<Session, Failure> {
    let mut session = Session::default();
    session.choices = Choices {
        topic: args.what_if.clone(),
        group: args.group.clone(),
        seconds: args.seconds,
        has_two_hashes: args.two_hashes,
    };
    for path in &args.files {
        let name = path.to_string_lossy();
        match bytes_of(path) {
            Ok(bytes) => session.add(&bytes, Some(&*name).filter(|name| *name != "-")),
            Err(error) => session.add_unreadable(&name, &format!("It cannot be opened: {error}.")),
        }
    }
    if let Some(profile) = &args.profile {
        session
            .choose_profile(profile)
            .map_err(|message| Failure::BadInput(format!("--profile: {message}")))?;
    }
    Ok(session)
}

/// Reads a file, or standard input for `-`. Stops after `MAX_BYTES + 1` bytes, so that the advisor can detect and
/// refuse a file that is too large.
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

fn advice(report: &Report) -> Vec<Advice> {
    let advise = |diagnosis| report.advise(diagnosis, |trials| trials.par_iter().map(Trial::play).collect());
    report.simulated_problems().into_iter().map(advise).collect()
}

fn verdicts(report: &Report) -> Vec<Verdict> {
    let prove = |risk| report.prove(risk, |trials| trials.into_par_iter().map(Trial::play).collect());
    report.risks.iter().map(prove).collect()
}
