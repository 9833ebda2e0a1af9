//! The tab *Read*: the records that the consumers have processed.

pub mod lag;

use lag::lag_table;
use partitura_engine::base::KeyId;
use partitura_engine::observe::Drain;
use partitura_run::format::grouped;
use std::rc::Rc;
use web_sys::{Event, HtmlSelectElement};
use yew::{Callback, Html, TargetCast, classes, html};

/// A processed record as text.
#[derive(Debug, Clone, PartialEq)]
pub struct ReadRow {
    /// The id of the `RecordProcessed` event.
    pub id: u64,
    /// The letter of its subject.
    pub letter: String,
    /// The CSS class for the colour of its subject.
    pub colour: &'static str,
    /// The name of its subject.
    pub subject: String,
    /// The text of the record.
    pub text: String,
    /// Whether the text was written by the user or the scenario. Generated records contain only their number.
    pub written: bool,
    /// Partition and consumer, such as `P2 · c1`.
    pub source: String,
    /// The sequence number of the later record that was processed earlier, if this one is late.
    pub after: Option<u32>,
    /// The record's sequence number within its subject.
    pub sequence: u32,
}

/// Properties of the panel.
#[derive(Debug, PartialEq)]
pub struct Props {
    /// The last records in processing order.
    pub rows: Rc<[ReadRow]>,
    /// The lag of each partition and its trend.
    pub drains: Rc<[Drain]>,
    /// Total number of processed records.
    pub processed: u64,
    /// Number of late records among them.
    pub late: u64,
    /// The subjects in the filter.
    pub subjects: Rc<[(KeyId, String)]>,
    /// The subject selected in the filter; `None` for all.
    pub about: Option<KeyId>,
    /// Called when the user changes the filter.
    pub on_about: Callback<Option<KeyId>>,
    /// Called when the user asks for the partition of a key.
    pub on_where: Callback<String>,
}

/// Renders the last processed records.
pub fn view(props: &Props) -> Html {
    html! {
        <div key="reading" class="panel-body reading" data-testid="reading" role="group" aria-label="Records read">
            <p class="panel-lead">{ "The records that the consumers have read, newest last." }</p>
            <dl class="totals">
                <div>
                    <dt>{ "Read" }</dt><dd class="mono" data-testid="read-count">{ grouped(props.processed) }</dd>
                </div>
                <div class={if props.late > 0 { "bad" } else { "" }}>
                    <dt>{ "Out of order" }</dt><dd class="mono" data-testid="late-count">{ grouped(props.late) }</dd>
                </div>
            </dl>
            { lag_table(&props.drains) }
            { narrow(props) }
            if props.rows.is_empty() {
                <p class="empty">{ "No records read yet. Press Play." }</p>
            } else {
                <div class="read-box" role="group" tabindex="0" aria-label="The last records, newest last">
                    <ol class="read-rows">{ for props.rows.iter().map(|read| row(read, props)) }</ol>
                </div>
            }
        </div>
    }
}

fn narrow(props: &Props) -> Html {
    let subjects = props.subjects.clone();
    let on_change = props.on_about.reform(move |event: Event| {
        let place: Option<usize> = event.target_unchecked_into::<HtmlSelectElement>().value().parse().ok();
        place.and_then(|place| subjects.get(place)).map(|(key, _)| *key)
    });
    let option = |(place, (key, text)): (usize, &(KeyId, String))| {
        html! { <option value={place.to_string()} selected={props.about == Some(*key)}>{ text.clone() }</option> }
    };
    html! {
        <select class="field narrow" aria-label="Records shown" data-testid="read-about" onchange={on_change}>
            <option value="" selected={props.about.is_none()}>{ "all records" }</option>
            { for props.subjects.iter().enumerate().map(option) }
        </select>
    }
}

fn row(row: &ReadRow, props: &Props) -> Html {
    let with_subject = props.about.is_none();
    let key = row.subject.clone();
    let on_where = props.on_where.reform(move |_| key.clone());
    html! {
        <li key={row.id} class={classes!("read-row", row.after.map(|_| "late"), row.written.then_some("written"))}>
            <button
                type="button"
                class={format!("tile {}", row.colour)}
                title="Show where it goes"
                aria-label={format!("Show where {} goes", row.subject)}
                onclick={on_where}
            >{ row.letter.clone() }</button>
            <div class="read-text">
                <p
                    class="read-head"
                >
                    <span class="read-body">{ row.text.clone() }</span><span class="mono">{ row.source.clone() }</span>
                </p>
                if with_subject || row.after.is_some() {
                    <p class="read-note">
                        if with_subject { <span>{ row.subject.clone() }</span> }
                        if let Some(after) = row.after {
                            <em>{ format!("out of order: {} after {after}", row.sequence) }</em>
                        }
                    </p>
                }
            </div>
        </li>
    }
}
