//! Separates the numbers of a sentence from its words, so that a `match` can read it.

/// Returns `text` with `#` in place of each number, and those numbers.
pub(super) fn split_numbers(text: &str) -> (String, Vec<u64>) {
    let mut words = String::new();
    let mut numbers: Vec<u64> = Vec::new();
    let mut is_in_number = false;
    for letter in text.chars() {
        match (letter.to_digit(10), numbers.last_mut()) {
            (Some(digit), Some(number)) if is_in_number => *number = 10 * *number + u64::from(digit),
            (Some(digit), _) => {
                numbers.push(digit.into());
                words.push('#');
                is_in_number = true;
            }
            // A narrow space separates the thousands.
            (None, _) if is_in_number && letter == '\u{202f}' => {}
            (None, _) => {
                words.push(letter);
                is_in_number = false;
            }
        }
    }
    (words, numbers)
}
