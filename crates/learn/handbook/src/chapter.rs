//! A file of the handbook as HTML, cut at its headings.

use crate::HandbookAddress;
use crate::lesson_address;
use pulldown_cmark::{Event, Options, Parser, Tag, TagEnd, html};

/// The file with the list of chapters, without `.md`.
const CONTENTS: &str = "README";

/// A chapter of the handbook, or its table of contents.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Chapter {
    /// The chapter's file name without `.md`. Empty for the table of contents.
    pub id: String,
    /// The chapter's sections, at least one. The first has the title of the chapter.
    pub sections: Vec<Section>,
    /// The addresses within the app that the chapter links to, in order of appearance.
    pub links: Vec<String>,
}

/// A heading with the text below it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Section {
    /// The section's URL anchor, generated as GitHub does. Empty for the title of the chapter.
    pub anchor: String,
    /// The heading level. Level 1 is the title of the chapter.
    pub level: usize,
    /// The heading as plain text.
    pub title: String,
    /// The content below the heading, as HTML. Raw HTML in the Markdown is escaped, so this is safe to show.
    pub html: String,
    /// The content of the section as plain text, with a line for each paragraph, item or row.
    pub text: String,
}

impl Chapter {
    /// The path of a chapter's file on the site. `None` if no chapter can have that id.
    #[must_use]
    pub fn path(id: &str) -> Option<String> {
        let is_plain = id.bytes().all(|byte| matches!(byte, b'a'..=b'z' | b'0'..=b'9' | b'-'));
        is_plain.then(|| format!("handbook/{}.md", if id.is_empty() { CONTENTS } else { id }))
    }

    /// Parses the Markdown of the chapter `id`. Returns `None` if it does not begin with a title, because a web server
    /// may have responded with a page of its own.
    #[must_use]
    pub fn parse(id: &str, markdown: &str) -> Option<Self> {
        let mut links = Vec::new();
        let events: Vec<Event> = Parser::new_ext(markdown, Options::ENABLE_TABLES).collect();
        let parts = events.chunk_by(|_, next| !matches!(next, Event::Start(Tag::Heading { .. })));
        let sections = parts
            .map(|part| section(id, part, &mut links))
            .collect::<Option<Vec<_>>>()?;
        let id = id.to_owned();
        (sections.first()?.level == 1).then_some(Self { id, sections, links })
    }

    /// The chapter's first heading.
    #[must_use]
    pub fn title(&self) -> &str {
        &self.sections[0].title
    }

    /// Returns the ids of the chapters that this one links to. For the table of contents, these are all chapters in
    /// reading order.
    #[must_use]
    pub fn linked_chapters(&self) -> Vec<String> {
        let addresses = self.links.iter().filter_map(|link| HandbookAddress::parse(link));
        addresses.map(|address| address.chapter).collect()
    }
}

/// Renders one section, and appends its links to `links`. Returns `None` unless `events` begin with a heading.
fn section(chapter: &str, events: &[Event], links: &mut Vec<String>) -> Option<Section> {
    let Event::Start(Tag::Heading { level, .. }) = events.first()? else {
        return None;
    };
    let end = events
        .iter()
        .position(|event| matches!(event, Event::End(TagEnd::Heading(_))))?;
    let level = *level as usize;
    let title = plain_text(&events[..end]);
    let body = &events[end + 1..];
    let mut html = String::new();
    html::push_html(&mut html, for_the_page(chapter, body, links).into_iter());
    // Let a wide table scroll, also by keyboard. Replace empty header cells, which a screen reader would announce.
    let html = html.replace("<table>", r#"<div class="wide" tabindex="0"><table>"#);
    let html = html
        .replace("</table>", "</table></div>")
        .replace("<th></th>", "<td></td>");
    Some(Section {
        // Level 1 is the chapter's title, which needs no anchor.
        anchor: if level == 1 { String::new() } else { anchor(&title) },
        level,
        title,
        html: html.replace("<pre>", r#"<pre class="wide" tabindex="0">"#),
        text: plain_text(body),
    })
}

fn anchor(title: &str) -> String {
    let kept = title
        .chars()
        .filter(|letter| letter.is_alphanumeric() || " -_".contains(*letter));
    kept.collect::<String>().to_lowercase().replace(' ', "-")
}

fn plain_text(events: &[Event]) -> String {
    let mut text = String::new();
    for event in events {
        text += match event {
            Event::Text(content) | Event::Code(content) => content,
            Event::SoftBreak | Event::HardBreak | Event::End(TagEnd::TableCell) => " ",
            Event::End(TagEnd::Paragraph | TagEnd::Item | TagEnd::TableHead | TagEnd::TableRow) => "\n",
            _ => "",
        };
    }
    text
}

/// Turns links to files into addresses of the page, and HTML into text. A link to a file that the site lacks becomes
/// its text, followed by the file's path in the project. Appends the addresses to `links`.
fn for_the_page<'e>(chapter: &str, events: &[Event<'e>], links: &mut Vec<String>) -> Vec<Event<'e>> {
    let mut shown = Vec::new();
    let mut missing_file = None;
    for mut event in events.iter().cloned() {
        match &mut event {
            Event::Html(text) | Event::InlineHtml(text) => event = Event::Text(text.clone()),
            Event::Start(Tag::Link { dest_url, .. }) if !dest_url.starts_with("https://") => {
                let Some(address) = page_address(chapter, dest_url) else {
                    missing_file = Some(project_path(dest_url));
                    continue;
                };
                links.push(address.clone());
                *dest_url = address.into();
            }
            Event::End(TagEnd::Link) => {
                if let Some(path) = missing_file.take() {
                    // The text of such a link is often the path itself.
                    if !matches!(shown.last(), Some(Event::Code(code)) if path.ends_with(&**code)) {
                        shown.extend([
                            Event::Text(" (".into()),
                            Event::Code(path.into()),
                            Event::Text(")".into()),
                        ]);
                    }
                    continue;
                }
            }
            _ => {}
        }
        shown.push(event);
    }
    shown
}

/// Returns the page's address for a link from `chapter` to `target`, or `None` if the site lacks that file.
fn page_address(chapter: &str, target: &str) -> Option<String> {
    let (file, heading) = target.split_once('#').unwrap_or((target, ""));
    if let Some(lesson) = file.strip_prefix("../../scenarios/") {
        return Some(lesson_address(lesson.strip_suffix(".toml")?, None));
    }
    let chapter = match file.strip_suffix(".md") {
        None if file.is_empty() => chapter,
        Some(CONTENTS) => "",
        Some(other) if !other.contains('/') => other,
        _ => return None,
    };
    Some(HandbookAddress::new(chapter, heading).to_string())
}

/// Converts a link's target, which is relative to `docs/handbook`, to a path from the root of the project.
fn project_path(target: &str) -> String {
    match (target.strip_prefix("../../"), target.strip_prefix("../")) {
        (Some(path), _) => path.to_owned(),
        (None, Some(path)) => format!("docs/{path}"),
        (None, None) => format!("docs/handbook/{target}"),
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn html(body: &str) -> String {
        Chapter::parse("log", &format!("# Log\n{body}"))
            .unwrap()
            .sections
            .remove(0)
            .html
    }

    #[test]
    fn a_chapter_is_cut_at_its_headings() {
        let chapter = Chapter::parse("log", "# Log\nA\nlist.\n## The `acks` rule (KIP-1)\nTwo.").unwrap();
        let [first, second] = &chapter.sections[..] else {
            panic!("{chapter:?}")
        };
        assert_eq!(
            (chapter.title(), &*first.anchor, &*first.text),
            ("Log", "", "A list.\n")
        );
        assert_eq!(
            (&*second.anchor, &*second.html),
            ("the-acks-rule-kip-1", "<p>Two.</p>\n")
        );
    }

    #[test]
    fn links_lead_to_places_in_the_page_or_name_their_file() {
        for (target, shown) in [
            (
                "keys.md#hash",
                r##"<a href="#handbook;chapter=keys;heading=hash">a</a>"##,
            ),
            ("#end", r##"<a href="#handbook;chapter=log;heading=end">a</a>"##),
            (
                "../../scenarios/world-cup.toml",
                r##"<a href="#v1;scenario=world-cup">a</a>"##,
            ),
            ("https://example.org", r#"<a href="https://example.org">a</a>"#),
            ("../guide/page.md", "a (<code>docs/guide/page.md</code>)"),
        ] {
            assert_eq!(html(&format!("[a]({target})")), format!("<p>{shown}</p>\n"));
        }
    }

    #[test]
    fn a_file_cannot_bring_html_and_a_page_of_the_host_is_no_chapter() {
        assert!(!html("<script>x</script>\n\nA <b>b</b> [c](javascript:x)").contains(['"', '\'']));
        assert_eq!(html("A <b>"), "<p>A &lt;b&gt;</p>\n");
        assert_eq!(Chapter::parse("log", "<!doctype html>\n\n# Log"), None);
        assert_eq!(Chapter::parse("log", ""), None);
        assert_eq!(Chapter::path("../index"), None);
    }
}
