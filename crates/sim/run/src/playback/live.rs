//! The playback of a run with real clients: it follows the present, and sends actions to the server.

use super::{IntentOutcome, Mode, Playback};
use crate::Run;
use crate::controls::intent::Intent;
use crate::controls::intent_properties::LiveUse;
use partitura_engine::base::{EventId, Micros};
use partitura_engine::setup::write_action;
use partitura_engine::sim::{Command, Focus, Selection};
use partitura_lesson::Speed;

/// How far the picture may lag behind the server. The journal arrives in chunks, and a small lag leaves something to
/// play between them.
const MAX_BEHIND_US: Micros = 300_000;
/// Switching the topic replays the run from its start, which is quick up to this many events.
const QUICK_EVENTS: EventId = 200_000;

/// The state of [`Mode::Live`].
#[derive(Default)]
pub struct Following {
    /// Whether the picture keeps up with the server.
    is_at_present: bool,
    /// The actions that the server has not got yet, as text.
    outgoing: Vec<String>,
    /// The event count from which the picture may switch to a busier topic. It never switches once the user has chosen
    /// a topic.
    turns_from: EventId,
}

impl Playback {
    /// Creates a playback that follows the present of a run that a [`Feed`](crate::time::live::Feed) has opened.
    pub fn following(run: Run) -> Self {
        let mut playback = Self::new(run).without_scouts();
        playback.go_to_present();
        playback
    }

    /// Whether the picture keeps up with a server. A pause or a jump ends that, and the clients carry on.
    pub fn is_at_present(&self) -> bool {
        matches!(&self.mode, Mode::Live(following) if following.is_at_present)
    }

    /// Takes the actions to send to the server, as text. They come back through the journal once the server has applied
    /// them.
    pub fn take_outgoing(&mut self) -> Vec<String> {
        match &mut self.mode {
            Mode::Live(following) => std::mem::take(&mut following.outgoing),
            _ => Vec::new(),
        }
    }

    fn change_following(&mut self, change: impl FnOnce(&mut Following)) {
        if let Mode::Live(following) = &mut self.mode {
            change(following);
        }
    }

    fn go_to_present(&mut self) {
        self.change_following(|following| following.is_at_present = true);
        self.player.set_speed(Speed::Permille(1_000));
        self.go_to(self.run().horizon_us(), true);
    }

    /// The earliest time that a frame must reach to keep up with the server; 0 if the picture is not following it.
    pub(super) fn present_us(&self) -> Micros {
        if self.is_at_present() {
            self.run().horizon_us().saturating_sub(MAX_BEHIND_US)
        } else {
            0
        }
    }

    /// In a run that follows a server, switches to the application's topic with the most records. It waits until the
    /// picture has caught up with the server, and until the run has `turns_from` events.
    pub(super) fn follow_busiest_topic(&mut self) {
        let run = self.run();
        let Mode::Live(following) = &self.mode else { return };
        let events = run.world().trace().count();
        if !following.is_at_present || run.now() < self.present_us() || events < following.turns_from {
            return;
        }

        // `None` for a topic that does not exist yet, or that a framework such as Connect uses internally.
        let records =
            |topic: Focus| (topic.partition_count() > 0 && topic.framework().is_none()).then(|| topic.writes().sent);
        // After the first switch, require a quarter more records, so that the picture does not flap between two topics.
        let has_switched = run.selection().topic.is_some();
        let to_beat = records(run.focus()).map(|sent| if has_switched { sent + sent / 4 } else { sent });
        let busiest = run.world().topics().max_by_key(|topic| records(*topic));
        if let Some(topic) = busiest.filter(|topic| records(*topic) > to_beat) {
            let topic = Some(topic.topic().name.clone());
            // A switch replays the run from its start. Once that is slow, the next one waits for a quarter more events.
            let turns_from = if events > QUICK_EVENTS { events + events / 4 } else { 0 };
            self.change_following(|following| following.turns_from = turns_from);
            self.show(&Selection { topic, group: None });
            self.arrive_soon();
        }
    }

    /// Carries out an intent for a run that follows a server.
    pub(super) fn carry_out_live(&mut self, intent: Intent, live_use: LiveUse) -> IntentOutcome {
        match live_use {
            LiveUse::Allowed => {}
            LiveUse::LeavesPresent => self.change_following(|following| following.is_at_present = false),
            LiveUse::NeedsLookahead => {
                let why = "A run with real clients cannot look ahead. Use the timeline.";
                return IntentOutcome::Refused(why.to_owned());
            }
            LiveUse::NeedsReplay => return IntentOutcome::Refused(Run::ONLY_ONCE.to_owned()),
        }
        match intent {
            Intent::GoToPresent => {
                self.go_to_present();
                IntentOutcome::Done
            }
            Intent::Act(command) => self.send(command),
            Intent::Show(_) => {
                // The user has chosen a topic, so the picture never again switches to a busier one by itself.
                self.change_following(|following| following.turns_from = EventId::MAX);
                self.carry_out(intent)
            }
            _ => self.carry_out(intent),
        }
    }

    /// Queues an action for the server, and returns the picture to the present, where the action will happen.
    fn send(&mut self, command: Command) -> IntentOutcome {
        let Some(text) = write_action(&self.run().addressed(command)) else {
            return IntentOutcome::Refused("The server cannot take this action.".to_owned());
        };
        self.change_following(|following| following.outgoing.push(text));
        if !self.is_at_present() {
            self.go_to_present();
        }
        IntentOutcome::Done
    }
}
