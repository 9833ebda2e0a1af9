//! Arithmetic expansion (`$((…))`) and brace expansion (`{1..10}`).

use super::{MAX_NUMBERS, StringMap, is_name, pattern, whole_number};
use regex_lite::Regex;
use std::sync::LazyLock;

/// Returns whether `text` has the syntax that [`evaluate`] reads.
pub(super) fn is_expression(text: &str) -> bool {
    static EXPRESSION: LazyLock<Regex> =
        LazyLock::new(|| pattern(r"^\s*([-+]?\s*\$?\w+\s*([-+*/%]\s*[-+]?\s*\$?\w+\s*)*)?$"));
    EXPRESSION.is_match(text) && !text.contains("++") && !text.contains("--")
}

/// Evaluates an expression of integers, variables and `+ - * / %`. Returns `None` for any other syntax, an overflow or
/// a division by zero.
pub(super) fn evaluate(text: &str, variables: &StringMap) -> Option<i64> {
    // As in bash, an empty expression is 0.
    if text.trim().is_empty() {
        return Some(0);
    }

    // `product` is the current term. It joins the sum at the next `+` or `-`, which gives `* / %` their precedence.
    let mut sum = 0i64;
    let (mut product, mut rest) = operand(text, variables)?;
    while let Some(operator) = rest.chars().next() {
        let (number, after) = operand(&rest[1..], variables)?;
        rest = after;
        match operator {
            '*' => product = product.checked_mul(number)?,
            '/' => product = product.checked_div(number)?,
            '%' => product = product.checked_rem(number)?,
            sign => {
                sum = sum.checked_add(product)?;
                product = if sign == '+' { number } else { number.checked_neg()? };
            }
        }
    }
    sum.checked_add(product)
}

/// Reads the number or variable at the start of `text`, with its sign. Also returns the text from the next operator on.
fn operand<'t>(text: &'t str, variables: &StringMap) -> Option<(i64, &'t str)> {
    let text = text.trim_start();
    let unsigned = text.strip_prefix(['+', '-']).unwrap_or(text);
    let (word, rest) = unsigned.split_at(unsigned.find(['+', '-', '*', '/', '%']).unwrap_or(unsigned.len()));
    let word = word.trim().trim_start_matches('$');
    let number: i64 = match variables.get(word) {
        Some(value) => whole_number(value)?,
        // An unset variable counts as 0.
        None if is_name(word) => 0,
        None => whole_number(word)?,
    };
    let signed = if text.starts_with('-') {
        number.checked_neg()?
    } else {
        number
    };
    Some((signed, rest))
}

/// Expands a range such as `{1..10}`. `None` for any other word, and for more than `MAX_NUMBERS` numbers.
pub(super) fn range(word: &str) -> Option<Vec<String>> {
    let (first, last) = word.strip_prefix('{')?.strip_suffix('}')?.split_once("..")?;
    let numbers = whole_number(first)?..=whole_number(last)?;
    let is_supported = !numbers.is_empty() && numbers.clone().nth(MAX_NUMBERS).is_none();
    is_supported.then(|| numbers.map(|one| one.to_string()).collect())
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn products_come_before_sums() {
        let variables = StringMap::from([("i".to_owned(), "7".to_owned())]);
        let values = ["1 + $i * 2 - i % 4", "-i", "1 / 0", "2 < 3"].map(|text| evaluate(text, &variables));
        assert_eq!(values, [Some(12), Some(-7), None, None]);
    }

    #[test]
    fn each_operand_can_have_a_sign() {
        let values = ["2 * -3", "1 - -3", "7 / -2", "-7 % +4", "2 *", ""].map(|text| evaluate(text, &StringMap::new()));
        assert_eq!(values, [Some(-6), Some(4), Some(-3), Some(-3), None, Some(0)]);
    }
}
