//! The binding of a queue to a topic exchange.

/// Whether a topic exchange routes `key` by this binding. Both are words between dots. In the binding, `*` stands for
/// one word, and `#` for any number of words. Only whole words match.
pub(super) fn routes(binding: &str, key: &str) -> bool {
    let words: Vec<&str> = key.split('.').collect();
    // `matches[n]` says whether the binding's parts so far match exactly the first `n` words.
    let mut matches: Vec<bool> = (0..=words.len()).map(|n| n == 0).collect();
    for part in binding.split('.') {
        if part == "#" {
            // `#` extends a match by any number of words, including none.
            for n in 1..matches.len() {
                matches[n] |= matches[n - 1];
            }
        } else {
            // Any other part takes one word. Go backwards, so that `matches[n]` is still the result of the previous
            // part.
            for (n, word) in words.iter().enumerate().rev() {
                matches[n + 1] = matches[n] && (part == "*" || part == *word);
            }
            matches[0] = false;
        }
    }
    matches[words.len()]
}
