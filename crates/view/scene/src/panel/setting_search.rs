//! Finds settings by their names, their values, and the words of their descriptions.

use partitura_engine::setup::Setting;
use tiny_sort::stable::sort_by_key;

/// Returns the settings that match all words of `query`, the best match first. Empty if the query has no words.
pub fn search(query: &str) -> Vec<&'static Setting> {
    let wanted = words(query);
    if wanted.is_empty() {
        return Vec::new();
    }
    let mut found: Vec<_> = Setting::all()
        .filter_map(|setting| Some((rank(setting, &wanted)?, setting)))
        .collect();
    sort_by_key(&mut found, |(rank, _)| *rank);
    found.into_iter().map(|(_, setting)| setting).collect()
}

/// Splits `text` into lower-case words, so `max.poll`, `MAX_POLL` and `max poll` give the same result.
fn words(text: &str) -> Vec<String> {
    let words = text
        .split(|letter: char| !letter.is_alphanumeric())
        .filter(|word| !word.is_empty());
    words.map(str::to_lowercase).collect()
}

/// Ranks a search match, where lower is better. The first number counts the query words that are not in the setting's
/// name. If there are none, the second is the name's length, or 0 for an exact match. `None` if the setting does not
/// match.
fn rank(setting: &Setting, wanted: &[String]) -> Option<(usize, usize)> {
    let has_prefix = |words: &[String], start: &str| words.iter().any(|word| word.starts_with(start));
    let name = words(setting.name);
    let missing: Vec<&String> = wanted.iter().filter(|word| !has_prefix(&name, word)).collect();
    if missing.is_empty() {
        return Some((0, if name == wanted { 0 } else { setting.name.len() }));
    }
    // The words that the name lacks must all be in the setting's description.
    let described = words(&format!(
        "{} {} {}",
        setting.label(),
        setting.about,
        setting.kind.allowed()
    ));
    missing
        .iter()
        .all(|word| has_prefix(&described, word))
        .then_some((missing.len(), 0))
}

#[cfg(test)]
mod tests {
    use super::*;

    fn names(query: &str) -> Vec<&'static str> {
        search(query).into_iter().map(|setting| setting.name).collect()
    }

    #[test]
    fn parts_of_a_name_come_before_words_of_a_description() {
        assert_eq!(names("MAX_POLL rec")[0], "max.poll.records");
        assert!(names("salt").contains(&"key") && names("zstd").contains(&"compression.type"));
        assert!(names("idempotent consumer").contains(&"sink.dedup"));
        let found = names("tombstone");
        assert!(found.contains(&"delete.retention.ms") && !found.contains(&"acks"));
        assert_eq!(names("linger")[..3], ["linger.ms", "send.await", "delivery.timeout.ms"]);
    }

    #[test]
    fn all_words_must_be_there() {
        assert_eq!([names("acks xylophone"), names(" . ")], [[""; 0]; 2]);
    }

    mod sweep {
        use super::*;

        #[test]
        fn each_setting_is_the_first_result_for_its_name() {
            for setting in Setting::all() {
                assert_eq!(names(setting.name)[0], setting.name);
            }
        }
    }
}
