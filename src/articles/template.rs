//! Makes the page of an article from the built start page, which names the styles and the app.

use super::{Article, preview};
use crate::context::article::folder_of;
use partitura_draw::escaped;
use partitura_handbook::lesson_address;
use partitura_lesson::{MovedLesson, question_of};
use partitura_run::plan::link::MovedLink;
use partitura_scene::lesson::live;

/// The pairs of delimiters around the parts of `index.html` that an article replaces.
const TITLE: [&str; 2] = ["<title>", "</title>"];
const DESCRIPTION: [&str; 2] = ["<meta name=\"description\" content=\"", "\""];
const START: [&str; 2] = ["</head>", "<link rel=\"stylesheet\""];
const APP: &str = "<div id=\"app\">";
const BEHIND_APP: &str = "<div id=\"card\">";

pub(super) struct Template {
    start: String,
    /// The absolute URL of the site, with a trailing slash.
    address: Option<String>,
}

impl Template {
    /// `start` is the built `index.html`, and `address` the site's URL. Fails if the page lacks a text that an article
    /// replaces, or if the URL is not absolute.
    pub(super) fn new(start: String, address: Option<&str>) -> Result<Self, String> {
        // The texts at which `page` cuts `index.html`.
        let mut marks = [TITLE, DESCRIPTION, START]
            .into_iter()
            .flatten()
            .chain([APP, BEHIND_APP]);
        if let Some(mark) = marks.find(|mark| !start.contains(mark)) {
            return Err(format!("index.html lacks `{mark}`."));
        }
        if let Some(wrong) =
            address.filter(|address| !address.starts_with("https://") && !address.starts_with("http://"))
        {
            return Err(format!(
                "PARTITURA_URL is `{wrong}`, but must begin with https:// or http://."
            ));
        }
        let address = address.map(|address| escaped(address.trim_end_matches('/')) + "/");
        Ok(Self { start, address })
    }

    /// Returns the folder of an article and its HTML page. Fails if the article's fragment has no folder.
    pub(super) fn page(&self, article: &Article) -> Result<(String, String), String> {
        let Article { fragment, html, .. } = article;
        let folder = folder_of(fragment).ok_or_else(|| format!("{fragment} has no folder."))?;
        let page = self.without_content(&folder, &article.title, &article.description);
        // The app and the article are briefly on the page together, and a test id must match only one element.
        let html = replaced(html, [" data-testid=\"", "\""], |_| String::new()).replace(" data-testid=\"\"", "");
        let html = format!(
            "<div id=\"article\" data-fragment=\"{fragment}\" data-revision=\"{}\">{}</div>",
            article.revision,
            linked(&html, &folder)
        );
        // Insert the article after the element of the app.
        let page = self
            .with_preview(&page, &folder, &article.preview)
            .replace(BEHIND_APP, &(html + BEHIND_APP));
        Ok((folder, page))
    }

    /// Returns the folder that a merged lesson had, and a page for it. A host's redirect would not know the step, so the
    /// page starts the app, which opens that step's successor and corrects the address.
    pub(super) fn forwarding_page(&self, moved: &MovedLesson) -> (String, String) {
        let folder = format!("lessons/{}/", moved.id);
        let successor = moved.successors()[0];
        let question = question_of(successor).unwrap_or(successor);
        let page = self.without_content(&folder, question, MovedLink::TITLE);
        let [_, title_end] = TITLE;
        let canonical = format!("{title_end}\n  <link rel=\"canonical\" href=\"../{successor}/\">");
        (folder, page.replacen(title_end, &canonical, 1))
    }

    /// Returns a page for `folder` that only starts the app.
    fn without_content(&self, folder: &str, title: &str, description: &str) -> String {
        let up = way_up(folder);
        // `replaced` swaps the text between two delimiters. First remove the start page's content, which lies between
        // `</head>` and the app's styles, and end the head after those styles instead. In the body, Chromium would
        // fetch them one after the other.
        let [head_end, _] = START;
        let page = replaced(&self.start, START, |_| String::new()).replace(head_end, "");
        let page = page.replace(APP, &format!("</head>\n<body>\n{APP}"));
        let page = replaced(&page, TITLE, |_| escaped(title) + " · Partitura");
        let page = replaced(&page, DESCRIPTION, |_| escaped(description));
        // The page is in a subfolder, so relative URLs have to lead up to the root of the site.
        let page = page
            .replace(" href=\"./", &format!(" href=\"{up}"))
            .replace(" src=\"./", &format!(" src=\"{up}"));
        // The app must not compete with the article for bandwidth. `static/boot.js` loads it afterwards.
        page.replace(" rel=\"modulepreload\"", "")
            .replace(" rel=\"preload\"", "")
    }

    pub(super) fn start_page(&self) -> String {
        self.with_preview(&linked(&self.start, ""), "", live::LESSON)
    }

    /// The sitemap lists the start page and those folders.
    pub(super) fn sitemap(&self, folders: &[String]) -> String {
        let entry = |folder: &str| {
            format!(
                "<url><loc>{}{folder}</loc></url>\n",
                self.address.as_deref().unwrap_or("./")
            )
        };
        let entries: String = [""]
            .into_iter()
            .chain(folders.iter().map(String::as_str))
            .map(entry)
            .collect();
        format!(
            "<?xml version=\"1.0\" encoding=\"UTF-8\"?>\n\
             <urlset xmlns=\"http://www.sitemaps.org/schemas/sitemap/0.9\">\n{entries}</urlset>\n"
        )
    }

    /// Adds the Open Graph tags, which chat apps use for link previews, to the `page` in `folder`. The preview shows
    /// the picture of `lesson`.
    fn with_preview(&self, page: &str, folder: &str, lesson: &str) -> String {
        let text_between = |[open, close]: [&str; 2]| page.split(open).nth(1)?.split(close).next();
        let image = self.address.clone().unwrap_or_else(|| way_up(folder)) + &preview::path(lesson);
        let url = self.address.clone().map(|address| address + folder);
        let tags = [
            ("og:type", Some("website")),
            ("og:title", text_between(TITLE)),
            ("og:description", text_between(DESCRIPTION)),
            ("og:image", Some(&*image)),
            ("og:url", url.as_deref()),
            ("twitter:card", Some("summary_large_image")),
        ];
        let tag =
            |(name, value): (_, Option<_>)| Some(format!("\n  <meta property=\"{name}\" content=\"{}\">", value?));
        let tags: String = tags.into_iter().filter_map(tag).collect();
        let [_, title_end] = TITLE;
        page.replacen(title_end, &(title_end.to_owned() + &tags), 1)
    }
}

/// Returns the relative path from `folder` to the start page.
fn way_up(folder: &str) -> String {
    match folder.matches('/').count() {
        0 => "./".to_owned(),
        depth => "../".repeat(depth),
    }
}

/// Makes the links of the page in `folder` work without the app, by prefixing each fragment with the folder of its
/// article.
fn linked(html: &str, folder: &str) -> String {
    replaced(html, [" href=\"", "\""], |target| {
        // A fragment without an article belongs to the start page, whose folder is empty.
        let target_folder = folder_of(target).unwrap_or_default();
        if target_folder == folder || !target.starts_with('#') {
            return target.to_owned();
        }
        let path = way_up(folder) + &target_folder;
        // A lesson's folder is `lessons/ID/`.
        match target_folder.split('/').nth(1) {
            // The folder alone opens the first step.
            Some(id) if target == lesson_address(id, None) => path,
            _ => path + target,
        }
    })
}

/// Replaces each part of `text` between `open` and `close` with the result of `new`.
fn replaced(text: &str, [open, close]: [&str; 2], new: impl Fn(&str) -> String) -> String {
    let parts = text
        .split(open)
        .enumerate()
        .map(|(index, part)| match part.split_once(close) {
            Some((old, rest)) if index > 0 => format!("{}{close}{rest}", new(old)),
            _ => part.to_owned(),
        });
    parts.collect::<Vec<_>>().join(open)
}
