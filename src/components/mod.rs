//! What all parts of the page share: icons, buttons, tabs, explained terms, the theme.

pub mod button;
pub mod icon;
pub mod menu;
pub mod notices;
pub mod number;
pub mod tabs;
pub mod term;
pub mod theme;
pub mod topics;
pub mod transport;
