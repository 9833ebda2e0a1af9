//! Suggests the name that a mistyped one stands for.

/// Returns `; did you mean partitions?` if one of `known` is similar to `wrong`, and an empty text otherwise.
#[must_use]
pub fn did_you_mean<'a>(wrong: &str, known: impl IntoIterator<Item = &'a str>) -> String {
    suggestion_suffix(nearest(wrong, known))
}

/// Returns a suffix for an error message, such as `; did you mean partitions?`. Empty if `name` is `None`.
#[must_use]
pub fn suggestion_suffix(name: Option<&str>) -> String {
    name.map_or_else(String::new, |name| format!("; did you mean {name}?"))
}

/// Returns the known name that `wrong` most likely stands for. `None` if no name is similar.
#[must_use]
pub fn nearest<'a>(wrong: &str, known: impl IntoIterator<Item = &'a str>) -> Option<&'a str> {
    nearest_of(wrong, &mut known.into_iter())
}

/// Returns the known name that is a few edits away from `wrong`, or else one that is made of the same words.
#[cold]
fn nearest_of<'a>(wrong: &str, known: &mut dyn Iterator<Item = &'a str>) -> Option<&'a str> {
    const LONGEST: usize = 64;
    let wrong = wrong.to_ascii_lowercase();
    let length = wrong.chars().count();
    // The edit distance takes time for each letter, and no name is this long.
    if length > LONGEST {
        return None;
    }
    let known: Vec<&str> = known.collect();
    let with_distance = known
        .iter()
        .map(|name| (distance(&wrong, &name.to_ascii_lowercase()), *name));
    let (distance, name) = with_distance.min_by_key(|(distance, _)| *distance)?;
    // One edit is allowed, and one more for every four letters, but not so many that they replace the whole word.
    let is_near = distance <= 1 + length / 4 && distance < length;
    if is_near {
        Some(name)
    } else {
        of_the_same_words(&wrong, &known)
    }
}

/// Finds a name that contains all words of `wrong`, or only words of `wrong`: `linger` is `linger.ms`, and
/// `number_of_brokers` is `brokers`.
fn of_the_same_words<'a>(wrong: &str, known: &[&'a str]) -> Option<&'a str> {
    let wrong = words(wrong);
    let within = |some: &[String], all: &[String]| !some.is_empty() && some.iter().all(|word| all.contains(word));
    let alike = known.iter().filter_map(|name| {
        let words = words(&name.to_ascii_lowercase());
        let is_alike = within(&wrong, &words) || within(&words, &wrong);
        is_alike.then(|| (words.len().abs_diff(wrong.len()), *name))
    });
    alike.min_by_key(|(difference, _)| *difference).map(|(_, name)| name)
}

/// The significant words of a name, without units and plural endings.
fn words(name: &str) -> Vec<String> {
    let words = name.split(|letter: char| !letter.is_alphanumeric());
    let words = words.filter(|word| word.chars().count() > 2);
    words.map(|word| word.trim_end_matches('s').to_owned()).collect()
}

/// Returns the edit distance of two words. An edit inserts, deletes or replaces a letter, or swaps two adjacent
/// letters.
fn distance(a: &str, b: &str) -> usize {
    let b: Vec<char> = b.chars().collect();
    // The last two rows of the table of distances between the prefixes of `a` and those of `b`.
    let mut second_last: Vec<usize> = Vec::new();
    let mut last: Vec<usize> = (0..=b.len()).collect();
    let mut previous_a = None;
    for (i, letter_a) in a.chars().enumerate() {
        let mut row = vec![i + 1];
        for (j, &letter_b) in b.iter().enumerate() {
            let replace = last[j] + usize::from(letter_a != letter_b);
            let delete = last[j + 1] + 1;
            let insert = row[j] + 1;
            let mut min = replace.min(delete).min(insert);
            let is_swapped = j > 0 && previous_a == Some(letter_b) && b[j - 1] == letter_a;
            if is_swapped {
                min = min.min(second_last[j - 1] + 1);
            }
            row.push(min);
        }
        second_last = std::mem::replace(&mut last, row);
        previous_a = Some(letter_a);
    }
    last[b.len()]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn a_typing_error_gets_a_suggestion() {
        let known = ["partitions", "brokers", "acks"];
        assert_eq!(nearest("partitons", known), Some("partitions"));
        assert_eq!(nearest("Borkers", known), Some("brokers"));
        assert_eq!(nearest("ack", known), Some("acks"));
        assert_eq!(nearest("colour", known), None);
        assert_eq!(nearest("d", ["a", "b"]), None);
        assert_eq!(nearest(&"x".repeat(10_000), known), None);
    }

    #[test]
    fn a_name_is_found_by_its_words() {
        let known = [
            "session.timeout.ms",
            "linger.ms",
            "group.consumer.session.timeout.ms",
            "brokers",
        ];
        assert_eq!(nearest("linger", known), Some("linger.ms"));
        assert_eq!(nearest("session-timeout", known), Some("session.timeout.ms"));
        assert_eq!(nearest("number_of_brokers", known), Some("brokers"));
        assert_eq!(nearest("broker.count", known), Some("brokers"));
        assert_eq!(nearest("ms", known), None);
    }
}
