//! The light and dark themes. Their colours and fonts come from the page's `theme.css`.

const CSS: &str = include_str!("../../../../static/css/theme.css");

/// The colour theme of a picture that is exported as a file.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub enum Theme {
    /// Dark text on a light background.
    Light,
    /// Light text on a dark background.
    Dark,
}

impl Theme {
    /// The value of a custom property such as `--paper`; empty if the styles do not have it.
    pub(crate) fn value(self, token: &str) -> &'static str {
        // The dark theme comes first. What both themes share comes last.
        let start = match self {
            Self::Dark => 0,
            Self::Light => CSS.find("[data-theme=\"light\"]").unwrap_or(0),
        };
        let mut lines = CSS[start..].lines();
        let value = lines.find_map(|line| line.trim().strip_prefix(token)?.strip_prefix(": "));
        value.map_or("", |value| value.trim_end_matches(';'))
    }
}

#[cfg(test)]
mod tests {
    use super::*;
    use crate::{Colour, Ink};

    #[test]
    fn read_records_of_the_six_first_keys_differ_in_the_dark() {
        /// The least distance between two colours, as the sum over their three channels.
        const MIN_DISTANCE: u32 = 50;
        let channels = |rank: usize| {
            let hex = &Theme::Dark.value(Ink::Read(Colour::for_key(rank)).token())[1..];
            [0, 2, 4].map(|at| u32::from_str_radix(&hex[at..at + 2], 16).unwrap())
        };
        for (first, second) in (0..6).flat_map(|first| (0..first).map(move |second| (first, second))) {
            let pairs = channels(first).into_iter().zip(channels(second));
            let distance: u32 = pairs.map(|(a, b)| a.abs_diff(b)).sum();
            assert!(distance >= MIN_DISTANCE, "keys {first} and {second}: {distance}");
        }
    }

    #[test]
    fn each_ink_has_a_colour_in_both_themes() {
        for ink in Ink::all() {
            for theme in [Theme::Light, Theme::Dark] {
                assert!(theme.value(ink.token()).starts_with('#'), "{ink:?} {theme:?}");
            }
        }
        assert_ne!(Theme::Light.value("--paper"), Theme::Dark.value("--paper"));
        assert_eq!(Theme::Light.value("--key-0"), Theme::Dark.value("--key-0"));
    }
}
