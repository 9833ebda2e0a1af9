//! How a run is drawn. This is all that a view learns about the page around it.

use crate::details::ShownDetails;
use partitura_engine::base::Micros;
use partitura_lesson::{Pointer, Step};
use partitura_run::controls::stage::StageTab;
use partitura_run::derived::projections::traffic::NamedRecord;
use partitura_run::playback::Playback;
use partitura_run::time::forecast::ClipLoad;

/// How a run is drawn at one moment: the size of the text, the details, the highlights, and what must stay hidden.
#[derive(Clone, Copy)]
pub struct Style<'a> {
    /// The optional details that are drawn.
    pub details: ShownDetails,
    /// Whether all text has one size, which can be read on a phone and on a projector.
    pub(crate) has_large_text: bool,
    /// Whether the picture is for a beginner. It then leaves out an expert's figures, and the links to other views.
    pub(crate) is_simplified: bool,
    /// Whether the picture shares its space with that of a second run.
    pub(crate) is_side_by_side: bool,
    /// The open step, whose labels name parts of the picture.
    pub(crate) step: Option<&'a Step>,
    /// All that the picture highlights at some time of its clip. The layout follows these, so that it stays the same.
    pub(crate) highlights: &'a [Pointer],
    /// The virtual time at which the clip starts. `None` if the run plays freely.
    pub(crate) clip_start_us: Option<Micros>,
    /// The open tab, if the picture is that of the stage.
    pub(crate) stage_tab: Option<StageTab>,
    /// The index of the key that is chosen on the stage, among the named ones.
    pub(crate) stage_key: usize,
    /// The partition that gets a row in any case.
    pub(crate) pinned_partition: Option<u16>,
    /// The virtual time at which the reader last used the step's control.
    pub(crate) control_used_us: Option<Micros>,
    /// The record that the reader has sent with a typed key, which the picture is then about.
    pub(crate) own_record: OwnRecord<'a>,
    /// Whether results are hidden, because they would answer an open question, or come before the button.
    pub(crate) hides_results: bool,
    /// Whether lost records are hidden, because they belong to an earlier step.
    pub(crate) hides_losses: bool,
    /// The playback speed, as virtual time per unit of wall-clock time.
    pub(crate) speed: f64,
    /// Whether the clip has ended, so that all records are drawn where they have arrived.
    pub(crate) is_at_rest: bool,
    /// What the logs will have to show in the open clip, once that is known.
    pub(crate) forecast: Option<&'a ClipLoad>,
}

/// The record that a reader has sent with a typed key.
#[derive(Clone, Copy)]
pub(crate) enum OwnRecord<'a> {
    NotSent,
    InFlight,
    Stored(&'a NamedRecord),
}

impl<'a> Style<'a> {
    /// Returns the style that the playback's mode and open step call for.
    pub fn from_playback(playback: &'a Playback) -> Self {
        let is_lesson = playback.is_lesson();
        let is_stage = playback.mode().is_stage();
        let clip = if is_lesson { playback.step() } else { None };
        let own_record = match playback.own_record() {
            Some(record) => OwnRecord::Stored(record),
            None if playback.has_sent_own_key() => OwnRecord::InFlight,
            None => OwnRecord::NotSent,
        };
        Self {
            details: ShownDetails::from_playback(playback),
            has_large_text: is_lesson || is_stage,
            is_simplified: is_lesson,
            is_side_by_side: playback.is_comparing(),
            step: playback.step(),
            highlights: clip.map_or(&[], |step| &step.highlight),
            clip_start_us: clip.map(|step| step.at_us),
            stage_tab: is_stage.then(|| playback.stage_tab()),
            stage_key: playback.stage_key(),
            // The stage's crash action hits the leader of the first partition, so that one must stay in the picture.
            pinned_partition: is_stage.then_some(0),
            control_used_us: playback.control_use().map(|used| used.at_us),
            own_record,
            // The picture must not give away an answer, or the result of a clip that still waits for its button.
            hides_results: playback.is_asking()
                || (playback.situation().is_some() && playback.awaited_button().is_some()),
            hides_losses: playback.has_only_earlier_losses(),
            speed: playback.speed_now().virtual_per_wall(),
            is_at_rest: playback.has_clip_ended(),
            forecast: playback.clip_load(),
        }
    }
}
