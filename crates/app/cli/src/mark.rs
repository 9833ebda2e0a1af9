//! `partitura mark`: grades the submissions of a class of students, as *Mark a class* does on the web page.

use crate::end::Failure;
use crate::table::render;
use partitura_exam::{DesignMarks, FORGERY, MarkSheet, Marking};
use partitura_lesson::Revision;
use rayon::prelude::*;
use std::fmt::Write as _;
use std::io::{Read, Write as _};

/// Mark a class's submitted answers and designs
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Exit status: 0 on success, 2 if an entry is invalid. Valid entries are still marked.\n\n\
                  Example: partitura mark chat.txt hand-ins/*.txt --csv > marks.csv"
)]
pub(crate) struct Args {
    /// Quoted "Hand in" links, files containing them, or - for standard input
    #[arg(value_name = "FILE", required = true)]
    inputs: Vec<String>,
    /// Print CSV
    #[arg(long)]
    csv: bool,
}

/// Runs `partitura mark`: grades the work that students have handed in, and prints the mark sheet. An input is a link,
/// a file, or `-` for standard input. Problems with inputs are reported after the sheet.
pub(crate) fn mark(args: &Args) -> Result<(), Failure> {
    let mut marking = Marking::default();
    for (index, input) in args.inputs.iter().enumerate() {
        let (source, text) = match input.as_str() {
            "-" => ("The input".to_owned(), read(std::io::stdin())),
            link if link.contains("#hand-in") => (format!("Argument {}", index + 1), Ok(link.to_owned())),
            path => (path.to_owned(), std::fs::File::open(path).and_then(read)),
        };
        match text {
            Ok(text) => marking.add(&source, &text),
            Err(error) => marking.problems.push(format!("{source} cannot be read: {error}.")),
        }
    }

    // Grading needs the solutions of the assigned lessons, and a simulation of each submitted design.
    for lesson in marking.unsolved().into_iter().filter_map(Revision::scenario) {
        let solutions = lesson.solutions();
        marking.solve(lesson, solutions);
    }
    let designs = marking.unplayed();
    let marks: Vec<_> = designs
        .par_iter()
        .map(|(challenge, file)| DesignMarks::in_revision(*challenge, file))
        .collect();
    for ((challenge, file), marks) in designs.iter().zip(marks) {
        marking.mark(*challenge, file, marks);
    }

    let sheet = MarkSheet::new(&marking);
    if !sheet.rows.is_empty() {
        let text = if args.csv { sheet.csv() } else { as_text(&sheet) };
        std::io::stdout().write_all(text.as_bytes()).map_err(Failure::stdout)?;
    }
    if !marking.problems.is_empty() {
        return Err(Failure::BadInput(marking.problems.join("\n")));
    }
    Ok(())
}

/// Reads an input of up to [`Marking::MAX_FILE_BYTES`] as text. The submitted links are ASCII, so other bytes around them do not
/// matter.
fn read(source: impl Read) -> std::io::Result<String> {
    let mut bytes = Vec::new();
    if source.take(Marking::MAX_FILE_BYTES + 1).read_to_end(&mut bytes)? as u64 > Marking::MAX_FILE_BYTES {
        return Err(std::io::Error::other(Marking::TOO_LARGE));
    }
    Ok(partitura_format::decode_lossy(&bytes))
}

/// Formats the mark sheet: a table with a row for each student and numbered columns, a legend of those numbers, the
/// notes on each student, and a warning that results can be forged.
fn as_text(sheet: &MarkSheet) -> String {
    let numbers: Vec<String> = (1..=sheet.columns.len()).map(|number| number.to_string()).collect();
    let head: Vec<&str> = ["name", "guesses made", "requirements met"]
        .into_iter()
        .chain(numbers.iter().map(String::as_str))
        .collect();
    let name = |row: usize| format!("{}. {}", row + 1, sheet.rows[row].name);
    let rows = (0..sheet.rows.len()).map(|row| {
        let symbols = sheet.columns.iter().map(|column| column.marks[row].symbol().to_owned());
        [name(row)]
            .into_iter()
            .chain(sheet.totals(row).map(|total| total.to_string()))
            .chain(symbols)
            .collect()
    });
    let mut text = render(&head, &rows.collect::<Vec<_>>()) + "\n";
    for (number, column) in numbers.iter().zip(&sheet.columns) {
        let _ = writeln!(
            text,
            "{number:>2}  {}: {}\n    {}",
            column.part,
            column.title,
            column.summary()
        );
    }
    for (row, own) in sheet.rows.iter().enumerate().filter(|(_, own)| !own.notes.is_empty()) {
        let _ = write!(text, "\n{}: {}", name(row), own.notes.join(" "));
    }
    format!("{}\n\n{FORGERY}\n", text.trim_end())
}
