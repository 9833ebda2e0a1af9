//! `partitura picture`: the picture of a lesson's step, as SVG.

use crate::end::Failure;
use crate::input::read_scenario;
use partitura_draw::{Theme, svg_file};
use partitura_scene::lesson::still::{StepPictures, USUAL_SIZE};
use std::io::{self, Write};
use std::ops::RangeInclusive;
use std::path::PathBuf;

/// The widths and the heights that a picture can be laid out for, in pixels.
const SIDES: RangeInclusive<u32> = 200..=10_000;

/// Render the final frame of a lesson step as SVG
#[derive(Debug, clap::Args)]
#[command(after_help = "Example: partitura picture broker-dies --step 3 > failover.svg

Exit status: 0 on success, 2 if the input is invalid.")]
pub(crate) struct Args {
    /// Built-in lesson name or lesson file
    #[arg(value_name = "LESSON")]
    lesson: PathBuf,
    /// Step number, starting at 1
    #[arg(long, value_name = "N", default_value_t = 1)]
    step: usize,
    /// Colour theme
    #[arg(long, value_enum, default_value_t = ThemeName::Light)]
    theme: ThemeName,
    /// Size in pixels, enlarged if the diagram does not fit [default: 1050x640]
    #[arg(long, value_name = "WIDTHxHEIGHT", value_parser = size)]
    size: Option<(f64, f64)>,
}

#[derive(Debug, Clone, Copy, clap::ValueEnum)]
enum ThemeName {
    Light,
    Dark,
}

/// Runs `partitura picture`: prints the picture of a lesson's step as SVG. Steps are numbered from 1.
pub(crate) fn picture(args: &Args) -> Result<(), Failure> {
    let lesson = read_scenario(&args.lesson)?;
    let id = lesson.id.clone();
    let steps = lesson.steps.len();
    let step = args.step;
    if !(1..=steps).contains(&step) {
        return Err(Failure::BadInput(match steps {
            0 => format!("{id} has no steps"),
            _ => format!("{id} has no step {step}: its steps are 1 to {steps}"),
        }));
    }
    let mut pictures = StepPictures::new(lesson).map_err(Failure::BadInput)?;
    pictures.play(step - 1);
    let picture = pictures.picture(args.size.unwrap_or(USUAL_SIZE)).map_err(|view| {
        let view = view.title();
        Failure::BadInput(format!(
            "step {step} of {id} has no picture: its view, {view}, is a table"
        ))
    })?;
    let theme = match args.theme {
        ThemeName::Light => Theme::Light,
        ThemeName::Dark => Theme::Dark,
    };
    let svg = svg_file(&[picture], theme, Some(partitura_draw::font::FILE));
    io::stdout().write_all(svg.as_bytes()).map_err(Failure::stdout)
}

fn size(text: &str) -> Result<(f64, f64), String> {
    let side = |text: &str| text.parse().ok().filter(|side| SIDES.contains(side)).map(f64::from);
    let size = text
        .split_once(['x', '×'])
        .and_then(|(width, height)| side(width).zip(side(height)));
    size.ok_or_else(|| format!("expected 390x320, each side from {} to {}", SIDES.start(), SIDES.end()))
}
