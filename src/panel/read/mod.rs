//! The panel *Read*: the records that the consumers have processed.

mod lag;

use crate::components::metric::MetricDisplay;
use crate::components::record_chip::RecordChip;
use crate::context::{Pace, use_run};
use lag::lag_table;
use partitura_engine::base::KeyId;
use partitura_engine::observe::PartitionProgress;
use partitura_scene::destination::Destination;
use partitura_scene::panel::read::{ReadRow, read_rows, subjects};
use std::rc::Rc;
use web_sys::{Event, HtmlSelectElement};
use yew::{Callback, Html, TargetCast, classes, html};
use yewdux::{Store, use_store};

#[derive(Default, Clone, PartialEq, Store)]
struct ReadState {
    /// The key that the user has chosen as the filter, and the number of the lesson's request (`read_key`) that this
    /// choice overrides.
    chosen: Option<(Option<KeyId>, u64)>,
}

/// The tab *Read*: the records that the consumers have processed last, optionally for one key.
#[partitura_component::component]
pub(super) fn ReadPanel() -> Html {
    let context = use_run(Pace::Panel);
    let (state, dispatch) = use_store::<ReadState>();
    let page = context.read();
    let run = page.panel_run();
    let shown = context.shown(page.layout.side);
    // `about` is the key by which the records are filtered. Both the lesson and the user can choose it. The lesson's
    // requests are numbered, and the user's choice overrides only the request that was current when it was made.
    let (_, lesson_request) = page.layout.read_key;
    let (about, _) = state
        .chosen
        .filter(|(_, overridden_request)| *overridden_request == lesson_request)
        .unwrap_or(page.layout.read_key);
    view(&ReadPanelModel {
        is_group_of_real_clients: run.focus().is_group_of_real_clients(),
        has_only_share_groups: run.focus().has_only_share_groups(),
        rows: read_rows(run, &shown.palette, about),
        progress: shown.own_view(run).group.partitions.clone(),
        processed: run.projections().reading.processed(),
        late: run.projections().reading.late(),
        subjects: subjects(run, &shown.palette, about),
        about,
        on_about: dispatch.reduce_mut_callback_with(move |state, about| state.chosen = Some((about, lesson_request))),
        on_where: context.callback(|context, key| context.open_view(Destination::Key(key))),
    })
}

/// The data and callbacks from which the panel *Read* is rendered.
struct ReadPanelModel {
    /// Whether the group has only real clients as consumers.
    is_group_of_real_clients: bool,
    /// Whether share groups read the topic, and the shown consumer group has never had a consumer.
    has_only_share_groups: bool,
    /// The last records in processing order.
    rows: Rc<[ReadRow]>,
    /// The lag of each partition and its trend.
    progress: Vec<PartitionProgress>,
    /// Total number of processed records.
    processed: u64,
    /// The number of records processed out of order.
    late: u64,
    /// The keys that the filter offers, each with its label.
    subjects: Rc<[(KeyId, String)]>,
    /// The key selected in the filter, or `None` for all records.
    about: Option<KeyId>,
    /// Called when the user changes the filter.
    on_about: Callback<Option<KeyId>>,
    /// Called when the user asks for the partition of a key.
    on_where: Callback<String>,
}

/// Renders the last processed records.
fn view(shown: &ReadPanelModel) -> Html {
    let only_text = |lead: &str| html! { <div class="panel-body reading"><p class="panel-lead">{ lead }</p></div> };
    if shown.is_group_of_real_clients {
        return only_text("No broker knows what a real client has processed. Flow shows what it has fetched.");
    }
    if shown.has_only_share_groups {
        return only_text("Only share groups read this topic. Flow shows what their members work on.");
    }
    html! {
        <div class="panel-body reading" data-testid="reading" role="group" aria-label="Records read">
            <p class="panel-lead">{ "The records that the consumers have read, newest last." }</p>
            <dl class="totals">
                <MetricDisplay name="Read" value={shown.processed} mono=true value_id="read-count" />
                <MetricDisplay name="Out of order" value={shown.late} mono=true warns={shown.late > 0} value_id="late-count" />
            </dl>
            { lag_table(&shown.progress) }
            { key_filter(shown) }
            if shown.rows.is_empty() {
                <p class="empty">{ "No records read yet. Press Play." }</p>
            } else {
                <div class="read-box" role="group" tabindex="0" aria-label="The last records, newest last">
                    <ol class="read-rows">{ for shown.rows.iter().map(|read| row(read, shown)) }</ol>
                </div>
            }
        </div>
    }
}

/// Renders the drop-down list that limits the records to one key. The value of an option is its index in `subjects`.
fn key_filter(shown: &ReadPanelModel) -> Html {
    let subjects = shown.subjects.clone();
    let on_change = shown.on_about.reform(move |event: Event| {
        let index: Option<usize> = event.target_unchecked_into::<HtmlSelectElement>().value().parse().ok();
        index.and_then(|index| subjects.get(index)).map(|(key, _)| *key)
    });
    let option = |(index, (key, text)): (usize, &(KeyId, String))| {
        html! { <option value={index.to_string()} selected={shown.about == Some(*key)}>{ text.clone() }</option> }
    };
    html! {
        <select class="field narrow" aria-label="Records shown" data-testid="read-about" onchange={on_change}>
            <option value="" selected={shown.about.is_none()}>{ "all records" }</option>
            { for shown.subjects.iter().enumerate().map(option) }
        </select>
    }
}

/// Renders one processed record, with a button that shows the partition of its key.
fn row(row: &ReadRow, shown: &ReadPanelModel) -> Html {
    // If the list is filtered by one key, its rows need not repeat it.
    let with_subject = shown.about.is_none();
    let key = row.subject.clone();
    let on_where = shown.on_where.reform(move |_| key.clone());
    // `row.after` is set if a later record about the same subject was read first, and is that one's sequence number.
    // `row.written` says that the user or the scenario wrote the text.
    html! {
        <li key={row.id} class={classes!("read-row", row.after.map(|_| "late"), row.written.then_some("written"))}>
            <button
                type="button"
                class="record-button"
                title="Show where it goes"
                aria-label={format!("Show where {} goes", row.subject)}
                onclick={on_where}
            >
                <RecordChip mark={row.key.clone()} round=true />
            </button>
            <div class="read-text">
                <p class="read-head">
                    <span class="read-body">{ row.text.clone() }</span><span class="mono" translate="no">{ row.source.clone() }</span>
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
