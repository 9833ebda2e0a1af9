//! Renders each lesson and each chapter as a static HTML page (an *article*) at build time, with the app's own
//! components. `docs/reference/site.md` describes the result.

mod chapter;
mod lesson;
mod preview;
mod stage;
mod step;
mod template;

use crate::context::library;
use futures::executor::block_on;
use partitura_lesson::{MOVED, SUBJECTS};
use rayon::prelude::*;
use std::fs;
use std::path::Path;
use template::Template;
use yew::html::ChildrenProps;
use yew::{Html, LocalServerRenderer};

/// The content and metadata of one static page.
struct Article {
    /// The URL fragment, including the `#`, that opens the same content in the app.
    fragment: String,
    /// The number of the lesson's revision. A chapter has only the first.
    revision: u32,
    title: String,
    description: String,
    /// The id of the lesson whose picture is the page's link preview.
    preview: String,
    html: String,
}

/// Adds the articles, their previews and the sitemap to the built site in the folder `site`, and links its start page
/// to them. `address` is the public URL of the site. Without it, the sitemap and the previews have relative URLs.
///
/// # Errors
/// A sentence that names the lesson or the file.
pub fn write(site: &Path, address: Option<&str>) -> Result<(), String> {
    let start =
        fs::read_to_string(site.join("index.html")).map_err(|error| format!("index.html cannot be read: {error}."))?;
    let template = Template::new(start, address)?;
    let save = |name: &str, content: &[u8]| {
        let file = site.join(name);
        let saved = fs::create_dir_all(file.parent().unwrap_or(site)).and_then(|()| fs::write(&file, content));
        saved.map_err(|error| format!("{name} cannot be written: {error}."))
    };
    let publish = |article: &Article| {
        let (folder, page) = template.page(article)?;
        save(&format!("{folder}index.html"), page.as_bytes()).map(|()| folder)
    };
    let lessons = SUBJECTS.par_iter().flat_map(|subject| subject.lessons).map(|listed| {
        let (article, picture) =
            lesson::article(listed.id).map_err(|why| format!("The lesson {}: {why}", listed.id))?;
        save(&preview::path(listed.id), &preview::png(picture)?)?;
        publish(&article)
    });
    let mut folders = lessons.collect::<Result<Vec<_>, String>>()?;
    // The chapter with the empty id is the table of contents, which links to all the others.
    for id in [String::new()]
        .into_iter()
        .chain(block_on(library::chapter(""))?.linked_chapters())
    {
        folders.push(publish(&chapter::article(&id)?)?);
    }
    for (folder, page) in MOVED.iter().map(|moved| template.forwarding_page(moved)) {
        save(&format!("{folder}index.html"), page.as_bytes())?;
    }
    save("sitemap.xml", template.sitemap(&folders).as_bytes())?;
    save("index.html", template.start_page().as_bytes())
}

fn rendered(children: Html) -> String {
    #[partitura_component::component]
    fn Root(props: &ChildrenProps) -> Html {
        props.children.clone()
    }
    block_on(
        LocalServerRenderer::<Root>::with_props(ChildrenProps { children })
            .hydratable(false)
            .render(),
    )
}
