//! Parses a line of console producer input into a record (`LineMessageReader`).

use crate::thrown::JavaException;
use crate::tools::client::is_on;
use partitura_engine::command::Fields;

/// Parses a line into the headers, key and value of a record, as the `reader` properties specify. `number` is the line
/// number for error messages, from 1.
pub(super) fn read(line: &str, number: usize, reader: &Fields) -> Result<Fields, JavaException> {
    let setting = |name: &str, default: &'static str| reader.get(name).unwrap_or(default);
    let is_null = |text: &str| reader.get("null.marker") == Some(text);
    let missing =
        |what: &str, text: &str| JavaException::kafka(&format!("No {what} found on line number {number}: '{text}'"));
    let mut fields = Fields::default();
    let mut rest = line;
    // A line has the headers, then the key, then the value. The first two are only there if their `switch` property is
    // on. `what` names the separator in the error message.
    for (field, switch, what, separator) in [
        (
            "headers",
            "parse.headers",
            "headers delimiter",
            setting("headers.delimiter", "\t"),
        ),
        ("key", "parse.key", "key separator", setting("key.separator", "\t")),
    ] {
        match rest.split_once(separator) {
            _ if !is_on(reader, switch) => {}
            // A null part gets no field.
            Some((text, after)) if is_null(text) => rest = after,
            Some((text, after)) if field == "headers" => {
                let mut headers = Vec::new();
                for header in text.split(setting("headers.separator", ",")) {
                    match header.split_once(setting("headers.key.separator", ":")) {
                        Some((name, value)) => {
                            headers.push(format!("{name}:{}", if is_null(value) { "null" } else { value }));
                        }
                        None if is_on(reader, "ignore.error") => headers.push(format!("{header}:null")),
                        None => {
                            return Err(JavaException::kafka(&format!(
                                "No header key separator found in pair '{header}' on line number {number}"
                            )));
                        }
                    }
                }
                fields.set(field, &headers.join("\n"));
                rest = after;
            }
            Some((text, after)) => {
                fields.set(field, &text);
                rest = after;
            }
            None if is_on(reader, "ignore.error") => {}
            None => return Err(missing(what, line)),
        }
    }
    if !is_null(rest) {
        fields.set("value", &rest);
    }
    Ok(fields)
}
