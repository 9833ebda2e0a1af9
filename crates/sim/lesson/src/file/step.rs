//! Reads the steps of a scenario's file.

use super::error::FieldResult;
use super::error_collector::{ErrorCollector, ErrorReported};
use super::parse::Context;
use super::reader::{Table, Value};
use crate::ask::Ask;
use crate::checkpoint::Checkpoint;
use crate::metric::StepMetric;
use crate::shown_event::ShownEvent;
use crate::target::{ReferenceScope, Target};
use crate::{Control, Details, IntendedSymptoms, ListedLesson, Pointer, Situation, Step, Tap, clip, name, view};
use partitura_engine::base::Micros;
use partitura_engine::setup::decimal::format_seconds;
use std::ops::Range;

const FIELDS: [&str; 25] = [
    "id",
    "at",
    "topic",
    "group",
    "ask",
    "title",
    "button",
    "tap",
    "situation",
    "text",
    "why",
    "say",
    "see_also",
    "view",
    "draw",
    "intended",
    "speed",
    "run",
    "skip",
    "fast",
    "shows",
    "figure",
    "control",
    "highlight",
    "expect",
];

/// Reads all `[[step]]` tables. A step must not start before the previous one, whose details it inherits.
pub(crate) fn read(
    root: &Table,
    max_steps: usize,
    context: &Context,
    errors: &mut ErrorCollector,
) -> Result<Vec<Step>, ErrorReported> {
    let Some(value) = root.get("step") else {
        return Ok(Vec::new());
    };
    let tables = errors.take(value.tables("a step"))?;
    if tables.len() > max_steps {
        let message = format!("there are {} steps, and at most {max_steps} are allowed", tables.len());
        return Err(errors.add(value.error(message)));
    }
    let mut earliest = 0;
    let mut details = Details::USUAL;
    let mut steps = errors.each(tables.into_iter().zip(1..), |(mut table, number), errors| {
        let at_us = table.read("at", errors, |at| read_moment(at, number, earliest..=context.until_us));
        earliest = at_us.unwrap_or(earliest);
        // `draw` lists the details that the picture shows.
        let drawn = table.read_if_there("draw", errors, Details::read);
        details = drawn.ok().flatten().unwrap_or(details);
        let step = read_step(&mut table, number, (at_us, details), context, errors);
        // A mistake in `draw` fails the step, but only after its other mistakes are reported.
        drawn.and(step)
    })?;
    name::number_repeats(&mut steps);
    Ok(steps)
}

fn read_moment(at: &Value, number: usize, allowed: std::ops::RangeInclusive<Micros>) -> FieldResult<Micros> {
    let at_us = at.seconds()?;
    let now = format_seconds(at_us);
    let [earliest, end] = [allowed.start(), allowed.end()].map(|us| format_seconds(*us));
    if at_us < *allowed.start() {
        let message = format!("step {number} is at {now}, before the step in front of it, at {earliest}");
        return Err(at.error(message));
    }
    if at_us > *allowed.end() {
        let message = format!("step {number} is at {now}, after the end of the run, at {end}");
        return Err(at.error(message));
    }
    Ok(at_us)
}

fn read_clip_moment(moment: &Value, name: &str, clip: &Range<Micros>) -> FieldResult<Micros> {
    match moment.seconds()? {
        at if clip.contains(&at) => Ok(at),
        _ => Err(moment.error(format!("{name} must be a moment of the step's clip"))),
    }
}

fn read_button(button: &Value) -> FieldResult<String> {
    let label = button.line()?;
    if label.chars().count() > Step::LONGEST_BUTTON {
        return Err(button.error(format!("a button has at most {} characters", Step::LONGEST_BUTTON)));
    }
    Ok(label.to_owned())
}

fn read_situation(value: &Value, context: &Context, errors: &mut ErrorCollector) -> Result<Situation, ErrorReported> {
    let mut table = errors.take(value.table("a situation"))?;
    table.only(&["title", "text"], errors);
    let title = table.read("title", errors, |title| title.line().map(str::to_owned));
    let text = table.need("text", errors);
    let text = text.and_then(|text| context.glossary.paragraph(&text, errors));
    Ok(Situation {
        title: title?,
        text: text?,
    })
}

/// Reads the step with that `number`, from 1. Its start and its details depend on earlier steps, so the caller reads
/// them.
fn read_step(
    table: &mut Table,
    number: usize,
    (at_us, details): (Result<Micros, ErrorReported>, Details),
    context: &Context,
    errors: &mut ErrorCollector,
) -> Result<Step, ErrorReported> {
    table.only(&FIELDS, errors);
    // What the step may refer to: the things in its topic and group that exist at its start. If that time is unknown,
    // everything that ever exists is allowed.
    let known = context.known.within(table, errors).at(at_us.unwrap_or(Micros::MAX));
    let title = table.read("title", errors, |title| title.line().map(str::to_owned));
    let name = name::read(table, title.clone(), errors);
    let button = table.read_if_there("button", errors, read_button);
    let text = table.need("text", errors);
    let paragraphs = text.and_then(|text| context.glossary.paragraphs(&text, errors));
    let why = table.get("why").map(|why| context.glossary.paragraphs(&why, errors));
    let say = table.get("say").map(|say| context.glossary.paragraph(&say, errors));
    let see_also = table.read_if_there("see_also", errors, |id| {
        ListedLesson::find(id.line()?).ok_or_else(|| id.error("no built-in lesson has this id".to_owned()))
    });
    let speed = table.read_if_there("speed", errors, |speed| {
        speed.scalar()?.parse().map_err(|message: String| speed.error(message))
    });

    let run_us = table.read_if_there("run", errors, Value::seconds);
    // A time that cannot be read is reported already. It counts as 0, so that the other fields can still be read.
    let start_us = at_us.unwrap_or(0);
    // The clip is the part of the run that this step plays.
    let clip = start_us..start_us + run_us.ok().flatten().unwrap_or(0);
    let skips = table.read_if_there("skip", errors, |skip| clip::read_parts(skip, &clip, &[]));
    let skipped = skips.as_ref().ok().and_then(Option::as_deref).unwrap_or_default();
    let fast = table.read_if_there("fast", errors, |fast| clip::read_parts(fast, &clip, skipped));

    // Events in the clip may refer to partitions that are only created during the clip.
    let during = known.at(clip.end.max(at_us.unwrap_or(Micros::MAX)));
    let shows = table
        .get("shows")
        .map(|value| ShownEvent::read_all(&value, &during, errors));
    let metric = table.get("figure").map(|value| {
        let mut metric = errors.take(value.table("a figure"))?;
        StepMetric::read(&mut metric, number, &during, errors)
    });
    let highlight = read_highlight(table, &during, &clip, errors);
    let ask = table.get("ask").map(|value| {
        let mut ask = errors.take(value.table("a question"))?;
        let ask = Ask::read(&mut ask, (number, &clip), &during, context.glossary, errors)?;
        if ask.has_actions() && (metric.is_none() || clip.is_empty()) {
            let message = "answers that are actions need a step with a run to play them, and a figure to compare them";
            return Err(errors.add(value.error(message.to_owned())));
        }
        Ok(ask)
    });

    // A step has a button that plays its clip if it has a `run`, even an invalid one, and no question.
    let has_button = ask.is_none() && !matches!(run_us, Ok(None));
    let tap = table.read_if_there("tap", errors, |tap| {
        if !has_button {
            return Err(tap.error("this step has no button: give the tap to one of its choices".to_owned()));
        }
        Tap::read(tap, &known)
    });
    let situation = table.get("situation").map(|value| {
        if !has_button {
            let message = "a situation needs a step with a run, and without a question";
            return Err(errors.add(value.error(message.to_owned())));
        }
        read_situation(&value, context, errors)
    });
    let control = table.get("control").map(|value| {
        let mut control = errors.take(value.table("a control"))?;
        Control::read(&mut control, (number, &clip), &during, context.glossary, errors)
    });
    let checkpoints = read_checkpoints(table, number, &known, errors);
    let own_view = table.read_if_there("view", errors, view::read);
    let intended = table.read_if_there("intended", errors, IntendedSymptoms::read);

    Ok(Step {
        name: name?,
        at_us: at_us?,
        selection: known.selection,
        view: own_view?.or(context.view),
        details,
        intended: intended?.unwrap_or_default().union(context.intended),
        ask: ask.transpose()?,
        title: title?,
        button: button?,
        tap: tap?,
        situation: situation.transpose()?,
        paragraphs: paragraphs?,
        why: why.transpose()?.unwrap_or_default(),
        say: say.transpose()?,
        see_also: see_also?,
        speed: speed?,
        run_us: run_us?,
        skips: skips?.unwrap_or_default(),
        fast: fast?.unwrap_or_default(),
        shows: shows.transpose()?.unwrap_or_default(),
        metric: metric.transpose()?,
        control: control.transpose()?,
        highlight: highlight?,
        checkpoints: checkpoints?,
    })
}

fn read_highlight(
    table: &Table,
    known: &ReferenceScope,
    clip: &Range<Micros>,
    errors: &mut ErrorCollector,
) -> Result<Vec<Pointer>, ErrorReported> {
    let Some(value) = table.get("highlight") else {
        return Ok(Vec::new());
    };
    let items = errors.take(value.list())?;
    errors.each(&items, |item, errors| read_pointer(item, known, clip, errors))
}

/// Reads `"broker 3"`, or `{ target = "record match-7:1", label = "the goal", from = 8.5, until = 9 }`.
fn read_pointer(
    item: &Value,
    known: &ReferenceScope,
    clip: &Range<Micros>,
    errors: &mut ErrorCollector,
) -> Result<Pointer, ErrorReported> {
    /// The time range of a highlight without `from` and `until`.
    const ALWAYS: Range<Micros> = 0..Micros::MAX;
    let read = |item: &Value| -> FieldResult<Target> {
        Target::read(item.line()?, known).map_err(|message| item.error(message))
    };
    if !item.is_table() {
        let target = errors.take(read(item))?;
        return Ok(Pointer {
            target,
            label: None,
            during: ALWAYS,
        });
    }
    let mut table = errors.take(item.table("something to point at"))?;
    table.only(&["target", "label", "from", "until"], errors);
    let target = table.read("target", errors, read);
    let label = table.read_if_there("label", errors, |label| match label.line()? {
        text if text.chars().count() <= Pointer::LONGEST_LABEL => Ok(text.to_owned()),
        _ => Err(label.error(format!("a label has at most {} characters", Pointer::LONGEST_LABEL))),
    });
    let mut moment = |name, otherwise| {
        let moment = table.read_if_there(name, errors, |moment| read_clip_moment(moment, name, clip));
        moment.map(|moment| moment.unwrap_or(otherwise))
    };
    let from = moment("from", ALWAYS.start)?;
    let until = moment("until", ALWAYS.end)?;
    if from >= until {
        return Err(errors.add(table.position().error("until must be later than from".to_owned())));
    }
    Ok(Pointer {
        target: target?,
        label: label?,
        during: from..until,
    })
}

pub(crate) fn read_checkpoints(
    table: &Table,
    step: usize,
    known: &ReferenceScope,
    errors: &mut ErrorCollector,
) -> Result<Vec<Checkpoint>, ErrorReported> {
    let Some(value) = table.get("expect") else {
        return Ok(Vec::new());
    };
    let tables = errors.take(value.tables("a checkpoint"))?;
    errors.each(tables, |mut table, errors| {
        Checkpoint::read(&mut table, step, known, errors)
    })
}
