//! Shell pipelines that keep all records. Those that drop some are in `sample_bias.rs`.

use proptest::prelude::*;
use proptest::sample::select;

#[derive(Clone, Copy, Debug)]
pub(super) enum Pipeline {
    Direct,
    /// `2>&1`
    WithStderr,
    /// `docker exec -t`, which ends lines with CR LF.
    Terminal,
    /// `docker compose logs`
    ComposeLogs,
    /// `cat -n`
    Numbered,
    /// `sort`
    Sorted,
    /// `sort | uniq -c`
    Counted,
    /// `sort | uniq -c | sort -rn`
    Ranked,
    /// `jq` or a clipboard, which replace what is not UTF-8.
    Lossy,
}

impl Pipeline {
    pub(super) fn any() -> impl Strategy<Value = Self> {
        use Pipeline::{ComposeLogs, Counted, Direct, Lossy, Numbered, Ranked, Sorted, Terminal, WithStderr};
        prop_oneof![
            Just(Direct),
            select(&[
                WithStderr,
                Terminal,
                ComposeLogs,
                Numbered,
                Sorted,
                Counted,
                Ranked,
                Lossy
            ]),
        ]
    }

    pub(super) fn apply(self, dump: &[u8]) -> Vec<u8> {
        let mut lines: Vec<&[u8]> = dump.split_inclusive(|byte| *byte == b'\n').collect();
        let prefixed = |prefix: String, line: &[u8]| [prefix.as_bytes(), line].concat();
        match self {
            Self::Direct => dump.to_vec(),
            Self::WithStderr => [dump, b"% Reached end of topic orders [0] at offset 7: exiting\n"].concat(),
            Self::Terminal => lines
                .iter()
                .flat_map(|line| [&line[..line.len() - 1], b"\r\n"].concat())
                .collect(),
            Self::ComposeLogs => lines
                .iter()
                .flat_map(|line| prefixed("dump-1  | ".into(), line))
                .collect(),
            Self::Numbered => (1..)
                .zip(lines)
                .flat_map(|(number, line)| prefixed(format!("{number:6}\t"), line))
                .collect(),
            Self::Sorted => {
                lines.sort_unstable();
                lines.concat()
            }
            Self::Counted => {
                lines.sort_unstable();
                let groups = lines.chunk_by(|one, next| one == next);
                groups
                    .flat_map(|same| prefixed(format!("{:7} ", same.len()), same[0]))
                    .collect()
            }
            Self::Ranked => {
                let ascending = Self::Sorted.apply(&Self::Counted.apply(dump));
                ascending
                    .split_inclusive(|byte| *byte == b'\n')
                    .rev()
                    .flatten()
                    .copied()
                    .collect()
            }
            Self::Lossy => String::from_utf8_lossy(dump).into_owned().into(),
        }
    }
}
