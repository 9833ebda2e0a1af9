//! Adds the articles to a built site. `cargo xtask finish-site` runs it with the site's folder.

#[cfg(not(target_arch = "wasm32"))]
fn main() -> Result<(), String> {
    let folder = std::env::args_os().nth(1).ok_or("Name the folder of the site.")?;
    partitura::write_articles(folder.as_ref(), std::env::var("PARTITURA_URL").ok().as_deref())
}

#[cfg(target_arch = "wasm32")]
fn main() {}
