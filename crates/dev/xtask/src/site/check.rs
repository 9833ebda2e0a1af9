//! Checks the production build: it must work from any folder of a static host, must never be served stale from a cache,
//! and must not allow inline scripts.

use super::folder::SiteFolder;
use super::{PAGE, SERVICE_WORKER, SINGLE_FILE, articles};
use crate::Outcome;
use crate::tally::Tally;
use miniz_oxide::deflate::compress_to_vec;

/// Checks all files in the folder `dist`. Prints the problems, and the size of the download, which has no limit.
pub(crate) fn check(dist: &str) -> Outcome<Tally> {
    let site = SiteFolder::new(dist);
    let mut names = site.names()?;
    let in_file = |name: &str, problems: Vec<String>| -> Vec<String> {
        problems.iter().map(|problem| format!("{name}: {problem}")).collect()
    };

    let mut all_problems = Vec::new();
    for page in names.iter().filter(|name| name.ends_with(PAGE)) {
        // The check refuses absolute addresses, but a chapter may link to its sources. So those links are removed
        // first.
        let text = site.text(page)?.replace("<a href=\"https://", "");
        all_problems.extend(in_file(page, page_problems(&text)));
    }
    // The files of the articles have no hashes in their names, and are not part of the download.
    names.retain(|name| !articles::has(name));
    for name in &names {
        if ![PAGE, SERVICE_WORKER, SINGLE_FILE].contains(&name.as_str()) && !has_hash(name) {
            all_problems.push(format!("{name} has no hash in its name, so it would stay in caches"));
        }
        if name.ends_with(".css") {
            all_problems.extend(in_file(name, style_problems(&site.text(name)?)));
        }
    }

    for problem in &all_problems {
        println!("  {problem}");
    }
    print_sizes(&site, &names)?;
    match all_problems.len() {
        0 => Ok(Tally::one(true)),
        n => Err(format!("{n} things are wrong in the production build.")),
    }
}

/// Prints the compressed size of the initial download, and of the files in subfolders, which are loaded on demand.
fn print_sizes(site: &SiteFolder, names: &[String]) -> Outcome {
    let mut first = 0;
    let mut on_demand = 0;
    // The single-file version only repeats the site, so it is not counted.
    for name in names.iter().filter(|name| *name != SINGLE_FILE) {
        let sum = if name.contains('/') { &mut on_demand } else { &mut first };
        // 6 is the compression level, the default of gzip.
        *sum += compress_to_vec(&site.bytes(name)?, 6).len();
    }
    let first = first / 1000;
    let on_demand = on_demand / 1000;
    println!(
        "  {} files; with gzip {first} KB at first, and {on_demand} KB on demand",
        names.len()
    );
    Ok(())
}

/// Returns whether a name contains a hash of at least eight hexadecimal digits, such as `start-3f0c5e9b2a7d4c11.js`.
fn has_hash(name: &str) -> bool {
    name.split(['/', '\\', '-', '_', '.'])
        .any(|word| word.len() >= 8 && word.bytes().all(|b| b.is_ascii_hexdigit()))
}

/// Lists the absolute addresses and inline scripts of an HTML page, and the problems of its policy.
fn page_problems(page: &str) -> Vec<String> {
    let mut problems = Vec::new();
    for attribute in ["href", "src"] {
        for address in values_of(page, attribute).filter(|address| !is_relative(address)) {
            problems.push(format!("{attribute}=\"{address}\" does not work from a subfolder"));
        }
    }
    let script_tags = page.split("<script").skip(1).filter_map(|rest| rest.split('>').next());
    for script in script_tags.filter(|script| values_of(script, "src").next().is_none()) {
        problems.push(format!("<script{script}> is inline"));
    }
    match page
        .split_once("Content-Security-Policy")
        .and_then(|(_, rest)| values_of(rest, "content").next())
    {
        None => problems.push("there is no Content-Security-Policy".into()),
        Some(policy) => problems.extend(policy_problems(policy)),
    }
    problems
}

/// Lists the directives that a Content-Security-Policy lacks, or has with other sources.
fn policy_problems(policy: &str) -> Vec<String> {
    let directive = |name: &str| {
        let mut all = policy.split(';').map(str::split_whitespace);
        let sources = all.find_map(|mut words| (words.next() == Some(name)).then_some(words))?;
        // A hash source is safe to ignore, because it allows only one inline text of this build.
        let sources: Vec<&str> = sources.filter(|source| !source.starts_with("'sha256-")).collect();
        Some(sources.join(" "))
    };
    let wanted = [
        ("default-src", "'none'"),
        ("script-src", "'self' 'wasm-unsafe-eval'"),
        ("style-src", "'self'"),
        ("connect-src", "'self'"),
        ("worker-src", "'self' blob:"),
        ("base-uri", "'none'"),
        ("form-action", "'none'"),
    ];
    let differs = |(name, want): &(&str, &str)| directive(name).as_deref() != Some(*want);
    wanted
        .into_iter()
        .filter(differs)
        .map(|(name, want)| format!("the policy must say: {name} {want}"))
        .collect()
}

fn style_problems(style: &str) -> Vec<String> {
    let addresses = style.split("url(").skip(1).filter_map(|rest| rest.split(')').next());
    let addresses = addresses.map(|address| address.trim_matches(['"', '\'', ' ']));
    let outside = addresses.filter(|address| !address.starts_with("data:") && !address.starts_with('#'));
    outside
        .map(|address| format!("url({address}) is not part of the build: write it into the style as data:"))
        .collect()
}

fn is_relative(address: &str) -> bool {
    ["./", "../", "data:", "#"]
        .iter()
        .any(|start| address.starts_with(start))
}

/// All values of an attribute in a text.
fn values_of<'t>(text: &'t str, attribute: &str) -> impl Iterator<Item = &'t str> {
    let opening = format!(" {attribute}=\"");
    let mut rest = text;
    std::iter::from_fn(move || {
        let (_, found) = rest.split_once(opening.as_str())?;
        let (value, after) = found.split_once('"')?;
        rest = after;
        Some(value)
    })
}

#[cfg(test)]
mod tests {
    use super::*;

    const POLICY: &str = r#"<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src 'self' 'wasm-unsafe-eval'; style-src 'self'; connect-src 'self'; worker-src 'self' blob:; base-uri 'none'; form-action 'none'">"#;

    #[test]
    fn a_hash_in_a_name_is_recognised() {
        assert!(has_hash("partitura-1fb2de4c9aa01377_bg.wasm"));
        assert!(has_hash("snippets/gloo-0a1b2c3d4e5f6071/inline0.js"));
        assert!(!has_hash("style.css"));
        assert!(!has_hash("partitura-app.js"));
    }

    #[test]
    fn a_strict_page_has_no_problems() {
        let page = format!(
            r#"{POLICY}<link rel="icon" href="./favicon-1fb2de4c.svg"><script src="./start-1fb2de4c.js"></script>"#
        );
        assert_eq!(page_problems(&page), Vec::<String>::new());
    }

    #[test]
    fn forbidden_parts_of_a_page_are_reported() {
        let page = format!(
            r#"{POLICY}<link href="/x.css"><script>alert(1)</script><script src="https://elsewhere/x.js"></script>"#
        );
        assert_eq!(page_problems(&page).len(), 3);
        assert_eq!(
            page_problems("<p>no policy</p>"),
            ["there is no Content-Security-Policy"]
        );
        let lax = POLICY.replace("'self' 'wasm-unsafe-eval'", "'self' 'wasm-unsafe-eval' 'unsafe-inline'");
        assert_eq!(
            page_problems(&lax),
            ["the policy must say: script-src 'self' 'wasm-unsafe-eval'"]
        );
    }

    #[test]
    fn a_style_must_not_load_other_files() {
        assert_eq!(
            style_problems("a { background: url(\"data:image/svg+xml,x\") } b { clip-path: url(#c) }"),
            Vec::<String>::new()
        );
        assert_eq!(style_problems("a { background: url('../stage.png') }").len(), 1);
    }
}
