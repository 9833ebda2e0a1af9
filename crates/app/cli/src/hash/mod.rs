//! `partitura hash`: the partitions of keys.

mod by_client;
mod by_java;

use crate::encoding;
use crate::end::Failure;
use partitura_engine::base::KeyEncoding;
use partitura_keys::{decode_key, schema_id};
use std::borrow::Cow;
use std::io::{self, BufRead, BufWriter, Read as _, Write};

/// Show which partition a key maps to
///
/// Kafka's default partitioner hashes the key's bytes with murmur2, clears the sign bit, and takes the result modulo
/// the partition count.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "\
Examples:
  partitura hash --partitions 4 match-7
  partitura hash --partitions 12 --as long 42
  partitura hash --partitions 6 --clients user-2",
    after_long_help = by_client::HELP
)]
pub(crate) struct Args {
    /// Number of partitions in the topic
    #[arg(long, value_name = "N", value_parser = partitions, allow_negative_numbers = true)]
    partitions: u32,
    /// Key encoding. Partitioners hash bytes, so the number 42 and the string "42" are different keys
    #[arg(long = "as", value_name = "KIND", value_parser = encoding::parser(), default_value = "text")]
    written_as: KeyEncoding,
    /// Compare JavaScript, Python, Java, Go and Rust clients, and show how to make them agree
    #[arg(long)]
    clients: bool,
    /// Print JSON
    #[arg(long)]
    json: bool,
    /// Keys to hash, or - to read one per line from standard input
    #[arg(value_name = "KEY", required = true, allow_negative_numbers = true)]
    keys: Vec<String>,
}

/// A key as written on the command line, with its bytes.
struct Key<'a> {
    written: &'a str,
    encoding: KeyEncoding,
    bytes: Cow<'a, [u8]>,
}

impl<'a> Key<'a> {
    fn of(written: &'a str, encoding: KeyEncoding) -> Result<Self, String> {
        let bytes = decode_key(encoding, written)?;
        Ok(Self {
            written,
            encoding,
            bytes,
        })
    }

    /// The key's bytes in hexadecimal. `None` if the key is given as plain text.
    fn hex(&self) -> Option<String> {
        let hex = || self.bytes.iter().map(|byte| format!("{byte:02x}")).collect();
        (self.encoding != KeyEncoding::Text).then(hex)
    }

    /// Formats the key in quotes, followed by its encoding and bytes unless it is given as plain text.
    fn shown(&self) -> io::Result<String> {
        let quoted = serde_json::to_string(self.written)?;
        Ok(match self.hex() {
            Some(hex) => format!("{quoted} as {}: {hex}", self.encoding.name()),
            None => quoted,
        })
    }

    /// The schema id in a key that is given as hex or Base64, if its bytes look like the Schema Registry wire format.
    fn schema_id(&self) -> Option<u32> {
        let is_raw = matches!(self.encoding, KeyEncoding::Hex | KeyEncoding::Base64);
        if is_raw { schema_id(&self.bytes) } else { None }
    }
}

/// The maximum size of a key from standard input. This equals Kafka's default maximum request size.
const MAX_BYTES: u64 = 1 << 20;

/// Runs `partitura hash`: prints the partition of each key in the arguments, or of each line of standard input if the
/// only argument is `-`.
pub(crate) fn hash(args: &Args) -> Result<(), Failure> {
    let encoding = args.written_as;
    let from_input = args.keys == ["-"];
    // All arguments are parsed before any output, so that a mistake in one does not leave half a result.
    let given = if from_input { &[][..] } else { &args.keys };
    let given: Result<Vec<Key>, String> = given.iter().map(|key| Key::of(key, encoding)).collect();
    let given = given.map_err(Failure::BadInput)?;

    let mut out = Output::new(args);
    out.begin().map_err(Failure::stdout)?;
    given
        .iter()
        .try_for_each(|key| out.write(key))
        .map_err(Failure::stdout)?;
    if from_input {
        each_line(|number, line| {
            let bad = |problem| Failure::BadInput(format!("line {number} of standard input: {problem}"));
            out.write(&Key::of(line, encoding).map_err(bad)?)
                .map_err(Failure::stdout)
        })?;
    }
    out.end().map_err(Failure::stdout)
}

/// Reads a key from each line of standard input; an empty line is the empty key. Lines are numbered from 1.
fn each_line(mut use_key: impl FnMut(u64, &str) -> Result<(), Failure>) -> Result<(), Failure> {
    let mut input = crate::input::decoded_stdin();
    let mut line = Vec::new();
    for number in 1_u64.. {
        line.clear();
        let bad = |message: String| Failure::BadInput(format!("line {number} of standard input {message}"));
        // The two extra bytes are for the line ending.
        let read = input.by_ref().take(MAX_BYTES + 2).read_until(b'\n', &mut line);
        if read.map_err(|error| bad(format!("cannot be read: {error}")))? == 0 {
            break;
        }
        let line = line.strip_suffix(b"\n").unwrap_or(&line);
        let line = line.strip_suffix(b"\r").unwrap_or(line);
        if line.len() as u64 > MAX_BYTES {
            return Err(bad(format!("is longer than {MAX_BYTES} bytes")));
        }
        use_key(
            number,
            std::str::from_utf8(line).map_err(|_| bad("is not UTF-8 text".to_owned()))?,
        )?;
    }
    Ok(())
}

/// A writer that streams the result for each key, because standard input may be endless.
struct Output<'a> {
    out: BufWriter<io::StdoutLock<'static>>,
    args: &'a Args,
    /// Whether a result has been written.
    any: bool,
}

impl<'a> Output<'a> {
    fn new(args: &'a Args) -> Self {
        Self {
            out: BufWriter::new(io::stdout().lock()),
            args,
            any: false,
        }
    }

    fn begin(&mut self) -> io::Result<()> {
        if self.args.json { write!(self.out, "[") } else { Ok(()) }
    }

    fn write(&mut self, key: &Key) -> io::Result<()> {
        let partitions = self.args.partitions;
        match (self.args.clients, self.args.json) {
            (false, false) => write!(self.out, "{}", by_java::line(key, partitions)?)?,
            (false, true) => self.entry(&by_java::hashed(key, partitions))?,
            (true, false) => write!(self.out, "{}", by_client::table(key, partitions)?)?,
            (true, true) => by_client::entries(key, partitions).try_for_each(|entry| self.entry(&entry))?,
        }
        self.any = true;
        Ok(())
    }

    /// Writes the next element of the JSON array.
    fn entry(&mut self, entry: &impl serde::Serialize) -> io::Result<()> {
        write!(self.out, "{}", if self.any { ",\n " } else { "\n " })?;
        self.any = true;
        serde_json::to_writer(&mut self.out, entry)?;
        Ok(())
    }

    fn end(&mut self) -> io::Result<()> {
        if self.args.json {
            writeln!(self.out, "{}", if self.any { "\n]" } else { "]" })?;
        } else if self.args.clients {
            write!(self.out, "{}", by_client::advice(self.args.partitions))?;
        }
        self.out.flush()
    }
}

fn partitions(text: &str) -> Result<u32, String> {
    const MAX: u32 = i32::MAX as u32;
    let number = text.parse().ok().filter(|partitions| (1..=MAX).contains(partitions));
    number.ok_or_else(|| format!("a topic has 1 to {MAX} partitions"))
}
