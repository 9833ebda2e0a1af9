//! The link: a whole run in the fragment of the address. `docs/reference/links.md` describes it for people.
//!
//! A run is a scenario, a seed, the settings that differ from the scenario's, and what the person did when. So a link
//! replays exactly that run, and a link that cannot be read completely still opens what could be read of it.
//!
//! **Invariant:** what comes out of [`Link::parse`] can be played.

mod agree;
mod linked_page;
mod origin;
mod packing;
mod pasted;
mod problem;
mod read;
mod upgrade;
mod versus;
mod write;

pub use linked_page::{ControlUse, LinkedPage};
pub use origin::{Origin, Task};
pub use pasted::{cleaned, decode_stream, encode_stream};
pub use problem::{LinkProblem, LinkTooLong};
pub use read::command as read_action;
pub use upgrade::MovedLink;
pub use versus::Versus;
pub use write::action as write_action;

use crate::controls::stage::StageLink;
use crate::{Action, Plan, RecordName};
use partitura_engine::base::{BrokerIds, KeyEncoding, Micros};
use partitura_engine::setup::{ScopedSetting, Setting, Setup};
use partitura_engine::sim::Selection;
use partitura_lesson::practice::PathId;
use partitura_lesson::{Revision, Scenario, ViewId};
use std::rc::Rc;

/// The value of `step` that names a lesson's summary.
const SUMMARY: &str = "summary";

/// The contents of a shareable link: a run, and the moment and view at which to open it.
#[derive(Debug, Clone, PartialEq, Eq)]
pub struct Link {
    /// The id of the scenario. It is a built-in one, unless the origin has a file.
    pub scenario: String,
    /// The number of the scenario's [`Revision`].
    pub revision: u32,
    /// The file or the task that the run starts from.
    pub origin: Option<Rc<Origin>>,
    /// The seed of all randomness in the run.
    pub seed: u64,
    /// Settings with another value than in the scenario, by the catalogue's order.
    pub settings: Vec<(ScopedSetting, String)>,
    /// The user's actions, in time order.
    pub actions: Vec<Action>,
    /// The open step, from 0. In the text it counts from 1.
    pub step: Option<usize>,
    /// Whether the lesson's summary is open. `step` is then the last one.
    pub is_summary: bool,
    /// The virtual time at which the link opens the run.
    pub at_us: Option<Micros>,
    /// The last use of the lesson step's control, if the link's settings and actions come from that control.
    pub control: Option<ControlUse>,
    /// The differences of the right run from the left one, if two runs are compared.
    pub versus: Option<Versus>,
    /// The topic and the group that are shown.
    pub selection: Selection,
    /// The view to open; `None` lets the lesson choose.
    pub view_id: Option<ViewId>,
    /// The key entered in *Keys* or *Flow*; empty for none.
    pub view_key: String,
    /// The record whose attempts *Flow* lists.
    pub record: Option<RecordName>,
    /// The encoding of the key entered in the *Keys* view.
    pub view_as: KeyEncoding,
    /// The page that the user came from, and that the run links back to.
    pub path: Option<PathId>,
    /// The state of the stage, if the link opens that.
    pub stage: Option<StageLink>,
}

impl Link {
    /// The length in characters above which a fragment is compressed.
    pub const LONG: usize = 1_500;
    /// The longest fragment, in characters: some browsers cut longer addresses.
    pub const MAX_CHARS: usize = 30_000;

    /// Returns the link to the unchanged run of a scenario.
    #[must_use]
    pub fn from_scenario(scenario: &Scenario) -> Self {
        Self {
            scenario: scenario.id.clone(),
            revision: scenario.revision,
            origin: None,
            seed: scenario.setup.seed,
            settings: Vec::new(),
            actions: Vec::new(),
            step: None,
            is_summary: false,
            at_us: None,
            control: None,
            versus: None,
            selection: Selection::default(),
            view_id: None,
            view_key: String::new(),
            record: None,
            view_as: KeyEncoding::Text,
            path: None,
            stage: None,
        }
    }

    /// The link to that run.
    #[must_use]
    pub fn from_plan(plan: &Plan, step: Option<usize>, at_us: Option<Micros>) -> Self {
        Self {
            seed: plan.seed,
            settings: plan.settings.clone(),
            actions: plan.actions.clone(),
            step,
            at_us,
            ..Self::from_scenario(&plan.scenario)
        }
    }

    /// Returns the plan of the link's run. `scenario` must be its [`Link::lesson`].
    #[must_use]
    pub fn plan(&self, scenario: Rc<Scenario>) -> Plan {
        Plan {
            scenario,
            seed: self.seed,
            settings: self.settings.clone(),
            actions: self.actions.clone(),
        }
    }

    /// Whether the link opens a step of an unchanged built-in lesson, in today's revision. The link may have a task.
    ///
    /// # Panics
    /// In a browser, if its [scenario](Link::scenario_of) has not been loaded.
    #[must_use]
    pub fn is_plain_lesson(&self) -> bool {
        let lesson = self.lesson();
        let is_own = (self.origin.as_ref()).is_some_and(|origin| origin.file.is_some() || origin.is_changed());
        let is_moment = self.at_us.is_some() && self.step.is_none();
        let names_only_view = self.view_id.is_some() && self.view_key.is_empty();
        let is_in_workbench = is_moment || self.versus.is_some() || self.stage.is_some() || names_only_view;
        let is_current = Revision::find(&self.scenario, self.revision).is_some_and(Revision::is_current);
        is_current && !is_own && !is_in_workbench && !lesson.steps.is_empty() && self.plan(lesson).changes() == 0
    }

    /// The link's text, without the `#`: `v1;scenario=world-cup;revision=1;seed=42;partitions=8;@12.350=rate:500`.
    ///
    /// # Errors
    ///
    /// When even the packed text is longer than [`Link::MAX_CHARS`].
    pub fn to_fragment(&self) -> Result<String, LinkTooLong> {
        let plain = write::parts(self);
        // A longer text could not be unpacked again.
        if plain.len() > packing::MAX_BYTES {
            return Err(LinkTooLong { chars: plain.len() });
        }
        let mut fragment = format!("v1;{plain}");
        // Packing compresses the text. An embedded file always needs it, because its text is not escaped for a URL.
        let must_pack = plain.len() > Self::LONG || self.origin.as_ref().is_some_and(|origin| origin.file.is_some());
        if must_pack || self.origin.is_some() {
            // A handout uses whichever form is shorter, to keep its QR code small.
            let packed = packing::pack(&plain);
            if must_pack || packed.len() < fragment.len() {
                fragment = packed;
            }
        }
        if fragment.len() > Self::MAX_CHARS {
            Err(LinkTooLong { chars: fragment.len() })
        } else {
            Ok(fragment)
        }
    }

    /// Serialises a link whose origin has a file, uncompressed and with no length limit. The result is a message for a
    /// Web Worker, not a URL.
    pub fn to_unpacked(&self) -> String {
        write::parts(self)
    }

    /// Reads [`Link::to_unpacked`], without any built-in lesson. Fails with the first problem.
    pub fn from_unpacked(parts: &str) -> Result<Self, LinkProblem> {
        read::read_unpacked(parts)
    }

    /// Returns the built-in scenario that a fragment opens, in the revision that it opens. In a browser, that must be
    /// loaded before the fragment can be parsed ([`Revision::load`]).
    #[must_use]
    pub fn scenario_of(fragment: &str) -> Revision {
        upgrade::LinkTarget::from_fragment(fragment).revision
    }

    /// Parses a fragment, with or without its `#`. Invalid parts are skipped, and returned as problems. A link to a
    /// removed lesson opens its successor: [`MovedLink`] says what that leaves out.
    ///
    /// # Panics
    /// In a browser, if its [scenario](Link::scenario_of) has not been loaded.
    #[must_use]
    pub fn parse(fragment: &str) -> (Self, Vec<LinkProblem>) {
        read::read(fragment)
    }
}

/// Returns the ids by which the actions of both runs of a link name brokers. `value` is the link's `broker.ids`; if it
/// is empty, the ids of the link's origin apply.
fn broker_ids(value: &str, link: &Link) -> BrokerIds {
    if value.is_empty()
        && let Some(origin) = &link.origin
    {
        return origin.scenario.setup.broker_ids.clone();
    }
    let mut setup = Setup::default();
    // A wrong value is reported with the other settings.
    let _ = Setting::BROKER_IDS.apply(value, &mut setup);
    setup.broker_ids
}

#[cfg(test)]
mod tests;
