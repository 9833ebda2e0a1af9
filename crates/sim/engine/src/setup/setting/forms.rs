//! Setting values with their own text form. Only this module reads and writes them.

use super::kind::{Field, SettingForm, SettingKind, SettingValue, is_group_name, wrong};
use crate::apps::application::{FailingValue, Poison, PoisonTarget, RetryDelays};
use crate::apps::workload::{KeyDistribution, KeyRule, SendLimit, ZipfExponent};
use crate::assignor::Strategy;
use crate::base::{Micros, Offset, into_message};
use crate::client::producer::partitioner_class::PartitionerClass;
use crate::setup::{Limits, decimal};
use partitura_format::grouped_ascii;
use std::collections::BTreeSet;
use std::sync::Arc;

/// Maximum number of keys in a list.
pub const MAX_KEYS: usize = 10_000;
/// Maximum length of a key, in bytes of UTF-8.
pub const MAX_KEY_BYTES: usize = 256;
/// Maximum weight of a key.
const MAX_WEIGHT: u64 = 1_000_000_000;
/// The maximum length of the name of the second part of a compound key, in bytes.
const MAX_PART_BYTES: usize = 64;
/// Maximum length of the prefix of a `group.instance.id`, in bytes. With a number appended, it stays within Kafka's
/// limit of 249.
const MAX_OPTIONAL_NAME_BYTES: usize = 200;

/// A value with its own text form.
pub(super) trait TextForm: Sized {
    /// Description of the allowed values, worded to follow *must be*.
    const ALLOWED: &'static str;

    /// Reads a value. The error message continues a sentence that begins with the setting's name.
    fn read(text: &str) -> Result<Self, String>;

    /// Writes the value, so that [`TextForm::read`] reads it again.
    fn write(&self) -> String;
}

impl<T: TextForm> Field for T {
    fn get(&self) -> SettingValue {
        SettingValue::Text(self.write())
    }

    fn set(&mut self, value: &SettingValue) {
        if let SettingValue::Text(text) = value
            && let Ok(value) = T::read(text)
        {
            *self = value;
        }
    }
}

/// Returns the [`SettingKind`] of a setting whose values have this form.
pub(super) const fn form<T: TextForm>() -> SettingKind {
    SettingKind::Form(SettingForm {
        allowed: T::ALLOWED,
        canonical: canonical::<T>,
    })
}

pub(super) fn canonical<T: TextForm>(text: &str) -> Result<String, String> {
    T::read(text).map(|value| value.write())
}

/// An optional name. An empty text means none.
pub(super) const OPTIONAL_NAME: SettingKind = SettingKind::Form(SettingForm {
    allowed: OPTIONAL_NAMES,
    canonical: |text| match text.trim() {
        "" => Ok(String::new()),
        name if name.len() <= MAX_OPTIONAL_NAME_BYTES && is_group_name(name) => Ok(name.to_owned()),
        _ => Err(wrong(OPTIONAL_NAMES, text)),
    },
});
const OPTIONAL_NAMES: &str = "up to 200 letters, digits, dots, underscores or hyphens, or empty for none";

/// Names of topics in one text, with commas between them. An empty text means none.
pub(super) const TOPIC_NAMES: SettingKind = SettingKind::Form(SettingForm {
    allowed: <Vec<Arc<str>>>::ALLOWED,
    canonical: |text| <Vec<Arc<str>>>::read(text).map(|names| names.write()),
});

/// Reads the parts of a comma-separated list. Returns `None` if one of them is invalid.
pub(super) fn each<T>(text: &str, read: impl Fn(&str) -> Option<T>) -> Option<Vec<T>> {
    text.split(',').map(|part| read(part.trim())).collect()
}

/// Writes a comma-separated list.
pub(super) fn list(parts: &mut dyn Iterator<Item = String>) -> String {
    parts.collect::<Vec<_>>().join(",")
}

/// Returns whether all items are different.
pub(super) fn are_distinct<T: PartialEq>(list: &[T]) -> bool {
    let mut items = list.iter().enumerate();
    items.all(|(index, item)| !list[..index].contains(item))
}

/// Why a key is invalid. The message continues a sentence that begins with the name of a setting or an action.
#[derive(Debug, Clone, PartialEq, Eq, thiserror::Error)]
pub enum KeyError {
    /// The key is longer than [`MAX_KEY_BYTES`].
    #[error("has a key of {} bytes, and at most {MAX_KEY_BYTES} are allowed: {}", .0.len(), decimal::shorten(.0))]
    TooLong(String),
    /// The key contains a control character, such as a line break.
    #[error("has a key with a control character")]
    ControlCharacter,
}

into_message!(KeyError);

/// Checks that a key is a single line and not too long.
///
/// # Errors
///
/// Returns the rule that the key breaks.
pub fn check_key(key: &str) -> Result<(), KeyError> {
    if key.len() > MAX_KEY_BYTES {
        return Err(KeyError::TooLong(key.to_owned()));
    }
    if key.chars().any(char::is_control) {
        return Err(KeyError::ControlCharacter);
    }
    Ok(())
}

/// Splits a list at line ends, or at commas if there is only one line. Drops empty parts, and the space around the
/// others.
pub(super) fn lines(text: &str) -> impl Iterator<Item = &str> {
    let separator = if text.contains('\n') { '\n' } else { ',' };
    text.split(separator).map(str::trim).filter(|part| !part.is_empty())
}

/// Writes a list, so that [`lines`] returns the same parts.
fn write_lines(parts: &[String]) -> String {
    if parts.iter().any(|part| part.contains(',')) {
        // A trailing newline distinguishes one key that contains a comma from two keys.
        parts.iter().flat_map(|part| [part.as_str(), "\n"]).collect()
    } else {
        parts.join(",")
    }
}

/// A list of keys. Duplicates are dropped.
impl TextForm for Vec<String> {
    const ALLOWED: &'static str = "at most 10 000 keys";

    fn read(text: &str) -> Result<Self, String> {
        let mut seen = BTreeSet::new();
        let mut keys = Vec::new();
        for key in lines(text) {
            check_key(key)?;
            if seen.insert(key) {
                if keys.len() == MAX_KEYS {
                    return Err(format!("must be {}", Self::ALLOWED));
                }
                keys.push(key.to_owned());
            }
        }
        Ok(keys)
    }

    fn write(&self) -> String {
        write_lines(self)
    }
}

const EXPONENTS: [(&str, ZipfExponent); 4] = [
    ("0.5", ZipfExponent::Half),
    ("1", ZipfExponent::One),
    ("1.5", ZipfExponent::OneAndHalf),
    ("2", ZipfExponent::Two),
];

impl TextForm for KeyDistribution {
    const ALLOWED: &'static str = "uniform, zipf:0.5, zipf:1, zipf:1.5, zipf:2, weights or hot:0 to hot:100";

    fn read(text: &str) -> Result<Self, String> {
        let text = text.trim();
        read_distribution(text).ok_or_else(|| wrong(Self::ALLOWED, text))
    }

    fn write(&self) -> String {
        match self {
            KeyDistribution::Uniform => "uniform".to_owned(),
            KeyDistribution::Weights => "weights".to_owned(),
            KeyDistribution::Zipf(exponent) => {
                let known = EXPONENTS.iter().find(|(_, known)| known == exponent);
                format!("zipf:{}", known.map_or("1", |(text, _)| text))
            }
            KeyDistribution::Hot { percent } => format!("hot:{percent}"),
        }
    }
}

/// Reads `weights`, `uniform`, `zipf:EXPONENT` or `hot:PERCENT`.
fn read_distribution(text: &str) -> Option<KeyDistribution> {
    let (name, argument) = text.split_once(':').unwrap_or((text, ""));
    let argument = argument.trim();
    match name.trim() {
        "weights" if text == "weights" => Some(KeyDistribution::Weights),
        "uniform" if argument.is_empty() => Some(KeyDistribution::Uniform),
        "zipf" => {
            // Only a few exponents are supported. They are compared in tenths, so that `1.0` equals `1`.
            let exponent = decimal::parse(argument, 1).ok()?;
            let mut known = EXPONENTS.iter();
            let known = known.find(|(text, _)| decimal::parse(text, 1) == Ok(exponent));
            known.map(|(_, exponent)| KeyDistribution::Zipf(*exponent))
        }
        "hot" => {
            let percent = decimal::parse(argument.trim_end_matches('%'), 0).ok()?;
            let percent = u8::try_from(percent).ok().filter(|n| *n <= 100)?;
            Some(KeyDistribution::Hot { percent })
        }
        _ => None,
    }
}

impl TextForm for KeyRule {
    const ALLOWED: &'static str = "subject, none, salt:8, salt:8:ad-1,ad-2 (only these), salt:time:20000 (by time, \
                                   in ms), compound:region:6, compound:user:1000:zipf:1 or \
                                   each:ad-1=salt:4,ad-2=compound:region:3";

    /// Reads `none`, `subject`, `salt:time:MS`, `salt:SHARDS[:KEYS]`, `compound:PART:COUNT[:DISTRIBUTION]` or
    /// `each:KEY=RULE,…`.
    fn read(text: &str) -> Result<Self, String> {
        // Keep a trailing newline: it distinguishes one key that contains a comma from two keys.
        let text = text.trim_start().trim_end_matches(' ');
        let wrong = || wrong(Self::ALLOWED, text);
        let (name, rest) = text.split_once(':').unwrap_or((text, ""));
        match name {
            "none" if text == name => Ok(KeyRule::None),
            "subject" if text == name => Ok(KeyRule::Subject),
            "salt" if rest.starts_with("time:") => {
                let bucket_ms = decimal::parse(rest.trim_start_matches("time:").trim(), 0).map_err(|_| wrong())?;
                match u32::try_from(bucket_ms) {
                    Ok(bucket_ms @ 1..) => Ok(KeyRule::TimeSalt { bucket_ms }),
                    _ => Err(format!("must have a time bucket of 1 to {} ms", u32::MAX)),
                }
            }
            "salt" => {
                let (shards, only) = rest.split_once(':').unwrap_or((rest, ""));
                Ok(KeyRule::Salt {
                    // `count` returns `None` for a text that is no number, and an error for a number out of range.
                    shards: count(shards, KeyRule::MAX_SHARDS).ok_or_else(wrong)??,
                    only: TextForm::read(only)?,
                })
            }
            "each" => {
                let mut rules: Vec<(String, KeyRule)> = Vec::new();
                for entry in Vec::<String>::read(rest)? {
                    let (subject, rule) = read_own_rule(&entry).ok_or_else(wrong)??;
                    if rules.iter().any(|(other, _)| *other == subject) {
                        return Err(format!("names {} twice", decimal::shorten(&subject)));
                    }
                    if rules.len() == MAX_OWN_RULES {
                        return Err(format!("must be at most {MAX_OWN_RULES} rules"));
                    }
                    rules.push((subject, rule));
                }
                if rules.is_empty() {
                    return Err(wrong());
                }
                Ok(KeyRule::PerSubject(rules))
            }
            "compound" => {
                let (part, rest) = rest.split_once(':').ok_or_else(wrong)?;
                let (parts, distribution) = rest.split_once(':').unwrap_or((rest, "uniform"));
                // `weights` is not allowed here: `own.weights` has a weight for each subject, not for each part.
                let distribution = read_distribution(distribution.trim()).filter(|d| *d != KeyDistribution::Weights);
                let part = part.trim();
                if part.is_empty() || part.len() > MAX_PART_BYTES || part.chars().any(char::is_control) {
                    return Err(format!(
                        "must name its second part in 1 to {MAX_PART_BYTES} bytes, as compound:region:6"
                    ));
                }
                Ok(KeyRule::Compound {
                    part: part.to_owned(),
                    count: count(parts, KeyRule::MAX_PARTS).ok_or_else(wrong)??,
                    distribution: distribution.ok_or_else(wrong)?,
                })
            }
            _ => Err(wrong()),
        }
    }

    fn write(&self) -> String {
        match self {
            KeyRule::None => "none".to_owned(),
            KeyRule::Subject => "subject".to_owned(),
            KeyRule::Salt { shards, only } if only.is_empty() => format!("salt:{shards}"),
            KeyRule::Salt { shards, only } => format!("salt:{shards}:{}", only.write()),
            KeyRule::TimeSalt { bucket_ms } => format!("salt:time:{bucket_ms}"),
            KeyRule::Compound {
                part,
                count,
                distribution: KeyDistribution::Uniform,
            } => format!("compound:{part}:{count}"),
            KeyRule::Compound {
                part,
                count,
                distribution,
            } => format!("compound:{part}:{count}:{}", distribution.write()),
            KeyRule::PerSubject(rules) => {
                let entries = rules
                    .iter()
                    .map(|(subject, rule)| format!("{subject}={}", rule.write()));
                format!("each:{}", write_lines(&Vec::from_iter(entries)))
            }
        }
    }
}

/// The most subjects that have a key rule of their own.
const MAX_OWN_RULES: usize = 100;

/// Reads `KEY=salt:SHARDS` or `KEY=compound:PART:COUNT`. Returns `None` for any other form.
fn read_own_rule(text: &str) -> Option<Result<(String, KeyRule), String>> {
    let (subject, rule) = text.rsplit_once('=')?;
    let rule = match KeyRule::read(rule) {
        Ok(rule) => rule,
        Err(problem) => return Some(Err(problem)),
    };
    let is_for_one = match &rule {
        KeyRule::Salt { only, .. } => only.is_empty(),
        KeyRule::Compound { distribution, .. } => *distribution == KeyDistribution::Uniform,
        _ => false,
    };
    let subject = subject.trim();
    (is_for_one && !subject.is_empty()).then(|| Ok((subject.to_owned(), rule)))
}

impl TextForm for Vec<FailingValue> {
    const ALLOWED: &'static str = "a value and 1 to 100 failures, as flaky:2, at most 100 with commas between, or none";

    fn read(text: &str) -> Result<Self, String> {
        if text.trim() == "none" {
            return Ok(Vec::new());
        }
        let read = |rule: &str| {
            let (value, times) = rule.rsplit_once(':')?;
            Some(FailingValue {
                value: value.trim().to_owned(),
                times: count(times, 100)?.ok()?,
            })
        };
        let rules: Option<Self> = lines(text).map(read).collect();
        let rules = rules.filter(|rules| rules.len() <= 100 && rules.iter().all(|rule| !rule.value.is_empty()));
        rules.ok_or_else(|| wrong(Self::ALLOWED, text))
    }

    fn write(&self) -> String {
        if self.is_empty() {
            return "none".to_owned();
        }
        let rules = self.iter().map(|rule| format!("{}:{}", rule.value, rule.times));
        write_lines(&Vec::from_iter(rules))
    }
}

/// Parses a number of keys per subject. Returns `None` if the text is not a number, and an error if it is not between 1
/// and `max`.
fn count(text: &str, max: u32) -> Option<Result<u32, String>> {
    let number = decimal::parse(text.trim(), 0).ok()?;
    let fits = u32::try_from(number).ok().filter(|n| (1..=max).contains(n));
    Some(fits.ok_or_else(|| {
        format!(
            "must make 1 to {} keys of a subject, not {number}",
            grouped_ascii(max.into())
        )
    }))
}

/// Weights of the keys.
impl TextForm for Vec<u32> {
    const ALLOWED: &'static str = "whole numbers of 0 to 1 000 000 000 with commas between, one for each of own.keys";

    fn read(text: &str) -> Result<Self, String> {
        let mut weights = Vec::new();
        if text.trim().is_empty() {
            return Ok(weights);
        }
        for number in text.split([',', '\n']).map(str::trim) {
            let weight = decimal::parse(number, 0).ok().filter(|n| *n <= MAX_WEIGHT);
            if weights.len() == MAX_KEYS {
                return Err(format!("must be at most {} numbers", grouped_ascii(MAX_KEYS as u64)));
            }
            weights.push(weight.ok_or_else(|| wrong(Self::ALLOWED, number))? as u32);
        }
        Ok(weights)
    }

    fn write(&self) -> String {
        list(&mut self.iter().map(u32::to_string))
    }
}

impl TextForm for Vec<SendLimit> {
    const ALLOWED: &'static str =
        "a subject and records a second, as ad-1:100, several with commas between, or empty for none";

    /// Reads limits of the form `SUBJECT:RECORDS_PER_SECOND`, one per line or separated by commas.
    fn read(text: &str) -> Result<Self, String> {
        let mut limits: Vec<SendLimit> = Vec::new();
        for limit in lines(text) {
            let wrong = || wrong(Self::ALLOWED, limit);
            let (subject, rate) = limit.rsplit_once(':').ok_or_else(wrong)?;
            let subject = subject.trim();
            check_key(subject)?;
            let rate = decimal::parse(rate.trim(), 0).map_err(|_| wrong())?;
            let max = SendLimit::MAX_RATE;
            let per_second = u32::try_from(rate).ok().filter(|n| (1..=max).contains(n));
            let per_second = per_second.ok_or_else(|| {
                let max = grouped_ascii(max.into());
                format!("must be 1 to {max} records a second, not {rate}")
            })?;
            if subject.is_empty() {
                return Err(wrong());
            }
            if limits.iter().any(|limit| limit.subject == subject) {
                return Err(format!("names {} twice", decimal::shorten(subject)));
            }
            if limits.len() == SendLimit::MAX {
                return Err(format!("must be at most {} limits", SendLimit::MAX));
            }
            limits.push(SendLimit {
                subject: subject.to_owned(),
                per_second,
            });
        }
        Ok(limits)
    }

    fn write(&self) -> String {
        let limits = self
            .iter()
            .map(|limit| format!("{}:{}", limit.subject, limit.per_second));
        write_lines(&limits.collect::<Vec<_>>())
    }
}

/// A list of partitioners, assigned to the producers round robin.
impl TextForm for Vec<PartitionerClass> {
    const ALLOWED: &'static str = PartitionerClass::ALLOWED;

    fn read(text: &str) -> Result<Self, String> {
        let classes = each(text, PartitionerClass::parse);
        let classes = classes.filter(|classes| classes.len() <= usize::from(Limits::MAX_PRODUCERS));
        classes.ok_or_else(|| wrong(Self::ALLOWED, text))
    }

    fn write(&self) -> String {
        list(&mut self.iter().map(PartitionerClass::to_string))
    }
}

/// Assignors, without duplicates.
impl TextForm for Vec<Strategy> {
    const ALLOWED: &'static str =
        "range, roundrobin, sticky or cooperative-sticky, several with commas between, each once";

    fn read(text: &str) -> Result<Self, String> {
        let strategies = each(text, Strategy::named).filter(|strategies| are_distinct(strategies));
        strategies.ok_or_else(|| wrong(Self::ALLOWED, text))
    }

    fn write(&self) -> String {
        list(&mut self.iter().map(|strategy| strategy.name().to_owned()))
    }
}

impl TextForm for Vec<Poison> {
    const ALLOWED: &'static str =
        "key:goal-42 or offset:1:17, each with crash: in front if it kills, several with commas between, or none";

    fn read(text: &str) -> Result<Self, String> {
        let text = text.trim();
        if text.is_empty() || text == "none" {
            return Ok(Vec::new());
        }
        let rules = each(text, read_poison).ok_or_else(|| wrong(Self::ALLOWED, text))?;
        if rules.len() > Poison::MAX {
            return Err(format!("must be at most {} rules, not {}", Poison::MAX, rules.len()));
        }
        Ok(rules)
    }

    fn write(&self) -> String {
        if self.is_empty() {
            return "none".to_owned();
        }
        list(&mut self.iter().map(|rule| {
            let crash = if rule.crash { "crash:" } else { "" };
            match &rule.what {
                PoisonTarget::Key(key) => format!("{crash}key:{key}"),
                PoisonTarget::Offset { partition, offset } => format!("{crash}offset:{partition}:{offset}"),
            }
        }))
    }
}

/// Reads `key:KEY` or `offset:PARTITION:OFFSET`, each with an optional prefix `crash:`.
fn read_poison(text: &str) -> Option<Poison> {
    let after_crash = text.strip_prefix("crash:");
    let rule = after_crash.unwrap_or(text);
    let what = if let Some(key) = rule.strip_prefix("key:") {
        if key.is_empty() || check_key(key).is_err() {
            return None;
        }
        PoisonTarget::Key(key.to_owned())
    } else {
        let (partition, offset) = rule.strip_prefix("offset:")?.split_once(':')?;
        PoisonTarget::Offset {
            partition: u16::try_from(decimal::parse(partition, 0).ok()?).ok()?,
            offset: Offset(decimal::parse(offset, 0).ok()?),
        }
    };
    Some(Poison {
        what,
        crash: after_crash.is_some(),
    })
}

impl TextForm for RetryDelays {
    const ALLOWED: &'static str = "1 to 30 waits of 1 to 3 600 000 ms with commas between, as 1000,5000,30000, or \
                                   exponential:1000:3:4 (first, factor of 1 to 10, how many)";

    fn read(text: &str) -> Result<Self, String> {
        let text = text.trim();
        let delays = match text.strip_prefix("exponential:") {
            Some(rest) => read_exponential(rest),
            None => each(text, read_delay).map(RetryDelays::Listed),
        };
        let fits = |delays: &RetryDelays| (1..=RetryDelays::MAX).contains(&delays.count());
        delays.filter(fits).ok_or_else(|| wrong(Self::ALLOWED, text))
    }

    fn write(&self) -> String {
        match self {
            RetryDelays::Listed(listed) => list(&mut listed.iter().map(|us| decimal::format(*us, 3))),
            RetryDelays::Exponential {
                first_us,
                factor,
                count,
            } => format!("exponential:{}:{factor}:{count}", decimal::format(*first_us, 3)),
        }
    }
}

fn read_delay(text: &str) -> Option<Micros> {
    let us = decimal::parse(text, 3).ok()?;
    (1_000..=RetryDelays::LONGEST_US).contains(&us).then_some(us)
}

fn read_exponential(text: &str) -> Option<RetryDelays> {
    let mut parts = text.split(':').map(str::trim);
    let first_us = read_delay(parts.next()?)?;
    let factor = decimal::parse(parts.next()?, 0).ok().filter(|n| (1..=10).contains(n))?;
    let count = decimal::parse(parts.next()?, 0).ok()?;
    if parts.next().is_some() {
        return None;
    }
    Some(RetryDelays::Exponential {
        first_us,
        factor: u32::try_from(factor).ok()?,
        count: u8::try_from(count).ok()?,
    })
}
