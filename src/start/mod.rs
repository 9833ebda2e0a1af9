//! The app's part of the start page, which is plain HTML in `index.html`.

pub mod live;
