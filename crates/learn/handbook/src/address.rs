//! The addresses of the handbook.

use std::fmt;

/// A location in the handbook. Displays as its URL fragment: `#handbook;chapter=failures;heading=a-clean-stop`.
#[derive(Debug, Clone, Default, PartialEq, Eq)]
pub struct HandbookAddress {
    /// The id of a chapter, which may not exist. Empty for the contents.
    pub chapter: String,
    /// The anchor of a heading, which may not exist. Empty for the top.
    pub heading: String,
}

impl HandbookAddress {
    /// Creates the address of a heading in a chapter.
    #[must_use]
    pub fn new(chapter: &str, heading: &str) -> Self {
        Self {
            chapter: chapter.to_owned(),
            heading: heading.to_owned(),
        }
    }

    /// Reads a fragment, with its `#`. Returns `None` for any other address. Unknown parts are ignored.
    #[must_use]
    pub fn parse(fragment: &str) -> Option<Self> {
        let (name, rest) = fragment.split_once(';').unwrap_or((fragment, ""));
        if name != "#handbook" {
            return None;
        }
        let query = rest.replace(';', "&");
        let part = |wanted: &str| {
            let found = form_urlencoded::parse(query.as_bytes()).find(|(name, _)| name == wanted);
            found.unwrap_or_default().1
        };
        Some(Self::new(&part("chapter"), &part("heading")))
    }
}

impl fmt::Display for HandbookAddress {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "#handbook")?;
        for (name, value) in [("chapter", &self.chapter), ("heading", &self.heading)] {
            if !value.is_empty() {
                let value: String = form_urlencoded::byte_serialize(value.as_bytes()).collect();
                write!(f, ";{name}={value}")?;
            }
        }
        Ok(())
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_address_is_read_and_written() {
        for fragment in [
            "#handbook",
            "#handbook;chapter=log",
            "#handbook;chapter=log;heading=gr%C3%B6%C3%9Fe",
        ] {
            assert_eq!(HandbookAddress::parse(fragment).unwrap().to_string(), fragment);
        }
        for other in ["", "#handbooks", "#v1;handbook"] {
            assert_eq!(HandbookAddress::parse(other), None);
        }
    }
}
