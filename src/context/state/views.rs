//! Navigation between views. Switching the view never leaves a lesson.

use super::PageState;
use crate::context::RunContext;
use partitura_engine::base::{BrokerId, KeyEncoding};
use partitura_lesson::{Detail, ViewId};
use partitura_run::controls::intent::Intent;
use partitura_run::playback::Playback;
use partitura_scene::destination::Destination;
use partitura_scene::target::Target;

impl RunContext {
    /// Opens a view, or a thing in it: `open_view(ViewId::Groups)`, `open_view(Destination::PartitionLog(3))`.
    ///
    /// A lesson stays open, and its next step returns to the lesson's own view.
    pub fn open_view(&self, destination: impl Into<Destination>) {
        self.change(|page| page.open_view(destination.into()));
    }
}

impl PageState {
    /// Opens the view of `destination`, and selects the key, record or partition that it names.
    pub(in crate::context) fn open_view(&mut self, destination: Destination) {
        let view = destination.view();
        match destination {
            Destination::View(_) => {}
            Destination::Flow(selection) => self.execute(Intent::Show(selection)),
            Destination::Key(key) => self.layout.key = Some((key, KeyEncoding::Text)),
            Destination::Record(record) => self.layout.record = Some(record),
            Destination::PartitionBrokers(index) => self.layout.selected = Some(Target::Partition(index)),
            Destination::PartitionLog(index) => self.open_replica(index, self.first_broker(index)),
            Destination::ReplicaLog(index, broker) => self.open_replica(index, Some(broker)),
        }
        // The view is now the user's choice, and no longer one that a lesson step has opened.
        if !self.playback.is_lesson() {
            self.layout.is_view_led = false;
        }
        self.layout.view = view;
        // The address bar is updated only once the user has changed something.
        self.is_touched = true;
    }

    /// Whether the topic bar is shown. The system map of a challenge has none, because it shows the topics itself and
    /// needs the space.
    pub fn has_topic_bar(&self) -> bool {
        let view = self.layout.view;
        Self::view_has_topic_bar(view, &self.playback) && !(view.main_view() == ViewId::System && self.is_challenge())
    }

    /// Whether `view` has the topic bar. In a lesson, the system map shows the topics itself, and *Flow* is about one
    /// topic, which its heading names. A close-up in *Brokers* is about one partition.
    pub fn view_has_topic_bar(view: ViewId, playback: &Playback) -> bool {
        if playback.mode().is_stage() && playback.run().world().setup().topics.len() < 2 {
            return false;
        }
        match view.main_view() {
            ViewId::System | ViewId::Flow => !playback.is_lesson(),
            ViewId::Brokers => !playback.details().is_some_and(|step| step.has(Detail::CloseUp)),
            _ => true,
        }
    }

    /// Whether the picture shows the toolbar of its view. Only the workbench has the space for it.
    pub fn has_picture_tools(&self) -> bool {
        let is_workbench = !self.playback.is_lesson() && !self.playback.mode().is_stage();
        is_workbench && !self.layout.is_presenting && !self.playback.is_comparing()
    }

    /// Returns the view that the bar above the open view leads back to: that of the stage or of the lesson, or else the
    /// main view of a detail view.
    pub fn back_view(&self) -> Option<ViewId> {
        let back = if self.playback.mode().is_stage() {
            self.playback.stage_view()
        } else if self.playback.is_lesson() {
            self.playback.step_view()
        } else {
            self.layout.view.main_view()
        };
        (back != self.layout.view).then_some(back)
    }

    fn open_replica(&mut self, index: u16, broker: Option<BrokerId>) {
        let partition = self.panel_run().focus().topic_id().map(|id| id.partition_at(index));
        self.layout.replica = partition.zip(broker);
    }

    /// The leader of a partition, or else its first replica.
    fn first_broker(&self, index: u16) -> Option<BrokerId> {
        let view = self.panel_run().focus().view();
        let partition = view.partitions.get(usize::from(index))?;
        partition.leader.or(partition.replicas.first().copied())
    }
}
