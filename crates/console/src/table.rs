//! The two kinds of tables that the tools print.

/// A table with spaces. `columns` is such as `GROUP:15|LAG=15|HOST`: a column is at least as wide as the number after
/// `:`, exactly as wide as that after `=`, and otherwise not padded. Rows have `|`-free cells in the same order.
pub(crate) fn spaced(columns: &str, rows: &[Vec<String>]) -> String {
    let (mut header, mut widths) = (Vec::new(), Vec::new());
    for (index, column) in columns.split('|').enumerate() {
        let (name, least) = column.split_once([':', '=']).unwrap_or((column, "0"));
        let longest = if column.contains(':') { longest(rows, index) } else { 0 };
        header.push(name.to_owned());
        widths.push(longest.max(least.parse().unwrap_or(0)));
    }
    lines(&header, rows, &widths, " ", "\n")
}

/// A table with tabs (`ToolsUtils.prettyPrintTable`). `columns` has spaces between the names.
pub(crate) fn tabbed(columns: &str, rows: &[Vec<String>]) -> String {
    let header: Vec<String> = columns.split(' ').map(str::to_owned).collect();
    let width = |(index, name): (usize, &String)| longest(rows, index).max(name.len());
    let widths: Vec<usize> = header.iter().enumerate().map(width).collect();
    lines(&header, rows, &widths, "\t", "\t\n")
}

/// The cells of a row.
pub(crate) fn row(cells: &[&dyn std::fmt::Display]) -> Vec<String> {
    cells.iter().map(ToString::to_string).collect()
}

/// A value, or a dash for none.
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
