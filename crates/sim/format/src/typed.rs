//! Reads a number as people type it.

/// Returns a typed non-negative number with a decimal point and no grouping: `7,3` gives `7.3`, and `1,200` gives
/// `1200`. `None` if the text is no such number.
///
/// Of a point and a comma, the later one is the decimal separator. A comma alone groups thousands only if it could.
#[must_use]
pub fn typed_decimal(text: &str) -> Option<String> {
    let text: String = text.split_whitespace().collect();
    let plain = match (text.rfind(','), text.rfind('.')) {
        (Some(comma), Some(point)) if point < comma => text.replace('.', "").replace(',', "."),
        (Some(_), None) if !has_thousands(&text) => text.replace(',', "."),
        _ => text.replace(',', ""),
    };
    let digits = plain.replacen('.', "", 1);
    let is_number = !digits.is_empty() && digits.bytes().all(|byte| byte.is_ascii_digit());
    is_number.then_some(plain)
}

fn has_thousands(text: &str) -> bool {
    let mut groups = text.split(',');
    let first = groups.next().unwrap_or_default();
    (1..=3).contains(&first.len()) && !first.starts_with('0') && groups.all(|group| group.len() == 3)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_comma_is_a_decimal_separator_unless_it_groups_thousands() {
        for (typed, plain) in [
            ("7,3", "7.3"),
            (" 7.3 ", "7.3"),
            ("0,125", "0.125"),
            ("1234,567", "1234.567"),
            ("1,200", "1200"),
            ("1,200,000", "1200000"),
            ("1,200.5", "1200.5"),
            ("1.200,5", "1200.5"),
            ("1\u{a0}200,5", "1200.5"),
        ] {
            assert_eq!(typed_decimal(typed).as_deref(), Some(plain), "{typed}");
        }
        for typed in ["", ",", "1,2,3", "1.2.3", "-1", "7 MB", "NaN"] {
            assert_eq!(typed_decimal(typed), None, "{typed}");
        }
    }
}
