//! The two kinds of tables that the tools print.

/// Formats a space-separated table. In `columns`, such as `GROUP:15|LAG=15|HOST`, `:15` fits the column to its longest
/// cell but to at least 15, `=15` always pads to 15, and a bare name is not padded. Each row has its cells in the same
/// order, without `|`.
pub(crate) fn spaced(columns: &str, rows: &[Vec<String>]) -> String {
    let mut header = Vec::new();
    let mut widths = Vec::new();
    for (index, column) in columns.split('|').enumerate() {
        let (name, min_width) = column.split_once([':', '=']).unwrap_or((column, "0"));
        let longest = if column.contains(':') { longest(rows, index) } else { 0 };
        header.push(name.to_owned());
        widths.push(longest.max(min_width.parse().unwrap_or(0)));
    }
    lines(&header, rows, &widths, " ", "\n")
}

/// Formats a tab-separated table (`ToolsUtils.prettyPrintTable`). `columns` holds the headers, separated by spaces.
pub(crate) fn tabbed(columns: &str, rows: &[Vec<String>]) -> String {
    let header: Vec<String> = columns.split(' ').map(str::to_owned).collect();
    let width = |(index, name): (usize, &String)| longest(rows, index).max(name.len());
    let widths: Vec<usize> = header.iter().enumerate().map(width).collect();
    lines(&header, rows, &widths, "\t", "\t\n")
}

/// Converts the cells of a table row to strings.
pub(crate) fn row(cells: &[&dyn std::fmt::Display]) -> Vec<String> {
    cells.iter().map(ToString::to_string).collect()
}

/// Formats a value for a table cell, with `-` for `None`.
pub(crate) fn or_dash(value: Option<impl ToString>) -> String {
    value.map_or("-".to_owned(), |value| value.to_string())
}

fn longest(rows: &[Vec<String>], index: usize) -> usize {
    let cells = rows.iter().filter_map(|row| row.get(index));
    cells.map(|cell| cell.chars().count()).max().unwrap_or(0)
}

fn lines(header: &Vec<String>, rows: &[Vec<String>], widths: &[usize], between: &str, end: &str) -> String {
    let mut text = String::new();
    for row in [header].into_iter().chain(rows) {
        for (index, width) in widths.iter().enumerate() {
            let cell = row.get(index).map_or("", String::as_str);
            text += &format!("{cell:width$}{}", if index + 1 == widths.len() { end } else { between });
        }
    }
    text
}
