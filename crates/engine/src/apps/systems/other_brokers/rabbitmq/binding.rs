//! The binding of a queue to a topic exchange.

/// Whether a topic exchange routes `key` by this binding. Both are words between dots. In the binding, `*` stands for
/// one word, and `#` for any number of words. A part of a word never matches.
pub(super) fn routes(binding: &str, key: &str) -> bool {
    let words: Vec<&str> = key.split('.').collect();
    // For each n: whether the parts so far match the first n words.
    let mut matches: Vec<bool> = (0..=words.len()).map(|n| n == 0).collect();
    for part in binding.split('.') {
        if part == "#" {
            for n in 1..matches.len() {
                matches[n] |= matches[n - 1];
            }
        } else {
            // Backwards, so that `matches[n]` is still the result of the previous part.
            for (n, word) in words.iter().enumerate().rev() {
                matches[n + 1] = matches[n] && (part == "*" || part == *word);
            }
            matches[0] = false;
        }
    }
    matches[words.len()]
}
