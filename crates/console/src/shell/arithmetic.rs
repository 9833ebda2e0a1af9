//! Arithmetic expansion (`$((…))`) and brace expansion (`{1..10}`).

use super::{MAX_NUMBERS, StringMap};

/// Evaluates an expression of integers, variables and `+ - * / %`. Returns `None` for any other syntax, an overflow or
/// a division by zero.
pub(super) fn evaluate(text: &str, variables: &StringMap) -> Option<i64> {
    let mut operators = text.chars().filter(|next| "+-*/%".contains(*next));
    let mut numbers = text.split(['+', '-', '*', '/', '%']).map(|word| {
        let word = word.trim().trim_start_matches('$');
        match variables.get(word) {
            Some(value) => value.parse::<i64>().ok(),
            // An unset variable counts as 0. So does the empty word before a leading sign.
            None if word.chars().all(|next| next.is_ascii_alphabetic() || next == '_') => Some(0),
            None => word.parse().ok(),
        }
    });

    // `product` is the current term. It joins the sum at the next `+` or `-`, which gives `* / %` their precedence.
    let mut sum = 0i64;
    let mut product = numbers.next()??;
    for number in numbers {
        match (operators.next()?, number?) {
            ('*', number) => product = product.checked_mul(number)?,
            ('/', number) => product = product.checked_div(number)?,
            ('%', number) => product = product.checked_rem(number)?,
            (sign, number) => {
                sum = sum.checked_add(product)?;
                product = if sign == '+' { number } else { number.checked_neg()? };
            }
        }
    }
    sum.checked_add(product)
}

/// Expands a range such as `{1..10}`, and returns any other word unchanged. Stops at `MAX_NUMBERS + 1` numbers, one
/// more than a loop accepts.
pub(super) fn expand_range(word: String) -> Vec<String> {
    let bounds = word.strip_prefix('{').and_then(|rest| {
        let (first, last) = rest.strip_suffix('}')?.split_once("..")?;
        Some(first.parse::<i64>().ok()?..=last.parse().ok()?)
    });
    match bounds {
        Some(numbers) => numbers.take(MAX_NUMBERS + 1).map(|one| one.to_string()).collect(),
        None => vec![word],
    }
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
}
