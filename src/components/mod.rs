//! What all parts of the page share: icons, buttons, tabs, explained terms, the theme.

pub mod button;
pub mod dialog;
pub mod form;
pub mod icon;
pub mod menu;
pub mod number;
pub mod term;
pub mod theme;
pub mod topics;
pub mod transport;
