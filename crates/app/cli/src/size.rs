//! `partitura size`: the calculator *How big a cluster?*

use crate::end::Failure;
use clap::{Arg, ArgMatches, Command};
use partitura_format::{THIN_SPACE, four_digits_rounded};
use partitura_sizing::{
    BrokerBar, BrokerResource, ClusterSize, PlayableRun, SizingInput, SizingInputs, WhiteboardStep,
};
use serde_json::{Map, Value, json};
use std::io::{self, Write as _};

/// Estimate the brokers, partitions, consumers and disks needed for a topic
///
/// Disks are sized for the average load. Everything else is sized for peak load with one broker down.
#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES, after_long_help = [EXAMPLES, JSON].concat())]
pub(crate) struct Args {
    /// Show round numbers and talking points instead of exact formulas
    #[arg(long)]
    whiteboard: bool,
    /// Print JSON (see --help for the fields)
    #[arg(long, conflicts_with = "whiteboard")]
    json: bool,
    #[command(flatten)]
    options: InputOptions,
}

const EXAMPLES: &str = "\
Examples:
  partitura size --rate 50000 --record-bytes 1000 --groups 2 --processing-ms 2
  partitura size --rate 5e6 --record-bytes 20 --retention-days 0.5 --whiteboard

1 kB is 1000 bytes. Exit status: 0 on success, 2 on invalid input.";

const JSON: &str = "

Fields in the --json output:
  inputs                          the value of each option, with - replaced by _ in its name
  verdict                         the opening sentences of the text output
  brokers, partitions, consumers  the result; the consumer count is per group
  brokers_set_by                  copies, or a key of brokers_for
  partitions_set_by               work, reads, writes or brokers
  brokers_for                     how many brokers each resource requires
  stored_bytes, disk_bytes        totals across all brokers, excluding and including free space
  network_in_bytes_per_s          peak total across all brokers; likewise network_out_bytes_per_s
  dollars_per_month               disk cost
  formulas                        each step: name, value, words, numbers
  whiteboard                      each step: write, say
  play                            summary, and a link for the page or partitura run (null if it cannot be simulated)";

/// The inputs of the sizing calculator as command-line options, one for each `SizingInput`.
#[derive(Debug)]
struct InputOptions(SizingInputs);

/// Builds the command-line option for one input of the sizing calculator. Thin spaces in numbers become plain spaces.
fn option(input: &'static SizingInput) -> Arg {
    let help = format!("{}: {} [default: {}]", input.label, input.range(), input.default).replace(THIN_SPACE, " ");
    let source = input.source.map(|source| format!(" {}: {}", source.name, source.url));
    let long_help = format!("{help}\n{}{}", input.origin, source.unwrap_or_default());
    Arg::new(input.name)
        // Without its `string` feature, clap takes only `'static` names. The options are built once, so leaking the
        // name is harmless.
        .long(&*input.name.replace('_', "-").leak())
        .value_name("N")
        .help_heading(input.section.title())
        .help(help)
        .long_help(long_help.trim_end().to_owned())
        .allow_negative_numbers(true)
        .value_parser(|text: &str| input.parse(text).map_err(|problem| problem.replace(THIN_SPACE, " ")))
}

impl clap::Args for InputOptions {
    fn augment_args(command: Command) -> Command {
        command.args(SizingInput::ALL.iter().map(option))
    }

    fn augment_args_for_update(command: Command) -> Command {
        Self::augment_args(command)
    }
}

impl clap::FromArgMatches for InputOptions {
    fn from_arg_matches(matches: &ArgMatches) -> Result<Self, clap::Error> {
        let mut options = Self(SizingInputs::default());
        options.update_from_arg_matches(matches)?;
        Ok(options)
    }

    fn update_from_arg_matches(&mut self, matches: &ArgMatches) -> Result<(), clap::Error> {
        for input in SizingInput::ALL {
            if let Some(&value) = matches.get_one(input.name) {
                input.set(&mut self.0, value);
            }
        }
        Ok(())
    }
}

pub(crate) fn size(args: &Args) -> Result<(), Failure> {
    let size = ClusterSize::new(args.options.0);
    let output = if args.json {
        format!("{:#}", to_json(&size))
    } else {
        to_text(&size, args.whiteboard).replace(THIN_SPACE, " ")
    };
    writeln!(io::stdout(), "{output}").map_err(Failure::stdout)
}

/// Returns a summary of a run that simulates the sized cluster, and the link to that run. If no run fits, returns the
/// reason and no link.
fn play(size: &ClusterSize) -> (String, Option<String>) {
    let played = PlayableRun::new(size).and_then(|run| Ok((run.summary(), Some(format!("#{}", run.fragment()?)))));
    played.unwrap_or_else(|refusal| (refusal, None))
}

/// Formats the size of a cluster with its inputs and its derivation: the rough calculation for a whiteboard if
/// `is_whiteboard`, and otherwise the formulas.
fn to_text(size: &ClusterSize, is_whiteboard: bool) -> String {
    let metrics = size
        .metrics()
        .map(|one| format!("  {:<19}{}, {}", one.name, one.value, one.detail));
    let inputs = SizingInput::ALL.iter();
    let inputs = inputs.map(|input| format!("  {:<24}{}", input.label, four_digits_rounded(input.get(&size.inputs))));
    // A run that simulates this cluster. If none fits, the summary says why, and there is no link.
    let (summary, link) = play(size);
    let parts = [
        size.verdict(),
        metrics.join("\n"),
        section("What fills the brokers", size.broker_bars().iter().map(bar)),
        section("Inputs", inputs),
        if is_whiteboard {
            whiteboard(size)
        } else {
            formulas(size)
        },
        section(&summary, link.iter().map(|link| format!("  partitura run '{link}'"))),
    ];
    parts.join("\n\n")
}

fn section(title: &str, lines: impl Iterator<Item = String>) -> String {
    lines.fold(title.to_owned(), |text, line| text + "\n" + &line)
}

fn bar(bar: &BrokerBar) -> String {
    const WIDTH: usize = 30;
    let filled = "█".repeat((bar.share * WIDTH as f64).round() as usize);
    let mark = if bar.is_decisive { "  ← sets the number" } else { "" };
    format!("  {:<19}{filled:·<WIDTH$}  {}{mark}", bar.name, bar.value)
}

fn formulas(size: &ClusterSize) -> String {
    let steps = size.formulas().into_iter();
    let steps = steps.map(|step| format!("  {}: {}\n    {} = {}", step.name, step.words, step.numbers, step.value));
    format!("{}\n\n{}", section("Exact", steps), ClusterSize::CAVEAT)
}

fn whiteboard(size: &ClusterSize) -> String {
    let steps = size.whiteboard().into_iter().zip(1..);
    let steps = steps.map(|(step, number)| format!("  {number}. {}\n     “{}”", step.write, step.say));
    format!("{}\n\n{}", section("On a whiteboard", steps), WhiteboardStep::ADVICE)
}

/// Returns the size of a cluster with its inputs and its derivation, for `--json`.
fn to_json(size: &ClusterSize) -> Value {
    let need = |resource: BrokerResource| (resource.name().to_owned(), size.brokers_for(resource).into());
    // A run that simulates this cluster. If none fits, the summary says why, and there is no link.
    let (summary, link) = play(size);
    json!({
        "inputs": size.inputs,
        "verdict": size.verdict(),
        "brokers": size.brokers,
        "partitions": size.partitions,
        "consumers": size.consumers,
        // If no resource needs more brokers, their number is the replication factor.
        "brokers_set_by": size.brokers_set_by().map_or("copies", BrokerResource::name),
        "partitions_set_by": size.partitions_reason(),
        "brokers_for": Map::from_iter(BrokerResource::ALL.map(need)),
        "stored_bytes": size.load.stored,
        "disk_bytes": size.load.disk,
        "network_in_bytes_per_s": size.load.network_in,
        "network_out_bytes_per_s": size.load.network_out,
        "dollars_per_month": size.load.cost,
        "formulas": size.formulas(),
        "whiteboard": size.whiteboard(),
        "play": { "summary": summary, "link": link },
    })
}
