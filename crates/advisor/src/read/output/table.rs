//! Tables with a header, as most tools print them.

/// The column names with which a header can begin, normalised as in [`Header`].
const FIRST_COLUMNS: [&str; 15] = [
    "GROUP",
    "TOPIC",
    "PARTITION",
    "CONSUMER-ID",
    "COORDINATOR",
    "CLIENT-HOST",
    "NAME",
    "KEY",
    "CONFIG",
    "ID",
    "NODEID",
    "REPLICAID",
    "NODE-ID",
    "BROKER",
    "NAMESPACE",
];
/// Maps column names of several words, and those of old tools, to their normalised names.
const OTHER_NAMES: [(&[&str], &str); 10] = [
    (&["CURRENT", "OFFSET"], "CURRENT-OFFSET"),
    (&["LOG", "END", "OFFSET"], "LOG-END-OFFSET"),
    (&["LOG", "START", "OFFSET"], "LOG-START-OFFSET"),
    (&["HIGH", "WATERMARK"], "HIGH-WATERMARK"),
    (&["IN-SYNC", "REPLICAS"], "IN-SYNC-REPLICAS"),
    (&["REPLICATION", "FACTOR"], "REPLICAS"),
    (&["COORDINATOR", "(ID)"], "COORDINATOR"),
    (&["PID"], "PARTITION"),
    (&["OFFSET"], "CURRENT-OFFSET"),
    (&["LOGSIZE"], "LOG-END-OFFSET"),
];
const MAX_COLUMNS: usize = 16;
const MAX_HEADER_BYTES: usize = 2000;

/// The header of a table.
#[derive(Clone)]
pub(super) struct Header {
    /// Each column's name, in upper case with `-` between words, and its byte offset from the first column.
    columns: Vec<(String, usize)>,
}

impl Header {
    /// Finds a table header at the end of `line`. Returns the text before it and the header.
    pub(super) fn find(line: &str) -> Option<(&str, Self)> {
        if line.len() > MAX_HEADER_BYTES {
            return None;
        }
        let is_name = |word: &&str| {
            word.bytes()
                .all(|byte| byte.is_ascii_alphabetic() || b"-_#(),".contains(&byte))
        };
        // Dots stand for columns that a person has left out.
        let words = line.trim_end_matches(['.', '…']).split_ascii_whitespace();
        let words = words.rev().filter(|word| *word != "|");
        let mut words: Vec<&str> = words.take_while(is_name).take(2 * MAX_COLUMNS).collect();
        words.reverse();
        let name = |word: &&str| word.trim_end_matches(',').to_ascii_uppercase().replace('_', "-");
        let names: Vec<String> = words.iter().map(name).collect();
        // A prefix can have the same words in small letters, such as the name of a container.
        let is_first = |index: &usize| {
            FIRST_COLUMNS.contains(&names[*index].as_str()) && words[*index].starts_with(char::is_uppercase)
        };
        let mut index = (0..words.len()).find(is_first)?;
        let position = |word: &str| word.as_ptr() as usize - line.as_ptr() as usize;
        let start = position(words[index]);
        let mut columns = Vec::new();
        while let Some(name) = names.get(index) {
            let is_here =
                |(parts, _): &&(&[&str], &str)| names.get(index..index + parts.len()).is_some_and(|own| own == *parts);
            let (length, name) = OTHER_NAMES
                .iter()
                .find(is_here)
                .map_or((1, name.as_str()), |(parts, name)| (parts.len(), name));
            columns.push((name.to_owned(), position(words[index]) - start));
            index += length;
        }
        (2..=MAX_COLUMNS)
            .contains(&columns.len())
            .then_some((&line[..start], Self { columns }))
    }

    /// Creates a header from column names, for rows that were pasted without one.
    pub(super) fn new(names: &[&str]) -> Self {
        Self {
            columns: names.iter().map(|name| ((*name).to_owned(), 0)).collect(),
        }
    }

    pub(super) fn len(&self) -> usize {
        self.columns.len()
    }

    /// Returns the zero-based index of the column `name`.
    pub(super) fn column_index(&self, name: &str) -> Option<usize> {
        self.columns.iter().position(|(own, _)| own == name)
    }

    pub(super) fn has(&self, name: &str) -> bool {
        self.column_index(name).is_some()
    }

    pub(super) fn has_all(&self, names: &[&str]) -> bool {
        names.iter().all(|name| self.has(name))
    }

    /// Whether the header has exactly these columns, in this order.
    pub(super) fn is(&self, names: &[&str]) -> bool {
        self.columns.iter().map(|(name, _)| name).eq(names)
    }

    /// Splits `row` at the positions where the column names begin. This separates cells that touch, but needs a row
    /// that has kept its alignment. Returns `None` if a split falls inside a character.
    pub(super) fn cells_by_position<'a>(&self, row: &'a str) -> Option<Vec<&'a str>> {
        let starts = self.columns.iter().map(|(_, start)| (*start).min(row.len()));
        let ends = starts.clone().skip(1).chain([row.len()]);
        starts
            .zip(ends)
            .map(|(start, end)| Some(row.get(start..end)?.trim_ascii()))
            .collect()
    }
}

/// Splits a table row into cells at whitespace. A list in brackets is one cell, and the bars of a Markdown table are
/// dropped.
pub(super) fn cells(row: &str) -> Vec<&str> {
    let mut cells = Vec::new();
    let mut rest = row.trim_ascii_start();
    while !rest.is_empty() && cells.len() < 4 * MAX_COLUMNS {
        let list_end = if rest.starts_with('[') {
            rest.find(']').map(|end| end + 1)
        } else {
            None
        };
        let (cell, after) = rest.split_at(list_end.or_else(|| rest.find([' ', '\t'])).unwrap_or(rest.len()));
        cells.extend((cell != "|").then_some(cell));
        rest = after.trim_ascii_start();
    }
    cells
}
