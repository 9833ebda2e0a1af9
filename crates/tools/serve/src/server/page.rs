//! The built web page. An optimised build embeds it, and any other build reads it from `dist` in the project.

use axum::http::{StatusCode, Uri, header};
use axum::response::{IntoResponse, Response};
use rust_embed::Embed;

const NO_PAGE: &str = "This program has no page. `cargo xtask install` builds one that has it. The API works.";

#[derive(Embed)]
#[folder = "../../../dist"]
#[allow_missing = true]
#[cfg_attr(feature = "compressed-page", compression = "zstd")]
struct Page;

pub(super) async fn file(address: Uri) -> Response {
    let path = address.path().trim_start_matches('/');
    match Page::get(path).or_else(|| Page::get(&format!("{path}index.html"))) {
        Some(file) => ([(header::CONTENT_TYPE, file.metadata.mimetype().to_owned())], file.data).into_response(),
        None if Page::get("index.html").is_none() => (StatusCode::NOT_FOUND, NO_PAGE).into_response(),
        None => StatusCode::NOT_FOUND.into_response(),
    }
}
