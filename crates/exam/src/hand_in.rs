//! A student's name and work, as a link: `#hand-in;NAME;PACKED`. The name in front says whose a damaged link is.

use crate::address::unescaped;
use crate::{Assignment, ClassPage, Work, pack, unpack};
use serde::{Deserialize, Serialize};

const START: &str = "#hand-in;";

/// What a student hands in.
#[derive(Debug, Clone, PartialEq, Eq, Serialize, Deserialize)]
pub struct HandIn {
    /// One line of at most [`HandIn::MAX_NAME`] characters.
    pub name: String,
    /// The first guesses and the designs.
    pub work: Work,
}

impl HandIn {
    /// The most characters of a name.
    pub const MAX_NAME: usize = 60;

    /// `None` without a name.
    #[must_use]
    pub fn new(name: &str, work: Work) -> Option<Self> {
        Some(Self {
            name: plain_name(name),
            work,
        })
        .filter(|one| !one.name.is_empty())
    }

    /// The end of its link, with the `#`. A browser sends that part to no server.
    #[must_use]
    pub fn fragment(&self) -> String {
        let name: String = form_urlencoded::byte_serialize(self.name.replace([';', '#'], " ").as_bytes()).collect();
        ClassPage::HandIn(format!("{name};{}", pack(self))).to_string()
    }

    /// Each hand-in in a text, or what is wrong with it: `line 3 (Anna): …`. Other links of the page are mistakes.
    pub(crate) fn all_in(text: &str) -> Vec<Result<Self, String>> {
        let (text, mut found, mut line) = (unescaped(text), Vec::new(), 1);
        for (index, piece) in text.split('#').enumerate() {
            if let Some(rest) = piece.strip_prefix(&START[1..]) {
                let name = rest.split([';', '\n']).next().unwrap_or_default();
                let name = form_urlencoded::parse(name.as_bytes())
                    .next()
                    .map(|(name, _)| plain_name(&name));
                found.push(
                    Self::read(rest)
                        .map_err(|problem| format!("line {line} ({}): {problem}", name.unwrap_or_default())),
                );
            } else if index > 0
                && ["v1;", "v1z;", "assignment", "hand"]
                    .iter()
                    .any(|start| piece.starts_with(start))
            {
                found.push(Err(format!("line {line}: this link is not one that Hand in gives")));
            }
            line += piece.matches('\n').count();
        }
        found
    }

    fn read(rest: &str) -> Result<Self, String> {
        let read = rest.split_once(';').and_then(|(_, packed)| unpack(packed));
        let Self { name, work } = read.ok_or("the link is cut off, or a character is wrong")?;
        Assignment::parse(&work.assignment)?;
        Ok(Self::new(&name, work).ok_or("it has no name")?)
    }
}

/// Leaves out what would steer a terminal, or turn the direction of the text behind it.
pub(crate) fn plain(text: &str) -> String {
    text.replace(
        |letter: char| letter.is_control() || matches!(letter, '\u{202a}'..='\u{202e}' | '\u{2066}'..='\u{2069}'),
        " ",
    )
}

fn plain_name(name: &str) -> String {
    plain(name).trim().chars().take(HandIn::MAX_NAME).collect()
}
