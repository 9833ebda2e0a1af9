//! Numbers without a name beside a key, such as `1765900000000 4 0 cart-2`.

use super::metadata;
use super::skeleton::{common_start, is_separator_char};
use crate::pattern::FieldKind;
use crate::placed::MAX_GUESSED_PARTITIONS;

/// The maximum number of numeric fields on one side of a key.
const MAX: usize = 5;

/// The fields of a pattern, each with the literal text that precedes it.
pub(super) type Parts = Vec<(String, FieldKind)>;

/// Sample texts, each split into its leading numbers and the rest.
struct Peeled {
    /// The text in front of the first number, the same in all texts.
    lead: String,
    /// The numbers by column, as texts.
    numbers: Vec<Vec<String>>,
    /// The separator behind each number, the same in all texts.
    marks: Vec<String>,
    /// The rest of each text, behind the numbers.
    rests: Vec<String>,
}

/// Separates the key from numbers before or after it, if the numbers are record metadata. Otherwise the whole text is
/// the key. Also returns the text after the last field.
///
/// `partitions` holds the partition of each record, if another field gives it.
pub(super) fn key_and_numbers(texts: &[String], partitions: Option<&[i64]>) -> (Parts, String) {
    let mut parts = Vec::new();
    let mut rests = texts.to_vec();
    let mut literal_before = String::new();
    // `lead` is the text before the first number, `marks` has the separator after each, and `rests` is what remains.
    let front = peel(texts);
    if let Some(kinds) = front.field_kinds(partitions) {
        literal_before = front.lead;
        for (kind, marks) in kinds.into_iter().zip(front.marks) {
            parts.push((std::mem::replace(&mut literal_before, marks), kind));
        }
        rests = front.rests;
    }
    parts.push((literal_before, FieldKind::Key));

    // `peel` works only from the front, so the numbers behind the key are peeled off the reversed texts.
    let mirrored: Vec<String> = rests.iter().map(|rest| mirror(rest)).collect();
    let mut back = peel(&mirrored);
    back.numbers
        .iter_mut()
        .flatten()
        .for_each(|number| *number = mirror(number));
    back.rests = back.rests.iter().map(|rest| mirror(rest)).collect();
    // Numbers that only go up may be a part of the keys: `user 1`, `user 2`.
    let is_surely_metadata =
        |kinds: &Vec<FieldKind>| kinds.contains(&FieldKind::Partition) || kinds.contains(&FieldKind::Timestamp);
    let Some(kinds) = back.field_kinds(partitions).filter(is_surely_metadata) else {
        return (parts, String::new());
    };
    parts.extend(back.marks.iter().map(|marks| mirror(marks)).zip(kinds).rev());
    (parts, mirror(&back.lead))
}

/// Like [`key_and_numbers`], separates the key from numeric metadata, but the texts may begin with headers.
pub(super) fn headers_key_and_numbers(texts: &[String], partitions: Option<&[i64]>) -> (Parts, String) {
    let Some(keys) = behind_headers(texts) else {
        return key_and_numbers(texts, partitions);
    };
    let (mut parts, behind) = key_and_numbers(&keys, partitions);
    parts[0].0.insert(0, '\t');
    parts.insert(0, (String::new(), FieldKind::Headers));
    (parts, behind)
}

/// Strips headers such as `trace:7` and the tab after them from each text. `None` unless all texts have such headers. A
/// key never contains a tab.
fn behind_headers(texts: &[String]) -> Option<Vec<String>> {
    let behind = |text: &String| {
        let (headers, rest) = text.split_once('\t')?;
        headers.contains(':').then(|| rest.to_owned())
    };
    texts
        .iter()
        .map(behind)
        .collect::<Option<Vec<_>>>()
        .filter(|keys| !keys.is_empty())
}

/// Splits texts that consist only of numbers into fields; `None` if there is other text. `keys` holds the key of each
/// text's record.
pub(super) fn only_numbers(texts: &[String], keys: &[String]) -> Option<Parts> {
    // Append a dummy word, so that the last number is followed by a separator too.
    let ended: Vec<String> = texts.iter().map(|text| text.clone() + " x").collect();
    let Peeled {
        lead,
        numbers,
        marks,
        rests,
    } = peel(&ended);
    if !lead.is_empty() || numbers.is_empty() || rests.iter().any(|rest| rest != "x") {
        return None;
    }
    let kinds = metadata::of_numbers(&parsed(&numbers), keys);
    let before = std::iter::once(String::new()).chain(marks);
    Some(
        before
            .zip(kinds)
            .map(|(before, kind)| (before, kind.unwrap_or(FieldKind::Other)))
            .collect(),
    )
}

impl Peeled {
    /// Infers the kind of each numeric column; `None` if no column is record metadata.
    fn field_kinds(&self, partitions: Option<&[i64]>) -> Option<Vec<FieldKind>> {
        // Known partitions help to recognise offsets, so they go in as a first column, which is cut from the result.
        let known = partitions.into_iter().map(<[i64]>::to_vec);
        let columns: Vec<Vec<i64>> = known.chain(parsed(&self.numbers)).collect();
        let found = &metadata::of_numbers(&columns, &self.rests)[usize::from(partitions.is_some())..];
        if found.iter().all(Option::is_none) {
            return None;
        }

        let mut kinds: Vec<FieldKind> = found.iter().map(|kind| kind.unwrap_or(FieldKind::Other)).collect();
        // Beside other metadata, the first unexplained column of small numbers is taken for the partition.
        if partitions.is_none() && !kinds.contains(&FieldKind::Partition) {
            let is_small = |column: &[i64]| column.iter().all(|number| *number < MAX_GUESSED_PARTITIONS.into());
            let mut unknown = (0..kinds.len()).filter(|index| found[*index].is_none());
            if let Some(index) = unknown.find(|index| is_small(&columns[*index])) {
                kinds[index] = FieldKind::Partition;
            }
        }
        Some(kinds)
    }
}

fn parsed(numbers: &[Vec<String>]) -> Vec<Vec<i64>> {
    let column = |column: &Vec<String>| column.iter().map(|number| number.parse().unwrap_or(-1)).collect();
    numbers.iter().map(column).collect()
}

fn mirror(text: &str) -> String {
    text.chars().rev().collect()
}

/// Splits leading numbers off all texts, as long as some text follows them.
fn peel(texts: &[String]) -> Peeled {
    let lead = lead(texts);
    let mut numbers = Vec::new();
    let mut marks = Vec::new();
    let mut rests: Vec<&str> = texts.iter().map(|text| &text[lead.len()..]).collect();
    while numbers.len() < MAX {
        // Cut each text after its leading number. The separator comes from the start that all remainders share.
        let cut: Vec<(&str, &str)> = rests.iter().map(|rest| rest.split_at(number(rest))).collect();
        let behind = common(cut.iter().map(|(_, behind)| *behind));
        let separator = &behind[..behind.find(|char| !is_separator_char(char)).unwrap_or(behind.len())];
        // A dash or a dot can be a part of a key.
        let is_separator = separator.len() > 1 || (!separator.is_empty() && !"-_./@#+".contains(separator));
        // Some records may have no key behind the numbers, or even most if the empty key is hot.
        let all_ended = cut.iter().all(|(_, behind)| behind.len() == separator.len());
        if !is_separator || all_ended || cut.iter().any(|(number, _)| number.is_empty()) {
            break;
        }
        numbers.push(cut.iter().map(|(number, _)| (*number).to_owned()).collect());
        rests = cut.iter().map(|(_, behind)| &behind[separator.len()..]).collect();
        marks.push(separator.to_owned());
    }
    Peeled {
        lead: lead.to_owned(),
        numbers,
        marks,
        rests: rests.into_iter().map(str::to_owned).collect(),
    }
}

/// Finds a word in front of the numbers that is the same in all texts, such as the topic.
fn lead(texts: &[String]) -> &str {
    let common = common(texts.iter().map(String::as_str));
    let word_end = common
        .find(|char: char| char.is_whitespace() || ":,;|[(".contains(char))
        .unwrap_or(0);
    let marks_length = common[word_end..]
        .find(|char| !is_separator_char(char))
        .unwrap_or(common.len() - word_end);
    let lead = &common[..word_end + marks_length];
    let is_lead = texts.len() > 1 && number(common) == 0 && texts.iter().all(|text| number(&text[lead.len()..]) > 0);
    if is_lead { lead } else { "" }
}

fn common<'a>(mut texts: impl Iterator<Item = &'a str>) -> &'a str {
    let first = texts.next().unwrap_or_default();
    texts.fold(first, common_start)
}

/// Returns the length of the integer at the start of `text`, or 0 if there is none.
fn number(text: &str) -> usize {
    let digits = text
        .strip_prefix('-')
        .unwrap_or(text)
        .bytes()
        .take_while(u8::is_ascii_digit)
        .count();
    if digits == 0 {
        0
    } else {
        digits + usize::from(text.starts_with('-'))
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    const KEYS: [&str; 8] = [
        "cart-2", "cart-3", "cart-3", "cart-4", "cart-1", "cart-1", "cart-4", "cart-2",
    ];
    const PARTITIONS: [u32; 8] = [4, 5, 5, 5, 3, 3, 5, 4];

    fn texts(write: impl Fn(&str, u32, usize) -> String) -> Vec<String> {
        KEYS.iter()
            .zip(PARTITIONS)
            .enumerate()
            .map(|(index, (key, partition))| write(key, partition, index))
            .collect()
    }

    fn cut(write: impl Fn(&str, u32, usize) -> String) -> String {
        let (parts, behind) = headers_key_and_numbers(&texts(write), None);
        parts
            .iter()
            .map(|(before, what)| format!("{before}{what:?}"))
            .collect::<String>()
            + &behind
    }

    #[test]
    fn metadata_beside_the_key_is_separated() {
        assert_eq!(cut(|k, p, o| format!("{p}|{o}|{k}")), "Partition|Offset|Key");
        assert_eq!(
            cut(|k, p, o| format!("{} {p} {k}", 1_765_900_000_000 + o)),
            "Timestamp Partition Key"
        );
        assert_eq!(cut(|k, p, o| format!("{k},{p},{o}")), "Key,Partition,Offset");
        assert_eq!(cut(|k, p, o| format!("t:{p}:{o}:{k}")), "t:Partition:Offset:Key");
        assert_eq!(cut(|k, p, _| format!("{p} {k}")), "Partition Key");
        assert_eq!(cut(|k, _, o| format!("trace:{o}\t{k}")), "Headers\tKey");
        assert_eq!(cut(|k, p, _| format!("[{p}] {k}")), "[Partition] Key");
        assert_eq!(cut(|k, p, _| format!("{k} [{p}]")), "Key [Partition]");
    }

    #[test]
    fn other_numbers_are_a_part_of_the_key() {
        assert_eq!(cut(|k, _, o| format!("{}:{k}", o % 3)), "Key");
        assert_eq!(cut(|k, _, _| k.to_owned()), "Key");
        assert_eq!(cut(|_, _, o| format!("user-{o}")), "Key");
        assert_eq!(cut(|_, _, o| format!("New York {}", o % 2)), "Key");
    }

    #[test]
    fn texts_of_numbers_are_recognised_by_the_keys_beside_them() {
        let keys: Vec<String> = KEYS.iter().map(|key| (*key).to_owned()).collect();
        let parts = only_numbers(&texts(|_, p, o| format!("{p}\t{o}")), &keys).unwrap();
        assert_eq!(
            parts,
            [
                (String::new(), FieldKind::Partition),
                ("\t".to_owned(), FieldKind::Offset)
            ]
        );
        assert_eq!(only_numbers(&texts(|k, p, _| format!("{p}\t{k}")), &keys), None);
    }
}
