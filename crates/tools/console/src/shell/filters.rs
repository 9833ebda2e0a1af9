//! The filters of a pipe, with their most common options. Each reads standard input or files.

use super::printing::unescaped;
use crate::call::Call;
use crate::thrown::{Outcome, Stop};
use partitura_format::joined;
use regex_lite::Regex;

/// Returns the concatenated contents of `files`, or standard input if none are named. Fails if a file does not exist.
pub(super) fn text(call: &Call, files: &[&String]) -> Outcome<String> {
    if files.is_empty() {
        return Ok(call.read_input()?.to_owned());
    }
    let read = |name: &&String| {
        // A `leader-epoch-checkpoint` file is generated from the replica's log.
        if let Some(text) = call.location.leader_epochs(name, call.world()) {
            return Ok(text);
        }
        call.read(name).map_err(|_| {
            call.err(&format!("{}: {name}: No such file or directory", call.words[0]));
            call.note(if name.ends_with("server.properties") {
                "The brokers have no such file. kafka-configs --describe --all --broker 1 prints their configs."
            } else {
                crate::obsolete::NO_FILE
            });
            Stop::Exit(1)
        })
    };
    files.iter().map(read).collect()
}

/// Returns the input of a filter whose output names each file if there are several.
fn text_of_one(call: &Call, files: &[&String]) -> Outcome<String> {
    if files.len() > 1 {
        let name = &call.words[0];
        return Err(Stop::Unsupported(format!(
            "This {name} reads one file. Write cat FILES | {name}."
        )));
    }
    text(call, files)
}

pub(super) fn regex(pattern: &str) -> Outcome<Regex> {
    Regex::new(pattern).map_err(|error| Stop::Unsupported(format!("The pattern cannot be read: {error}.")))
}

/// The arguments of a filter such as `grep`, parsed as `getopt` does.
pub(crate) struct Flags<'w> {
    given: Vec<(char, &'w str)>,
    pub(crate) rest: Vec<&'w String>,
}

impl<'w> Flags<'w> {
    /// Parses the arguments. `known` lists the option letters, each followed by `:` if it takes a value. `-5` is short
    /// for `-n 5`.
    pub(crate) fn parse(words: &'w [String], known: &str) -> Outcome<Self> {
        let mut given = Vec::new();
        let mut rest = Vec::new();
        let mut arguments = words[1..].iter();
        while let Some(word) = arguments.next() {
            let mut letters = word.strip_prefix('-').unwrap_or_default();
            if letters.is_empty() {
                // A lone `-` means standard input, which is the default.
                if word != "-" {
                    rest.push(word);
                }
            } else if word.starts_with("--color") || word == "--line-buffered" {
                // These options make no difference here.
                continue;
            } else if known.contains("n:") && letters.parse::<u32>().is_ok() {
                given.push(('n', std::mem::take(&mut letters)));
            }
            // One word can combine several options, as in `-iv`.
            while let Some(letter) = letters.chars().next() {
                letters = &letters[letter.len_utf8()..];
                if !known.contains(letter) || letter == ':' {
                    let supported = joined(
                        known.chars().filter(|one| *one != ':').map(|one| format!(" -{one}")),
                        "",
                    );
                    let supported = if supported.is_empty() {
                        " no options"
                    } else {
                        &supported
                    };
                    return Err(Stop::Unsupported(format!(
                        "This {} has no {word}. It has{supported}.",
                        words[0]
                    )));
                }
                // A value is the rest of the word, as in `-n5`, or else the next word.
                given.push(match (known.contains(&format!("{letter}:")), letters) {
                    (false, _) => (letter, ""),
                    (true, "") => (letter, arguments.next().map_or("", String::as_str)),
                    (true, _) => (letter, std::mem::take(&mut letters)),
                });
            }
        }
        Ok(Self { given, rest })
    }

    pub(crate) fn values(&self, letter: char) -> impl Iterator<Item = &'w str> {
        self.given
            .iter()
            .filter(move |(given, _)| *given == letter)
            .map(|(_, value)| *value)
    }

    pub(crate) fn value(&self, letter: char) -> Option<&'w str> {
        self.values(letter).last()
    }

    pub(crate) fn has(&self, letter: char) -> bool {
        self.value(letter).is_some()
    }

    pub(crate) fn number<T: std::str::FromStr>(&self, letter: char) -> Outcome<Option<T>> {
        let wrong = |_| Stop::Unsupported(format!("-{letter} takes a whole number here."));
        self.value(letter).map(|text| text.parse().map_err(wrong)).transpose()
    }

    fn take_first(&mut self) -> &'w str {
        if self.rest.is_empty() { "" } else { self.rest.remove(0) }
    }
}

fn print<T: AsRef<str>>(call: &Call, lines: impl IntoIterator<Item = T>) {
    lines.into_iter().for_each(|line| call.out(line.as_ref()));
}

/// Converts a POSIX basic regular expression to an extended one. In the basic syntax, `\|` is an operator and `|` is a
/// literal.
fn extended(basic: &str) -> String {
    let mut pattern = String::new();
    let mut characters = basic.chars().peekable();
    let is_swapped = |next: &char| "|(){}+?".contains(*next);
    while let Some(next) = characters.next() {
        match next {
            '\\' if let Some(special) = characters.next_if(is_swapped) => pattern.push(special),
            '\\' => pattern.extend([next].into_iter().chain(characters.next())),
            _ if is_swapped(&next) => pattern.extend(['\\', next]),
            _ => pattern.push(next),
        }
    }
    pattern
}

/// Runs `grep` or `egrep`. The option letters mean what they do in GNU grep. Exits with 1 if no line matches.
pub(super) fn grep(call: &mut Call) -> Outcome {
    let mut flags = Flags::parse(call.words, "ivcwoqEPFe:A:B:C:m:")?;
    // Combine all patterns into one regex. Without `-e`, the first argument is the pattern.
    let mut patterns: Vec<&str> = flags.values('e').collect();
    if patterns.is_empty() {
        patterns.push(flags.take_first());
    }
    let is_extended = flags.has('E') || flags.has('P') || call.words[0] == "egrep";
    let patterns = patterns.into_iter().map(|pattern| {
        if flags.has('F') {
            regex_lite::escape(pattern)
        } else if is_extended {
            pattern.to_owned()
        } else {
            extended(pattern)
        }
    });
    let case = if flags.has('i') { "(?i)" } else { "" };
    let edge = if flags.has('w') { r"\b" } else { "" };
    let regex = regex(&format!("{case}{edge}(?:{}){edge}", joined(patterns, "|")))?;
    let text = text_of_one(call, &flags.rest)?;
    let lines: Vec<&str> = text.lines().collect();
    // `-v` inverts the match, and `-m` limits the number of lines.
    let found = (0..lines.len()).filter(|index| regex.is_match(lines[*index]) != flags.has('v'));
    let found: Vec<usize> = found.take(flags.number('m')?.unwrap_or(usize::MAX)).collect();

    // `-B`, `-A` and `-C` add lines of context before, after and around a match. `--` marks a gap between them.
    let context = flags.number::<usize>('C')?;
    let before = flags.number('B')?.or(context);
    let after = flags.number('A')?.or(context);
    if flags.has('c') {
        call.out(&found.len().to_string());
    } else if !flags.has('q') {
        // The context of two matches can overlap, and no line is printed twice.
        let mut printed_until = 0;
        for index in &found {
            if flags.has('o') {
                print(call, regex.find_iter(lines[*index]).map(|part| part.as_str()));
                continue;
            }
            let first = index.saturating_sub(before.unwrap_or(0)).max(printed_until);
            let follows_gap = printed_until > 0 && first > printed_until;
            if follows_gap && before.or(after).is_some() {
                call.out("--");
            }
            printed_until = lines.len().min((index + 1).saturating_add(after.unwrap_or(0)));
            print(call, &lines[first..printed_until]);
        }
    }
    if found.is_empty() { Err(Stop::Exit(1)) } else { Ok(()) }
}

pub(super) fn head_or_tail(call: &mut Call) -> Outcome {
    let flags = Flags::parse(call.words, "n:f")?;
    let text = text_of_one(call, &flags.rest)?;
    let lines = text.lines();
    let count = flags.number::<usize>('n')?.unwrap_or(10);
    match flags.value('n') {
        _ if call.words[0] == "head" => print(call, lines.take(count)),
        Some(from) if from.starts_with('+') => print(call, lines.skip(count.saturating_sub(1))),
        _ => print(call, lines.skip(text.lines().count().saturating_sub(count))),
    }
    Ok(())
}

pub(super) fn wc(call: &mut Call) -> Outcome {
    let flags = Flags::parse(call.words, "lwc")?;
    let text = text_of_one(call, &flags.rest)?;
    let counts = [
        ('l', text.matches('\n').count()),
        ('w', text.split_whitespace().count()),
        ('c', text.len()),
    ];
    let wanted = counts
        .iter()
        .filter(|(letter, _)| flags.has(*letter) || flags.given.is_empty());
    let words = wanted.map(|(_, count)| count.to_string());
    call.out(&joined(words.chain(flags.rest.iter().map(|file| (*file).clone())), " "));
    Ok(())
}

/// Runs `sort` with `-n` (numeric), `-r` (reverse), `-u` (unique), `-k` (key columns) and `-t` (separator).
pub(super) fn sort(call: &mut Call) -> Outcome {
    let flags = Flags::parse(call.words, "unrk:t:")?;
    let text = text(call, &flags.rest)?;
    // A sort key can carry its own flags, as in `-k3,3nr`.
    let key_spec = flags.value('k').unwrap_or("1");
    let has = |letter: char| flags.has(letter) || key_spec.contains(letter);
    // The key is `FIRST[,LAST]`, with columns counted from 1.
    let mut bounds = key_spec
        .split(',')
        .map(|part| part.trim_end_matches(['n', 'r']).parse::<usize>().ok());
    let skipped_columns = bounds.next().flatten().unwrap_or(1).saturating_sub(1);
    let key_columns = bounds
        .next()
        .flatten()
        .map_or(usize::MAX, |last| last.saturating_sub(skipped_columns));

    // The sort key is a pair of a number and a text, so that both kinds have one type. Only the number is used with
    // `-n`, and only the text without it.
    let key = |line: &str| {
        let key = match flags.value('t') {
            _ if !flags.has('k') => line.to_owned(),
            Some(separator) => joined(line.split(separator).skip(skipped_columns).take(key_columns), separator),
            None => joined(line.split_whitespace().skip(skipped_columns).take(key_columns), " "),
        };
        let digits = key
            .trim_start()
            .split(|next: char| !next.is_ascii_digit() && next != '-')
            .next();
        let number = digits.and_then(|digits| digits.parse::<i64>().ok());
        if has('n') {
            (number.unwrap_or(0), String::new())
        } else {
            (0, key)
        }
    };

    let mut lines: Vec<_> = text.lines().map(|line| (key(line), line)).collect();
    tiny_sort::stable::sort(&mut lines);
    if has('u') {
        lines.dedup_by(|(key, _), (previous_key, _)| key == previous_key);
    }
    if has('r') {
        lines.reverse();
    }
    print(call, lines.iter().map(|(_, line)| line));
    Ok(())
}

/// Runs `uniq`, which merges equal adjacent lines. `-c` counts them, and `-d` prints only repeated ones.
pub(super) fn uniq(call: &mut Call) -> Outcome {
    let flags = Flags::parse(call.words, "cd")?;
    let text = text(call, &flags.rest)?;
    let lines: Vec<&str> = text.lines().collect();
    for same in lines
        .chunk_by(|a, b| a == b)
        .filter(|same| same.len() > 1 || !flags.has('d'))
    {
        let count = if flags.has('c') {
            format!("{:7} ", same.len())
        } else {
            String::new()
        };
        call.out(&(count + same[0]));
    }
    Ok(())
}

/// Runs `cut -f FIELDS [-d DELIMITER]`. `FIELDS` lists numbers from 1 and ranges, which may be open: `1,3-4,6-`.
pub(super) fn cut(call: &mut Call) -> Outcome {
    let flags = Flags::parse(call.words, "d:f:")?;
    let range = |part: &str| {
        let (first, last) = part.split_once('-').unwrap_or((part, part));
        let bound = |text: &str, default: usize| {
            if text.is_empty() {
                Some(default)
            } else {
                text.parse().ok()
            }
        };
        Some(bound(first, 1)?..=bound(last, usize::MAX)?)
    };
    let ranges: Option<Vec<_>> = flags.value('f').and_then(|list| list.split(',').map(range).collect());
    let ranges = ranges.ok_or_else(|| Stop::Unsupported("Write cut -d: -f1,3.".to_owned()))?;
    let delimiter = flags.value('d').unwrap_or("\t");
    for line in text(call, &flags.rest)?.lines() {
        // A line without the delimiter is printed whole.
        let is_kept = |number: &usize| !line.contains(delimiter) || ranges.iter().any(|range| range.contains(number));
        let kept = line.split(delimiter).zip(1..).filter(|(_, number)| is_kept(number));
        call.out(&joined(kept.map(|(column, _)| column), delimiter));
    }
    Ok(())
}

/// Runs `tr FROM [TO]`: replaces characters, deletes them with `-d`, and squeezes repeats with `-s`.
pub(super) fn tr(call: &mut Call) -> Outcome {
    let mut flags = Flags::parse(call.words, "ds")?;
    let mut next_set = || unescaped(flags.take_first()).map(|set| Vec::from_iter(set.chars()));
    let from = next_set().map_err(Stop::Unsupported)?;
    let to = next_set().map_err(Stop::Unsupported)?;
    // A range such as `a-z` or a class such as `[:upper:]` has at least three characters.
    if from.len() > 2 && from.iter().any(|next| matches!(next, '-' | '[')) {
        return Err(Stop::Unsupported(
            "This tr takes single characters, and no ranges.".to_owned(),
        ));
    }
    let replaced = |next: char| match from.iter().position(|one| *one == next) {
        Some(_) if flags.has('d') => None,
        // If `to` is too short, its last character repeats. If it is empty, nothing is replaced.
        Some(index) => Some(*to.get(index).or(to.last()).unwrap_or(&next)),
        None => Some(next),
    };
    let mut text: Vec<char> = call.read_input()?.chars().filter_map(replaced).collect();
    if flags.has('s') {
        let squeezed = if to.is_empty() { &from } else { &to };
        text.dedup_by(|a, b| a == b && squeezed.contains(a));
    }
    call.print(&text.into_iter().collect::<String>());
    Ok(())
}

/// Runs `sed` with a single substitution, `s/OLD/NEW/` or `s/OLD/NEW/g`. `-E` and `-r` select extended regexes.
pub(super) fn sed(call: &mut Call) -> Outcome {
    let refusal =
        || Stop::Unsupported("This sed knows only s/OLD/NEW/ and s/OLD/NEW/g, on a pipe or a file.".to_owned());
    let mut flags = Flags::parse(call.words, "eEr").map_err(|_| refusal())?;
    let script = flags.take_first().strip_prefix('s').ok_or_else(refusal)?;
    // The character after the `s` is the delimiter, as in `s/OLD/NEW/` or `s|OLD|NEW|`.
    let parts: Vec<&str> = script.split(script.chars().next().ok_or_else(refusal)?).collect();
    let ["", old, new, modifier @ ("" | "g")] = parts[..] else {
        return Err(refusal());
    };
    let regex = regex(&if flags.has('E') || flags.has('r') {
        old.to_owned()
    } else {
        extended(old)
    })?;

    // Translate sed's `&` and `\1` to the `${0}` and `${1}` of the regex crate.
    let new = new
        .replace('$', "$$")
        .replace('&', "${0}")
        .replace("\\n", "\n")
        .replace("\\t", "\t");
    let new = (1..=9).fold(new, |new, group| {
        new.replace(&format!("\\{group}"), &format!("${{{group}}}"))
    });
    let text = text(call, &flags.rest)?;
    // The product estimates the largest output, in which each character is replaced.
    if text.len().saturating_mul(new.len()) > 100_000_000 {
        return Err(Stop::Unsupported("That is too much for this sed.".to_owned()));
    }
    // For `replacen`, a limit of 0 means all matches.
    let limit = match modifier {
        "g" => 0,
        _ => 1,
    };
    print(call, text.lines().map(|line| regex.replacen(line, limit, &new)));
    Ok(())
}

/// Passes the input through unchanged, for commands that only affect layout: `less`, `column -t` and `jq .`.
pub(super) fn unchanged(call: &mut Call) -> Outcome {
    let mut rest: Vec<&String> = call.words[1..].iter().filter(|word| !word.starts_with('-')).collect();
    if call.words[0] == "cat" {
        Flags::parse(call.words, "")?;
    } else if call.words[0] == "jq" {
        if !rest.is_empty() && rest.remove(0) != "." {
            let line = "jq is not simulated. Leave it out, or pick parts with grep -o.";
            return Err(Stop::Unsupported(line.to_owned()));
        }
        call.note("jq is not simulated, so the text is passed on as it is.");
    }
    call.print(&text(call, &rest)?);
    Ok(())
}
