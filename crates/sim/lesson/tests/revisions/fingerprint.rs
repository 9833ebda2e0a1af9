//! Fingerprints of the parts of a lesson's file that links and hand-ins depend on. They come from the TOML data, so
//! comments, layout, explanations and changes to the engine do not affect them.

use toml::de::{DeTable, DeValue};

/// The top-level fields that define the run.
const RUN: [&str; 6] = ["seed", "until", "settings", "topic", "group", "script"];
/// The fields of a step that say which part of the run it plays, and how a reader can change that.
const STEP: [&str; 6] = ["at", "run", "rest", "topic", "group", "control"];
/// The fields of a control that only label or explain it.
const CONTROL_PROSE: [&str; 7] = ["name", "hint", "words", "button", "speed", "figure", "outcomes"];
/// The fields of a question and of its choices that change neither what is asked nor what is right.
const QUESTION_PROSE: [&str; 6] = ["id", "hint", "why", "tap", "expect", "baseline"];
/// The fields of a challenge that change no verdict.
const CHALLENGE_PROSE: [&str; 4] = ["interviewer", "level", "best", "title"];

/// The fingerprints of one file.
pub(super) struct Fingerprints {
    pub(super) run: String,
    pub(super) steps: String,
    pub(super) questions: String,
    pub(super) challenge: Option<String>,
}

impl Fingerprints {
    pub(super) fn from_file(file: &str) -> Self {
        let root = DeValue::Table(DeTable::parse(file).unwrap().into_inner());

        let mut run = Vec::new();
        for name in RUN {
            flatten(name, field(&root, name), &[], &mut run);
        }

        let mut steps = Vec::new();
        let mut questions = Vec::new();
        let tables = field(&root, "step").and_then(DeValue::as_array).into_iter().flatten();
        for (index, step) in tables.enumerate() {
            for name in STEP {
                let path = format!("{index}.{name}");
                flatten(&path, field(step.get_ref(), name), &CONTROL_PROSE, &mut steps);
            }
            let ask = field(step.get_ref(), "ask");
            flatten(&index.to_string(), ask, &QUESTION_PROSE, &mut questions);
        }

        let challenge = field(&root, "challenge").map(|challenge| {
            let mut lines = Vec::new();
            flatten("challenge", Some(challenge), &CHALLENGE_PROSE, &mut lines);
            hash(lines)
        });
        Self {
            run: hash(run),
            steps: hash(steps),
            questions: hash(questions),
            challenge,
        }
    }
}

fn field<'v, 'i>(table: &'v DeValue<'i>, name: &str) -> Option<&'v DeValue<'i>> {
    table.get(name).map(toml::Spanned::get_ref)
}

/// Adds a line `path=value` for each scalar in `value`, except for those in the fields named `ignored`.
fn flatten(path: &str, value: Option<&DeValue>, ignored: &[&str], lines: &mut Vec<String>) {
    let scalar = match value {
        None => return,
        Some(DeValue::Table(table)) => {
            for (name, inner) in table {
                let name: &str = name.get_ref();
                if !ignored.contains(&name) {
                    flatten(&format!("{path}.{name}"), Some(inner.get_ref()), ignored, lines);
                }
            }
            return;
        }
        Some(DeValue::Array(items)) => {
            for (index, item) in items.iter().enumerate() {
                flatten(&format!("{path}.{index}"), Some(item.get_ref()), ignored, lines);
            }
            return;
        }
        Some(DeValue::String(text)) => text.split_whitespace().collect::<Vec<_>>().join(" "),
        Some(DeValue::Integer(number)) => number.as_str().to_owned(),
        Some(DeValue::Float(number)) => number.as_str().parse::<f64>().unwrap().to_string(),
        Some(DeValue::Boolean(is_on)) => is_on.to_string(),
        Some(DeValue::Datetime(time)) => time.to_string(),
    };
    lines.push(format!("{path}={scalar}"));
}

/// Hashes the sorted lines with FNV-1a. The hasher of the standard library may change between versions of Rust.
fn hash(mut lines: Vec<String>) -> String {
    const OFFSET_BASIS: u64 = 0xcbf2_9ce4_8422_2325;
    const PRIME: u64 = 0x100_0000_01b3;
    lines.sort();
    let step = |hash: u64, byte: u8| (hash ^ u64::from(byte)).wrapping_mul(PRIME);
    format!("{:016x}", lines.join("\n").bytes().fold(OFFSET_BASIS, step))
}
