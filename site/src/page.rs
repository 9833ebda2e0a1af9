//! Fills in `index.html`: elements with `data-trunk` name the files of the site. Trunk reads the same attributes.

use crate::Outcome;

/// The names of the app's two files in the site.
pub(crate) struct App {
    pub(crate) glue: String,
    pub(crate) wasm: String,
}

const MARK: &str = " data-trunk";

/// Returns the page with the final file names. `add` adds a file or a folder to the site and returns its name there; it
/// combines several files into one. Adjacent styles are combined, which makes their compressed size a quarter smaller.
pub(crate) fn assemble(source: &str, app: &App, mut add: impl FnMut(&[&str]) -> Outcome<String>) -> Outcome<String> {
    let mut page = String::with_capacity(source.len() + 1024);
    let mut lines = source.lines().peekable();
    while let Some(line) = lines.next() {
        let element = line.trim_start();
        page.push_str(&line[..line.len() - element.len()]);
        if let Some(first) = style_of(element) {
            let mut styles = vec![first];
            while let Some(next) = lines.next_if_map(|line| style_of(line.trim_start()).ok_or(line)) {
                styles.push(next);
            }
            page.push_str(&format!("<link rel=\"stylesheet\" href=\"./{}\">", add(&styles)?));
        } else if element.contains(MARK) {
            page.push_str(&replaced(element, app, &mut add)?);
        } else {
            page.push_str(element);
        }
        page.push('\n');
    }
    Ok(page)
}

/// Returns the file of a style that belongs to the site.
fn style_of(element: &str) -> Option<&str> {
    let is_style = element.contains(MARK) && attribute(element, "rel") == Some("css") && is_whole(element);
    attribute(element, "href").filter(|_| is_style)
}

fn is_whole(element: &str) -> bool {
    element.starts_with('<') && element.matches('<').count() <= 2 && element.ends_with('>')
}

fn replaced(element: &str, app: &App, add: &mut impl FnMut(&[&str]) -> Outcome<String>) -> Outcome<String> {
    if !is_whole(element) {
        return Err(format!(
            "index.html: an element with data-trunk needs a line of its own, unlike {element}"
        ));
    }
    let file = attribute(element, "href").or(attribute(element, "src"));
    match (attribute(element, "rel"), file) {
        (Some("rust"), _) => Ok(app_links(app)),
        (Some("copy-dir"), Some(folder)) => {
            let name = last_part(folder);
            Ok(format!("<meta name=\"{name}\" content=\"./{}/\">", add(&[folder])?))
        }
        (_, Some(path)) => {
            let element = element.replacen(MARK, "", 1);
            Ok(element.replacen(path, &format!("./{}", add(&[path])?), 1))
        }
        (_, None) => Err(format!("index.html: {element} names no file in href or src")),
    }
}

/// The name of a folder in the site: `static/tools` becomes `tools`, as with trunk.
pub(crate) fn last_part(path: &str) -> &str {
    path.rsplit_once('/').map_or(path, |(_, name)| name)
}

/// Writes the links by which `static/start.js` finds the app. Trunk writes the same links (`pattern_script` in
/// Trunk.toml).
fn app_links(App { glue, wasm }: &App) -> String {
    format!(
        "<link id=\"app-glue\" rel=\"modulepreload\" href=\"./{glue}\"><link id=\"app-wasm\" rel=\"preload\" as=\"fetch\" \
         type=\"application/wasm\" crossorigin=\"anonymous\" href=\"./{wasm}\">"
    )
}

fn attribute<'e>(element: &'e str, name: &str) -> Option<&'e str> {
    let (_, rest) = element.split_once(&format!(" {name}=\""))?;
    rest.split_once('"').map(|(value, _)| value)
}

#[cfg(test)]
mod tests {
    use super::*;

    fn app() -> App {
        App {
            glue: "app-1.js".into(),
            wasm: "app-2.wasm".into(),
        }
    }

    fn page(source: &str) -> Outcome<String> {
        assemble(source, &app(), |paths| {
            Ok(paths.join("+").replace("static/", "").replace('.', "-0."))
        })
    }

    #[test]
    fn marked_elements_get_the_names_of_the_sites_files() {
        let source = r#"<head>
  <link data-trunk rel="icon" href="static/favicon.svg">
  <link data-trunk rel="css" href="static/theme.css">
  <link data-trunk rel="css" href="static/start.css">
  <link data-trunk rel="copy-dir" href="scenarios">
  <link data-trunk rel="copy-dir" href="static/tools">
  <script data-trunk type="module" src="static/start.js"></script>
</head>
"#;
        let wanted = r#"<head>
  <link rel="icon" href="./favicon-0.svg">
  <link rel="stylesheet" href="./theme-0.css+start-0.css">
  <meta name="scenarios" content="./scenarios/">
  <meta name="tools" content="./tools/">
  <script type="module" src="./start-0.js"></script>
</head>
"#;
        assert_eq!(page(source).as_deref(), Ok(wanted));
    }

    #[test]
    fn the_links_to_the_app_match_trunks() {
        let manifest = std::fs::read_to_string(concat!(env!("CARGO_MANIFEST_DIR"), "/../Trunk.toml")).unwrap();
        let line = manifest
            .lines()
            .find(|line| line.starts_with("pattern_script = "))
            .unwrap();
        let pattern = line.trim_start_matches("pattern_script = ").trim_matches('\'');
        let by_trunk = pattern
            .replace("{base}", "./")
            .replace("{js}", "app-1.js")
            .replace("{wasm}", "app-2.wasm");
        assert_eq!(app_links(&app()), by_trunk);
    }

    #[test]
    fn an_invalid_element_is_an_error() {
        for source in [
            "text <link data-trunk rel=\"css\" href=\"a.css\">",
            "<link data-trunk rel=\"css\"",
            "<link data-trunk rel=\"css\">",
        ] {
            assert!(
                page(source).is_err_and(|sentence| sentence.contains("index.html")),
                "{source}"
            );
        }
    }
}
