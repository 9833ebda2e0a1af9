//! Renders one replica's log. All parts lie in one grid, with a column for each column of the strip.

use crate::components::button::button;
use crate::components::data_table::{DataTable, TableCell, TableRow, headings};
use crate::components::record_chip::RecordChip;
use crate::components::step_label::step_label;
use crate::components::trouble_badge::trouble_badge;
use crate::views::mark_area::mark_area;
use partitura_engine::base::Offset;
use partitura_run::format::grouped;
use partitura_scene::views::log::files::HEADS;
use partitura_scene::views::log::lifetimes::{Beyond, Lifetime};
use partitura_scene::views::log::readers::{Reader, ReaderCount};
use partitura_scene::views::log::scene::{CopyPlace, LogCopy, OpenedCopy, Topic};
use partitura_scene::views::log::strip::{COLUMNS, ColumnContent, StripColumn};
use std::ops::Range;
use yew::{Callback, Html, classes, html};

/// The grid's rows: labels, three levels of brackets, the segments, and then the readers.
const SEGMENTS_ROW: usize = 5;
/// With more columns, a phone has no space for a number below each.
const LONG: usize = 16;
/// A column of less than this part of the full width has no space for a letter or a number.
const THIN: f64 = 0.6;

fn at(row: usize, columns: &Range<usize>) -> String {
    format!("grid-area:{row}/{}/{}/{}", columns.start + 1, row + 1, columns.end + 1)
}

fn tags(copy: &LogCopy, wanted: CopyPlace) -> Html {
    let here = |all: &[(CopyPlace, String)], draw: fn(&str) -> Html| -> Html {
        let own = all.iter().filter(|(place, _)| *place == wanted);
        own.map(|(_, text)| draw(text)).collect()
    };
    html! { <>{ here(&copy.tags, step_label) }{ here(&copy.marks, mark_area) }</> }
}

/// What a click in a log opens.
pub(super) struct OnOpen {
    pub(super) files: Callback<Option<OpenedCopy>>,
    /// The content of the record at an offset. Only the records of real clients have any.
    pub(super) record: Option<Callback<(OpenedCopy, Offset)>>,
}

pub(super) fn copy(copy: &LogCopy, topic: &Topic, on_open: &OnOpen) -> Html {
    let (id, is_open) = (copy.id, !copy.files.is_empty());
    let name = format!("{}-{}-B{}", topic.name, id.0.index, id.1.0);
    let files = button("ghost", format!("files-{name}")).pressed(is_open);
    let files = files.on(on_open.files.reform(move |_| Some(id).filter(|_| !is_open)));
    let class = match (copy.is_down, copy.is_in_transaction) {
        (true, _) => "l-copy down",
        (_, true) => "l-copy in-transaction",
        _ => "l-copy",
    };
    let figures: Vec<&str> = [&*copy.figures, &copy.size]
        .into_iter()
        .filter(|words| !words.is_empty())
        .collect();
    html! {
        <div {class} data-testid={format!("log-{name}")}>
            <p class="l-head">
                <b>{ "P" }{ id.0.index }</b>
                <span>{ &copy.place }</span>
                { trouble_badge(topic.marks.partitions.get(&id.0.index)) }
                <span class="l-figures tabular">{ figures.join(" · ") }</span>
                <span class="l-batch tabular">{ &copy.last_batch }</span>
                { tags(copy, CopyPlace::Copy) }
                <span class="l-next tabular">{ &copy.next }</span>
                { files.text("Files") }
            </p>
            { strip(copy, on_open) }
            if is_open { { files_table(copy) } }
        </div>
    }
}

fn files_table(copy: &LogCopy) -> Html {
    let row = |line: &[String; 4]| TableRow::new(line.iter().map(TableCell::new));
    let rows: Vec<_> = copy.files.iter().map(row).collect();
    html! { <DataTable class="l-files" test_id="files" head={headings(HEADS)} {rows} /> }
}

fn strip(copy: &LogCopy, on_open: &OnOpen) -> Html {
    let strip = &copy.strip;
    // A label in the right half is on the left of its line.
    let is_right = |place: usize| place * 2 > strip.columns.len().max(5);
    let frames = strip.frames.iter().zip(&copy.states).map(|(frame, (class, state))| {
        let style = at(SEGMENTS_ROW, &frame.columns);
        html! { <span class={format!("l-frame {class}")} {style}><span>{ state }</span></span> }
    });
    let brackets = copy.brackets.iter().map(|bracket| {
        let (outcome, style) = (bracket.outcome, at(SEGMENTS_ROW - 1 - bracket.level, &bracket.columns));
        let has_space = bracket.columns.len() > 1 || outcome.class() == "open";
        let words = if has_space { outcome.words() } else { "" };
        let title = format!("A transaction of producer id {}: {}", bracket.producer, outcome.words());
        html! { <span class={format!("l-bracket {}", outcome.class())} {style} {title}>{ words }</span> }
    });
    // The batches of a busy log take the place of the brackets.
    let batches = strip
        .batches()
        .into_iter()
        .filter(|_| !copy.last_batch.is_empty() && !copy.reserves[1]);
    let batches = batches.map(|columns| {
        let words = if columns.len() > 4 { "one batch" } else { "" };
        let style = at(SEGMENTS_ROW - 1, &columns);
        html! { <span class="l-bracket batch" {style} title="One batch">{ words }</span> }
    });
    let lines = copy.lines.iter().enumerate().map(|(place, (border, name))| {
        let style = at(SEGMENTS_ROW, &(*border..border + 1));
        let class = classes!(
            "l-line",
            (place > 0).then_some("second"),
            is_right(*border).then_some("right")
        );
        html! { <span {class} {style}><small>{ *name }</small></span> }
    });
    let pointers = copy.tags.iter().filter_map(|(place, label)| {
        let CopyPlace::Column(place) = *place else { return None };
        let class = if is_right(place) {
            "l-pointer right"
        } else {
            "l-pointer"
        };
        let style = format!("grid-area:1/{}/{SEGMENTS_ROW}", place + 1);
        Some(html! { <span {class} {style}>{ step_label(label) }</span> })
    });
    let marks = copy.marks.iter().filter_map(|(place, name)| {
        let CopyPlace::Column(place) = *place else { return None };
        // Its label is in the first row.
        let style = format!("grid-area:1/{}/{}", place + 1, SEGMENTS_ROW + 1);
        Some(html! { <span class="l-marked" {style}>{ mark_area(name) }</span> })
    });
    let readers = copy
        .readers
        .iter()
        .enumerate()
        .map(|(place, one)| reader(one, place, copy));
    let has_value = |column: &StripColumn| matches!(column.content, ColumnContent::Record { value: Some(_), .. });
    let has_values = strip.columns.len() <= LONG && strip.columns.iter().any(has_value);
    let class = classes!(
        "l-strip",
        (strip.columns.len() > LONG).then_some("long"),
        has_values.then_some("valued"),
        copy.reserves[0].then_some("labelled"),
        copy.reserves[1].then_some("bracketed"),
    );
    let mut style = format!("--columns:{}", strip.columns.len());
    if !copy.widths.is_empty() {
        // The unit is the same in all strips, however many columns they have.
        let tracks = copy
            .widths
            .iter()
            .map(|width| format!("{:.2}% ", width * 100.0 / COLUMNS as f64));
        style += &format!(";grid-template-columns:{}minmax(0,1fr)", tracks.collect::<String>());
    }
    html! {
        <div {class} {style}>
            { lifetimes(copy) }
            { for frames }{ for brackets }{ for batches }
            { for strip.columns.iter().enumerate().map(|(place, one)| column(one, place, copy, on_open)) }
            { for lines }{ for pointers }{ for readers }{ for marks }
        </div>
    }
}

/// A bar above each record, and a line at the height of a new one.
fn lifetimes(copy: &LogCopy) -> Html {
    let bar = |(place, lifetime): (usize, &Option<Lifetime>)| {
        let Lifetime {
            left,
            beyond,
            label,
            is_replaced,
        } = lifetime.as_ref()?;
        let (kind, words) = match beyond {
            Some(Beyond::Past) => ("past", "was too old when it was sent".to_owned()),
            Some(Beyond::Future) => ("future", "is in the future".to_owned()),
            None => ("", format!("leaves it {:.0} % of retention.ms", left * 100.0)),
        };
        let title = format!(
            "The timestamp of offset {} {words}",
            copy.strip.columns[place].offsets.start
        );
        let style = format!("{};--left:{left:.3}", at(SEGMENTS_ROW - 3, &(place..place + 1)));
        Some(html! {
            <span class={classes!("l-life", kind)} {style} role="img" aria-label={title.clone()} {title}>
                <i></i>
                if !label.is_empty() { <small class={is_replaced.then_some("replaced")}>{ label }</small> }
            </span>
        })
    };
    html! {
        if !copy.lifetimes.is_empty() {
            <span class="l-lives" style={format!("grid-row:{}", SEGMENTS_ROW - 3)}>
                <small>{ "retention.ms" }</small>
            </span>
            { for copy.lifetimes.iter().enumerate().filter_map(bar) }
        }
    }
}

fn column(column: &StripColumn, place: usize, copy: &LogCopy, on_open: &OnOpen) -> Html {
    let (first, last) = (column.offsets.start, column.offsets.end.saturating_sub(1));
    let outcome = copy.outcomes[place].map_or("", |outcome| outcome.class());
    let no_record = |class: &str, sign: &str, what: &str| {
        (
            format!("l-tile {class}"),
            html! { <i class="l-sign">{ sign }</i> },
            what.to_owned(),
        )
    };
    let (class, sign, what) = match &column.content {
        ColumnContent::Nothing => return Html::default(),
        ColumnContent::Record {
            key,
            text,
            value,
            is_tombstone,
        } => {
            let kind = if *is_tombstone { "tombstone" } else { outcome };
            (
                format!("l-tile {kind}"),
                html! { <RecordChip mark={key.clone()} value={value.clone()} /> },
                format!("{text} {kind}"),
            )
        }
        ColumnContent::Marker { commit: true } => no_record("commit", "✓", "commit marker"),
        ColumnContent::Marker { commit: false } => no_record("abort", "✕", "abort marker"),
        ColumnContent::Gap => no_record("gap", "", "removed by compaction"),
        ColumnContent::Deleted => no_record("gap", "", "deleted"),
        ColumnContent::More => no_record("more", "…", "not shown"),
    };
    let (title, number) = match (first == last, last < 1_000) {
        (true, true) => (format!("Offset {first}, {what}"), first.to_string()),
        // Long numbers have no space below each column.
        (true, false) => (
            format!("Offset {}, {what}", grouped(first)),
            format!("·{:02}", first % 100),
        ),
        (false, is_short) => {
            let number = if is_short && column.content == ColumnContent::Deleted {
                format!("{first}–{last}")
            } else {
                String::new()
            };
            (
                format!("Offsets {} to {}, {what}", grouped(first), grouped(last)),
                number,
            )
        }
    };
    let is_thin = copy.widths.get(place).is_some_and(|width| *width < THIN);
    let (id, is_record) = (copy.id, matches!(column.content, ColumnContent::Record { .. }));
    let onclick = on_open
        .record
        .as_ref()
        .filter(|_| is_record)
        .map(|on| on.reform(move |_| (id, first)));
    let class = classes!(class, is_thin.then_some("thin"), onclick.is_some().then_some("real"));
    let style = at(SEGMENTS_ROW, &(place..place + 1));
    html! {
        <span {class} {style} {onclick} role="img" aria-label={title.clone()} {title}>
            { sign }<small>{ number }</small>
        </span>
    }
}

/// A line up to the group's position, with a dot for each record that it has got, and its words below.
fn reader(reader: &Reader, place: usize, copy: &LogCopy) -> Html {
    let row = SEGMENTS_ROW + 1 + 2 * place;
    let class = if reader.reach == 0 { "l-reach none" } else { "l-reach" };
    let count = |count: &ReaderCount| html! { <em class={count.fault.map(|_| "bad")}>{ &count.words }</em> };
    let got = |column: &usize| html! { <span class="l-got" style={at(row, &(*column..column + 1))}></span> };
    html! {
        <>
            <span {class} style={at(row, &(0..reader.reach.max(1)))}></span>
            { for reader.got.iter().map(got) }
            <p
                class="l-reader tabular"
                style={format!("grid-row:{}", row + 1)}
                data-testid={format!("reader-{}", reader.group)}
            >
                <b>{ &reader.group }</b>
                if !reader.level.is_empty() { <code>{ reader.level }</code> }
                <span>{ reader.status() }</span>
                { for reader.counts.iter().map(count) }{ tags(copy, CopyPlace::Reader(place)) }
            </p>
        </>
    }
}
