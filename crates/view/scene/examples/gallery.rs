//! Writes the pictures of all steps into a folder, with a page that shows them. `cargo xtask gallery` runs it.
//!
//! Arguments: the folder, and then the lessons. Without any, it takes all that are built in.

use partitura_draw::{Theme, escaped, font, svg_file};
use partitura_lesson::{BUILT_IN, Scenario};
use partitura_scene::lesson::still::{PHONE_SIZE, PROJECTOR_SIZE, StepPictures};
use std::error::Error;
use std::fmt::Write;
use std::path::{Path, PathBuf};
use std::{env, fs, thread};

type Outcome<T> = Result<T, Box<dyn Error + Send + Sync>>;

/// The size of the picture on a phone and on a desktop, in pixels.
const SIZES: [(&str, (f64, f64)); 2] = [("phone", PHONE_SIZE), ("desk", PROJECTOR_SIZE)];

const HEAD: &str = "<!doctype html><meta charset=utf-8><meta name=color-scheme content='light dark'>\
    <title>The pictures of all steps</title>\
    <style>body{font-family:sans-serif}img{max-width:100%;margin:4px;border:1px solid gray;vertical-align:top}</style>\n";

fn main() -> Outcome<()> {
    let mut arguments = env::args().skip(1);
    let folder = PathBuf::from(arguments.next().ok_or("name the folder")?);
    let mut names: Vec<String> = arguments.collect();
    if names.is_empty() {
        names.extend(BUILT_IN.iter().map(|(id, _)| (*id).to_owned()));
    }
    fs::create_dir_all(&folder)?;

    let folder = &folder;
    let lessons_per_thread = names.len().div_ceil(thread::available_parallelism()?.get());
    let sections = thread::scope(|scope| {
        let draw = |names: &[String]| {
            names
                .iter()
                .map(|name| section(folder, name))
                .collect::<Outcome<String>>()
        };
        let threads: Vec<_> = names
            .chunks(lessons_per_thread)
            .map(|names| scope.spawn(move || draw(names)))
            .collect();
        let sections = threads
            .into_iter()
            .map(|thread| thread.join().unwrap_or(Err("a picture failed".into())));
        sections.collect::<Outcome<String>>()
    })?;
    Ok(fs::write(folder.join("index.html"), format!("{HEAD}{sections}"))?)
}

/// Writes the pictures of a lesson, and returns its part of the page.
fn section(folder: &Path, name: &str) -> Outcome<String> {
    let lesson = Scenario::built_in(name).ok_or(format!("there is no lesson {name}"))?;
    let mut html = format!("<h1 id={name}>{}</h1>\n", escaped(&lesson.title));
    let mut pictures = StepPictures::new(lesson.clone())?;
    for (number, step) in (1..).zip(&lesson.steps) {
        pictures.play(number - 1);
        writeln!(html, "<h2>{name} {number}: {}</h2>", escaped(&step.title))?;
        for (device, size) in SIZES {
            let picture = match pictures.picture(size) {
                Ok(picture) => [picture],
                Err(view) => {
                    writeln!(html, "<p>Its view, {}, is a table.</p>", view.title())?;
                    break;
                }
            };
            let file = |theme: &str| format!("{name}-{number}-{device}-{theme}.svg");
            let light = file("light");
            let dark = file("dark");
            fs::write(folder.join(&light), svg_file(&picture, Theme::Light, Some(font::FILE)))?;
            fs::write(folder.join(&dark), svg_file(&picture, Theme::Dark, Some(font::FILE)))?;
            writeln!(
                html,
                "<picture><source media='(prefers-color-scheme: dark)' srcset={dark}><img loading=lazy src={light} \
                 width={} alt=\"{}\"></picture>",
                picture[0].size.0,
                escaped(&picture[0].description)
            )?;
        }
    }
    Ok(html)
}
