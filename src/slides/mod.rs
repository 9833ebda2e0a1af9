//! The page as a slide: *Present*, and `?embed`.

pub mod parts;
