//! `partitura keys`: analyses a file of record keys for partition skew and hot keys.

mod layout;
mod reading;
mod refusal;
mod report;

use crate::end::Failure;
use partitura_engine::client::producer::partitioner_class::NamedPartitioner;
use partitura_keys::{ClientHash, Import, Importer, MAX_PARTITIONS, Partitioner, check, check_assumptions, placed};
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

A few unreadable rows (one, or up to 1 %) are listed and skipped, unless the rows have weights.
Exit status: 0 on success, 2 if the file is rejected.";

const JSON: &str = "

Fields in the --json output.
Weights use the file's units; share_permille is a share of the total key weight, in thousandths.
  top                   the heaviest keys: key (as in the file), rows, weight, share_permille, partition (computed),
                        partitions_in_file (at most 3), in_more_partitions (true if there are more),
                        and partition_then if --partitions has a second number
  keys, rows            the number of distinct keys and the number of records
  rows_without_key      records without a key; excluded from all computed shares
  records_per_second    based on the file's timestamps; null if it has none (rows_per_s: the same as an integer)
  partitions            the partition count used in the calculation
  now                   each partition's share: from the file if it lists partitions, otherwise a copy of the computed field
  in_file               sentences describing the partitions in the file; empty if it has none
  large_key             a note on a key whose share of bytes far exceeds its share of records; otherwise null
  keys_in_several       how many keys appear in more than one partition in the file
  partitioner           the partitioner used; partitioner_source is chosen, recognised or assumed
  computed, then, salted
                        the shares under that partitioner: for the current topic, for the second --partitions count,
                        and with --salt
  hottest, clients      the heaviest key; how many keys other clients place differently from the Java client
  placed_by             the partitioner that explains the file's partitions: murmur2 (Java), consistent_random
                        (librdkafka), …; null if the file lists no partitions or there is no clear match
  placed_partitions     the partition count used to find that match
  placed                the same result as a sentence, with an explanation if no partitioner matches
  sample_warning        why the file may not be representative of the topic, and a command to take an unbiased sample;
                        otherwise null
  ask                   a question if the file has two equally plausible interpretations; otherwise null
  assumed, alternative  assumptions about the file, and the arguments that select the other interpretation;
                        null if nothing was assumed
  format, pattern, has_header, charset, key_field, key_encoding, weight_field, timestamp_field, partition_field
                        how the file was read
  unused_columns        table columns that do not affect the result
  first_records         the first three records: line, text, and the key, partition and weight parsed from each
  schema_ids, schema    the schema IDs the keys were written with, and the effect of a new schema
  bad_rows, bad, bad_shown, blank_lines, notices, more_lines
                        unreadable rows (grouped by reason, with the first few shown), and lines that are not records:
                        blank lines, tool messages and continuations of multi-line values";

/// The number of partitions of a topic now, and the number after a change.
#[derive(Clone, Copy, Debug)]
struct Partitions {
    now: u32,
    then: Option<u32>,
}

/// The default partition count, used if neither the arguments nor the file give one.
const DEFAULT_PARTITIONS: u32 = 6;

/// Parses the current partition count, and optionally a later one: `6` or `6,12`.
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

/// Runs `partitura keys`: reads a dump of keys, and reports how they spread over the partitions.
pub(crate) fn keys(args: &Args) -> Result<(), Failure> {
    // `reading` says how the file was interpreted, and `import` has its keys.
    let (reading, mut import) = read(args)?;
    // If the file has partitions, infer which partitioner has put the keys there.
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

/// Detects the layout from the start of the file, and reads the whole file. Fails if the file seems to be misread.
fn read(args: &Args) -> Result<(Reading, Import), Failure> {
    const START_BYTES: u64 = 64 << 10;
    const MAX_BYTES: u64 = 16 << 30;
    const MAX_BYTES_WITHOUT_KEY: u64 = 16 << 20;
    let name = args.file.display();
    let cannot = |error: io::Error| Failure::BadInput(format!("{name}: cannot read the file: {error}"));
    let too_large = || {
        let limit = "the input is larger than 16 GB, which is the limit. A sample is enough to find hot keys";
        Failure::BadInput(format!("{name}: {limit}"))
    };
    let mut file: Box<dyn Read> = if args.file.as_os_str() == "-" {
        Box::new(io::stdin().lock())
    } else {
        let file = File::open(&args.file).map_err(cannot)?;
        if file.metadata().map_err(cannot)?.len() > MAX_BYTES {
            return Err(too_large());
        }
        Box::new(file)
    };

    let mut start = Vec::new();
    file.by_ref()
        .take(START_BYTES)
        .read_to_end(&mut start)
        .map_err(cannot)?;
    let mut guess = args
        .choice
        .layout(&start)
        .map_err(|message| Failure::BadInput(format!("{name}: {message}")))?;

    let mut importer = Importer::new(guess.layout.clone());
    importer.push(&start);
    let mut chunk = vec![0; START_BYTES as usize];
    loop {
        match file.read(&mut chunk) {
            Ok(0) => break,
            Ok(read) => {
                let progress = importer.push(&chunk[..read]);
                if progress.bytes > MAX_BYTES {
                    return Err(too_large());
                }
                // The check below refuses such an input, which may be endless.
                if progress.bytes > MAX_BYTES_WITHOUT_KEY && progress.bad > 0 && progress.bad == progress.rows {
                    break;
                }
            }
            Err(error) if error.kind() == io::ErrorKind::Interrupted => {}
            Err(error) => return Err(cannot(error)),
        }
    }
    let import = importer.finish();

    // Refuse a result that looks misread, and say which option would correct it.
    let checked = check(&start, &guess.layout, args.choice.source(), &import)
        .and_then(|()| check_assumptions(&start, &mut guess, &import));
    let reading = Reading::of(&guess, &import);
    match checked {
        Ok(()) => Ok((reading, import)),
        Err(refused) => Err(Failure::BadInput(format!(
            "{name}: {}",
            refusal::message(&refused, &guess, &reading, &import.topics)
        ))),
    }
}
