//! Finds out whether a comma separates decimals or thousands.

use crate::import::parse_weight;
use crate::layout::{DecimalMark, Format};

/// Detects the decimal mark of the numbers in `texts`. If the mark stays uncertain, also returns a number whose value
/// depends on it.
pub(super) fn decimal_mark<'a>(
    texts: impl Iterator<Item = &'a str>,
    format: &Format,
) -> (DecimalMark, Option<&'a str>) {
    let mut point_votes = 0;
    let mut comma_votes = 0;
    let mut ambiguous = None;
    let mut has_hundreds = false;
    for text in texts {
        if !text.contains([',', '.']) {
            has_hundreds |= is_in_hundreds(text);
            continue;
        }
        // A number that parses with only one mark votes for it. `48.200` parses with both: as 48.2, and as 48200.
        match [DecimalMark::Point, DecimalMark::Comma].map(|mark| parse_weight(text, mark).is_some()) {
            [true, false] => point_votes += 1,
            [false, true] => comma_votes += 1,
            [true, true] => ambiguous = Some(text),
            [false, false] => {}
        }
    }

    if point_votes != comma_votes {
        return (
            if point_votes > comma_votes {
                DecimalMark::Point
            } else {
                DecimalMark::Comma
            },
            None,
        );
    }

    // Spreadsheets separate columns with semicolons if the decimal mark is a comma.
    let mark = if *format == Format::Delimited(b';') {
        DecimalMark::Comma
    } else {
        DecimalMark::Point
    };
    // Whether the ambiguous number, if any, has the mark that this format usually has.
    let is_usual = ambiguous.is_none_or(|number| number.contains('.') == (mark == DecimalMark::Point));
    match (ambiguous, mark) {
        // Beside whole numbers such as 830, the mark in 48.200 is more likely to separate thousands.
        (Some(_), DecimalMark::Point) if is_usual && has_hundreds => (DecimalMark::Comma, ambiguous),
        (Some(_), DecimalMark::Comma) if is_usual && has_hundreds => (DecimalMark::Point, ambiguous),
        _ if is_usual => (mark, None),
        _ => (mark, ambiguous),
    }
}

/// Returns whether a text is a whole number of three digits.
pub(super) fn is_in_hundreds(text: &str) -> bool {
    text.parse().is_ok_and(|number: u32| (100..1000).contains(&number))
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_clear_number_decides_for_all() {
        let of = |texts: &[&'static str], separator| decimal_mark(texts.iter().copied(), &Format::Delimited(separator));
        assert_eq!(of(&["1,234", "0,5"], b';'), (DecimalMark::Comma, None));
        assert_eq!(of(&["1,234", "1,234,567"], b'\t'), (DecimalMark::Point, None));
        assert_eq!(of(&["1.234", "1.234,5"], b';'), (DecimalMark::Comma, None));
        assert_eq!(of(&["1", "2"], b','), (DecimalMark::Point, None));
        assert_eq!(of(&["1.250", "2.375"], b','), (DecimalMark::Point, None));
        assert_eq!(of(&["1,250"], b';'), (DecimalMark::Comma, None));
        assert_eq!(of(&["1.250"], b';'), (DecimalMark::Comma, Some("1.250")));
        assert_eq!(of(&["1,250"], b'\t'), (DecimalMark::Point, Some("1,250")));
    }
}
