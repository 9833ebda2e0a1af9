//! The rows of the panel *Events*, and the causes of one event.

use super::about::concerns;
use crate::target::Target;
use partitura_engine::base::{EventId, NodeId};
use partitura_engine::setup::Setting;
use partitura_engine::sim::Focus;
use partitura_engine::trace::{Event, Fact};
use partitura_format::clock_us;
use partitura_run::Run;
use partitura_run::derived::why::{ChainLink, Labels, PermissionStatus, Why, chain, sentence, subject};
use std::rc::Rc;

/// An event as text.
#[derive(Debug, Clone, PartialEq)]
#[allow(missing_docs)] // Plain data.
pub struct EventRow {
    pub id: EventId,
    /// The time of the event, to the microsecond.
    pub moment: String,
    /// The node, such as `broker 1`.
    pub who: String,
    /// The sentence about the event.
    pub what: String,
}

/// The filter of the list.
#[derive(Debug, Clone, Copy, PartialEq, Eq, Default)]
pub enum EventFilter {
    /// Only the important events.
    #[default]
    Important,
    /// All events that the trace still holds.
    All,
}

/// A chain of causes with the values of the settings in it.
#[derive(Debug, Clone, PartialEq)]
pub struct Explanation {
    /// The chain of events that caused the explained event.
    pub why: Why,
    /// Names and values of the settings in the chain.
    pub values: Vec<(&'static str, String)>,
    /// The permission behind an authorization failure in the chain, if there is one.
    pub permission: Option<PermissionStatus>,
}

/// Explains an event: its causes as far as the trace still has them, the current values of the settings that they
/// depend on, and the missing permission after an authorization failure.
pub fn explain(run: &Run, event: &Event) -> Explanation {
    let focus = run.focus();
    let naming = event_naming(focus);
    let mut chain = chain(focus.trace(), event);
    // After an authorization failure, this also redirects the chain to the ACL change that caused it.
    let permission = PermissionStatus::behind(&mut chain, focus.world());
    let why = Why::new(&chain, &naming, |event| is_yours(event, run));
    let causes = why.links.iter().filter_map(|link| match link {
        ChainLink::Cause(cause) => Some(cause),
        ChainLink::Fold { .. } => None,
    });
    let settings = causes
        .flat_map(|cause| cause.settings)
        .filter_map(|name| Setting::find(name));
    let values = settings.map(|setting| (setting.name, run.value(setting))).collect();
    Explanation {
        why,
        values,
        permission,
    }
}

/// Returns the event with this id, or `None` if the run no longer retains it.
pub fn find(run: &Run, id: EventId) -> Option<Event> {
    let kept = || {
        run.projections()
            .important_events
            .newest_first()
            .find(|event| event.id == id)
    };
    run.world().trace().get(id).or_else(kept).copied()
}

/// The maximum number of events in the list.
const MAX_ROWS: usize = 40;
/// The maximum number of recent events that are scanned for matches.
const SEARCHED: usize = 20_000;

/// Returns the rows of the latest events, the newest first. `about` narrows them to one element of the picture.
pub fn event_rows(run: &Run, filter: EventFilter, about: Option<Target>) -> Rc<[EventRow]> {
    let focus = run.focus();
    let topic = focus.topic_id();
    let wanted = |event: &&Event| focus.concerns(event) && about.is_none_or(|target| concerns(event, target, topic));
    let row = |event: &Event| row(event, run);
    match filter {
        EventFilter::Important => {
            let newest = run.projections().important_events.newest_first();
            newest.filter(wanted).take(MAX_ROWS).map(row).collect()
        }
        EventFilter::All => {
            // Event ids start at 1, so this is the whole trace. Only its newest `SEARCHED` events are searched.
            let newest = run.world().trace().since(0).rev().take(SEARCHED);
            newest.filter(wanted).take(MAX_ROWS).map(row).collect()
        }
    }
}

/// Whether the event is an action of the user, and not of the scenario.
fn is_yours(event: &Event, run: &Run) -> bool {
    let acted = || match run.feed() {
        Some(feed) => feed.has_action_at(event.at),
        None => run.plan().actions.iter().any(|action| action.at_us == event.at),
    };
    matches!((event.node, event.fact), (NodeId::User, Fact::Commanded(_))) && acted()
}

fn row(event: &Event, run: &Run) -> EventRow {
    let (moment, micros) = clock_us(event.at);
    EventRow {
        id: event.id,
        moment: format!("{moment}{micros}"),
        who: subject(event, is_yours(event, run), &event_naming(run.focus())),
        what: sentence(&event.fact, &event_naming(run.focus())),
    }
}

pub(crate) fn event_text(event: &Event, run: &Run) -> String {
    let row = row(event, run);
    format!("{} {}", row.who, row.what)
}

fn event_naming(focus: Focus<'_>) -> Labels<'_> {
    Labels {
        names: focus.world().names(),
        topic: focus.topic_id(),
    }
}
