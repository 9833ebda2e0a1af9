//! Reads scenario files, links and standard input.

use crate::end::Failure;
use partitura_engine::setup::did_you_mean;
use partitura_format::{Decoder, decode};
use partitura_lesson::{BUILT_IN, Scenario, ScenarioErrors};
use partitura_run::plan::link::{Link, MovedLink};
use std::collections::VecDeque;
use std::fs::File;
use std::io::{self, BufRead, BufReader, Read};
use std::path::Path;

/// The largest size of a scenario file, in bytes. A larger file is refused.
const MAX_BYTES: u64 = 4 << 20;

/// The maximum number of errors that are listed for a scenario file.
const MAX_MISTAKES: usize = 50;

/// Reads a scenario. Error messages begin with the name of the file, followed by line and column if they are known.
pub(crate) fn read_scenario(path: &Path) -> Result<Scenario, Failure> {
    parse_scenario(path, &read_lesson(path)?)
}

/// Parses the `text` of the file at `path`. If the file is from an earlier version, prints what is left out.
pub(crate) fn parse_scenario(path: &Path, text: &str) -> Result<Scenario, Failure> {
    let name = path.display().to_string();
    let scenario = Scenario::parse(text).map_err(|errors| Failure::BadInput(mistakes(&name, &errors)))?;
    print_left_out(&name, &scenario);
    Ok(scenario)
}

fn print_left_out(name: &str, scenario: &Scenario) {
    for notice in &scenario.left_out {
        eprintln!("{name}:{notice}");
    }
}

/// Formats the errors of the scenario file `name`, one per line, in the form that editors and terminals turn into
/// links.
pub(crate) fn mistakes(name: &str, errors: &ScenarioErrors) -> String {
    let count = errors.iter().count();
    let mut lines = Vec::new();
    if count > 1 {
        lines.push(format!("{name} has {count} mistakes:"));
    }
    lines.extend(errors.iter().take(MAX_MISTAKES).map(|error| format!("{name}:{error}")));
    if count > MAX_MISTAKES {
        lines.push(format!("and {} more", count - MAX_MISTAKES));
    }
    lines.extend(errors.unread().map(str::to_owned));
    lines.join("\n")
}

/// Returns the text of the file at `path`. If there is no such file, `path` may be the name of a built-in lesson.
pub(crate) fn read_lesson(path: &Path) -> Result<String, Failure> {
    let name = path
        .to_str()
        .filter(|name| !path.is_file() && !name.contains(['/', '\\', '.']));
    let Some(name) = name else { return read_text(path) };
    match BUILT_IN.iter().find(|(id, _)| *id == name) {
        Some((_, text)) => Ok((*text).to_owned()),
        None if path.exists() => read_text(path),
        None => {
            let hint = did_you_mean(name, BUILT_IN.iter().map(|(id, _)| *id));
            Err(Failure::BadInput(format!("there is no lesson or file {name}{hint}")))
        }
    }
}

/// Reads a text file of at most [`MAX_BYTES`]. An error names the file.
pub(crate) fn read_text(path: &Path) -> Result<String, Failure> {
    let bad = |message: String| Failure::BadInput(format!("{}: {message}", path.display()));
    let cannot = |error: std::io::Error| bad(format!("cannot read the file: {error}"));
    let mut bytes = Vec::new();
    // Reading one byte more than the limit shows whether the file exceeds it.
    File::open(path)
        .map_err(cannot)?
        .take(MAX_BYTES + 1)
        .read_to_end(&mut bytes)
        .map_err(cannot)?;
    if bytes.len() as u64 > MAX_BYTES {
        return Err(bad(format!(
            "it is larger than {MAX_BYTES} bytes, so it is no scenario"
        )));
    }
    decode(&bytes).map_err(bad)
}

/// Returns standard input as UTF-8. Each read returns what has arrived, so that a pipe is answered line by line.
pub(crate) fn decoded_stdin() -> impl BufRead {
    struct Decoded {
        decoder: Decoder,
        text: VecDeque<u8>,
    }
    impl Read for Decoded {
        fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
            while self.text.is_empty() {
                let length = io::stdin().read(buffer)?;
                let mut text = Vec::new();
                self.decoder.push(&buffer[..length], length == 0, &mut text);
                self.text = text.into();
                if length == 0 {
                    break;
                }
            }
            self.text.read(buffer)
        }
    }
    BufReader::new(Decoded {
        decoder: Decoder::default(),
        text: VecDeque::new(),
    })
}

/// Returns the URL fragment of a link, which is the part after `#`. `None` if the text does not look like a link.
pub(crate) fn fragment_of(text: &str) -> Option<&str> {
    let fragment = text.split_once('#').map_or(text, |(_, fragment)| fragment);
    (text.contains("://") || matches!(fragment.split(';').next(), Some("v1" | "v1z"))).then_some(fragment)
}

/// Returns the URL fragment of an argument that is either a file or a link. A file with that name comes first.
pub(crate) fn fragment_of_argument(source: &Path) -> Option<&str> {
    if source.exists() {
        None
    } else {
        fragment_of(source.to_str()?)
    }
}

/// Parses the fragment of a link. If the link is damaged, the error lists all its problems. If it is outdated, prints a
/// notice of what no longer applies.
pub(crate) fn read_link(fragment: &str) -> Result<Link, Failure> {
    // A fragment is a version and further parts, separated by `;`. A shell cuts an unquoted one after the version.
    if fragment.split_once(';').is_none_or(|(_, parts)| parts.is_empty()) {
        let message = "the link names no run: put it in 'quotes', or the shell ends it at its first ;";
        return Err(Failure::BadInput(message.to_owned()));
    }
    let (link, problems) = Link::parse(fragment);
    if !problems.is_empty() {
        let lines: Vec<String> = problems.iter().map(ToString::to_string).collect();
        // A problem can say what is shown instead, which is true only of the page.
        let message = format!("the link is damaged, so only the page opens it:\n{}", lines.join("\n"));
        return Err(Failure::BadInput(message));
    }
    if let Some(notice) = MovedLink::parse(fragment).and_then(|moved| moved.notice()) {
        eprintln!("{} {notice}", MovedLink::TITLE);
    }
    if let Some(origin) = &link.origin {
        print_left_out("the file in the link", &origin.scenario);
    }
    Ok(link)
}

/// Refuses to write `output` if that would replace the file `input`, under whichever name.
pub(crate) fn check_not_overwritten(input: &Path, output: &Path) -> Result<(), Failure> {
    if input.is_file() && output.is_file() && same_file::is_same_file(input, output).unwrap_or(false) {
        return Err(Failure::BadInput(format!(
            "writing {} would replace {}: choose another file",
            output.display(),
            input.display()
        )));
    }
    Ok(())
}
