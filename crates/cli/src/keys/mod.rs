//! `partitura keys`: analyses a file of record keys for partition skew and hot keys.

mod layout;
mod reading;
mod refusal;
mod report;

use crate::end::Failure;
use partitura_engine::client::producer::partitioner_class::NamedPartitioner;
use partitura_keys::{ClientHash, Import, Importer, MAX_PARTITIONS, Partitioner, check, placed};
use reading::Reading;
use std::fs::File;
use std::io::{self, Read, Write as _};
use std::path::PathBuf;

/// Analyse a dump of record keys for hot keys and partition skew
///
/// Reads output from kafka-console-consumer, kcat (-J, -K or -f), rpk and sort | uniq -c, as well as JSON, CSV and
/// plain lists, in UTF-8 or UTF-16. Any assumption about the format is printed along with the option that overrides it.
#[derive(Debug, clap::Args)]
#[command(after_help = EXAMPLES, after_long_help = [EXAMPLES, JSON].concat())]
pub(crate) struct Args {
    /// Input file, or - for standard input
    #[arg(value_name = "FILE")]
    file: PathBuf,
    /// Current partition count, and optionally a new count to compare [default: inferred from the file, or 6]
    #[arg(long, value_name = "N[,M]", value_parser = partitions)]
    partitions: Option<Partitions>,
    /// Partitioner, such as default (Java), consistent_random (librdkafka) or sarama [default: inferred from the file,
    /// or Java's]
    #[arg(long, value_name = "NAME", value_parser = partitioner)]
    partitioner: Option<ClientHash>,
    #[command(flatten)]
    choice: layout::LayoutArgs,
    /// Show the effect of salting each key into K shards: key#0, key#1, …
    #[arg(long, value_name = "K", value_parser = clap::value_parser!(u32).range(1..=1000))]
    salt: Option<u32>,
    /// Salt only this many of the hottest keys [default: all]
    #[arg(long, value_name = "COUNT", requires = "salt")]
    salted: Option<usize>,
    /// Number of keys to list [default: 10, or 1000 with --json]
    #[arg(long, value_name = "COUNT")]
    top: Option<usize>,
    /// Print JSON (see --help for the fields)
    #[arg(long)]
    json: bool,
}

const EXAMPLES: &str = "\
Examples:
  kafka-console-consumer … --formatter-property print.key=true | partitura keys -
  partitura keys clicks.csv --partitions 6,12 --key ad_id --weight clicks
  partitura keys events.jsonl --key user.id --timestamp ts --salt 8 --top 3
  partitura keys orders.txt --format 'Topic %t [%p] at offset %o: key %k: %s' --as long

A few unreadable rows (one, or up to 1 %) are listed and skipped. Exit status: 0 for an answer, 2 if the file is refused.";

const JSON: &str = "

The object of --json. Weights are numbers as in the file; a share_permille is a part of all keys' weight, in thousandths.
  top                   the heaviest keys: key (as in the file), rows, weight, share_permille, partition (computed),
                        partitions_in_file (at most 3), and partition_then if --partitions has a second number
  keys, rows            how many different keys, and how many records
  rows_without_key      records without a key; they are in no computed share
  records_per_second    by the times in the file; null without times (rows_per_s: the same in whole records)
  partitions            how many partitions were computed with
  now                   the shares of the partitions: those in the file if it has partitions, and else as in computed
  in_file               what the partitions in the file show, in sentences; empty if it has none
  large_key             a sentence about a key with far more of the bytes than of the records; else null
  keys_in_several       how many keys are in more than one partition of the file
  partitioner           the partitioner that was computed with; partitioner_source is chosen, recognised or assumed
  computed, then, salted
                        the shares with that partitioner: as the topic is, with the second number of --partitions, with --salt
  hottest, clients      the heaviest key; how many keys other clients put elsewhere than Java's
  placed_by             whose rule put the records into the partitions that the file has: murmur2 (Java), consistent_random
                        (librdkafka), …; null without partitions in the file, and when no rule is clear
  placed_partitions     with how many partitions that was found out
  placed                the same in a sentence, with what it means if no rule fits
  sample_warning        why the file may not represent the topic, and the command for a fair sample; else null
  ask                   a question, if two readings of the file are about as likely; else null
  assumed, alternative  what was assumed about the file, and the arguments for the other reading; null if nothing was
  format, pattern, has_header, charset, key_field, key_encoding, weight_field, timestamp_field, partition_field
                        how the file was read
  unused_columns        the columns of a table that have no part in the answer
  first_records         the first three records: line, text, and the key, partition and weight read from it
  schema_ids, schema    the ids of the schemas with which the keys were written, and what a new one does
  bad_rows, bad, bad_shown, blank_lines, notices, more_lines
                        rows that could not be read, by reason and the first of them; lines that are none: empty ones, what a
                        tool says about itself, and lines that go on with a value";

/// The number of partitions of a topic now, and the number after a change.
#[derive(Clone, Copy, Debug)]
struct Partitions {
    now: u32,
    then: Option<u32>,
}

/// The default partition count, used if neither the arguments nor the file give one.
const DEFAULT_PARTITIONS: u32 = 6;

fn partitions(text: &str) -> Result<Partitions, String> {
    let number = |text: &str| {
        let number = text
            .trim()
            .parse()
            .ok()
            .filter(|number| (1..=MAX_PARTITIONS).contains(number));
        number.ok_or_else(|| format!("expected a number from 1 to {MAX_PARTITIONS}, or two separated by a comma"))
    };
    match text.split_once(',') {
        None => Ok(Partitions {
            now: number(text)?,
            then: None,
        }),
        Some((now, then)) => Ok(Partitions {
            now: number(now)?,
            then: Some(number(then)?),
        }),
    }
}

/// Finds a hash by a name that `partitioner.class` takes, or by the name that the report gives it.
fn partitioner(name: &str) -> Result<ClientHash, String> {
    let class = NamedPartitioner::all().find(|class| class.name == name);
    let mut all = ClientHash::ALL.into_iter();
    let by_name = all.clone().find(|hash| hash.name() == name);
    let by_class = || all.find(|hash| Some(hash.key_hash()) == class.and_then(|class| class.by_key.hash()));
    by_name.or_else(by_class).ok_or_else(|| {
        let hashing = NamedPartitioner::all().filter(|class| class.by_key.hash().is_some());
        let names: Vec<&str> = hashing.map(|class| class.name).collect();
        format!("name a partitioner that hashes the key: {}", names.join(", "))
    })
}

impl Args {
    /// The number of keys to list.
    fn max_keys(&self) -> usize {
        self.top.unwrap_or(if self.json { 1000 } else { 10 })
    }
}

pub(crate) fn keys(args: &Args) -> Result<(), Failure> {
    let (reading, mut import) = read(args)?;
    let placed = placed(
        &import.keys,
        &import.key_partitions,
        args.partitions.map(|asked| asked.now),
    );
    let partitioner = Partitioner::new(args.partitioner, placed.as_ref());
    import.keys.set_partitioner(partitioner.hash);
    let report = report::Report::of(args, reading, &import, placed.as_ref(), partitioner);
    let text = if args.json {
        serde_json::to_string_pretty(&report).map_err(|error| Failure::stdout(error.into()))? + "\n"
    } else {
        report.table()
    };
    io::stdout().lock().write_all(text.as_bytes()).map_err(Failure::stdout)
}

/// Detects the layout from the start of the file, reads the whole file, and checks the result.
fn read(args: &Args) -> Result<(Reading, Import), Failure> {
    const START_BYTES: u64 = 64 << 10;
    let name = args.file.display();
    let cannot = |error: io::Error| Failure::BadInput(format!("{name}: cannot read the file: {error}"));
    let mut file: Box<dyn Read> = if args.file.as_os_str() == "-" {
        Box::new(io::stdin().lock())
    } else {
        Box::new(File::open(&args.file).map_err(cannot)?)
    };

    let mut start = Vec::new();
    file.by_ref()
        .take(START_BYTES)
        .read_to_end(&mut start)
        .map_err(cannot)?;
    let guess = args
        .choice
        .layout(&start)
        .map_err(|message| Failure::BadInput(format!("{name}: {message}")))?;

    let mut importer = Importer::new(guess.layout.clone());
    importer.push(&start);
    let mut chunk = vec![0; START_BYTES as usize];
    loop {
        match file.read(&mut chunk) {
            Ok(0) => break,
            Ok(read) => importer.push(&chunk[..read]),
            Err(error) if error.kind() == io::ErrorKind::Interrupted => continue,
            Err(error) => return Err(cannot(error)),
        };
    }
    let import = importer.finish();

    let reading = Reading::of(&guess, &import);
    match check(&start, &guess.layout, args.choice.source(), &import) {
        Ok(()) => Ok((reading, import)),
        Err(refused) => Err(Failure::BadInput(format!(
            "{name}: {}",
            refusal::message(&refused, &guess.layout, &reading)
        ))),
    }
}
