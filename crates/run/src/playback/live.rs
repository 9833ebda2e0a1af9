//! The playback of a run with real clients: it follows the present, and sends actions to the server.

use super::{Answer, Playback};
use crate::Run;
use crate::intent::Intent;
use partitura_engine::base::Micros;
use partitura_engine::setup::write_action;
use partitura_engine::sim::Command;
use partitura_lesson::Speed;

/// The journal comes in pieces. A picture that is a little behind has something to play between two of them.
const MOST_BEHIND_US: Micros = 300_000;

/// What a playback keeps for a run that follows a server.
#[derive(Default)]
pub(super) struct Following {
    /// Whether the picture keeps up with the server.
    is_at_present: bool,
    /// The actions that the server has not got yet, as text.
    outgoing: Vec<String>,
}

impl Playback {
    /// Follows the present of a run that a [`Feed`](crate::live::Feed) has opened.
    pub fn following(run: Run) -> Self {
        let mut playback = Self::new(run).without_scouts();
        playback.go_to_present();
        playback
    }

    /// Whether the picture keeps up with a server. A pause or a jump ends that, and the clients carry on.
    pub fn is_at_present(&self) -> bool {
        self.following.is_at_present
    }

    /// The actions since the last call. They come back through the journal once the server has taken them.
    pub fn take_outgoing(&mut self) -> Vec<String> {
        std::mem::take(&mut self.following.outgoing)
    }

    fn go_to_present(&mut self) {
        self.following.is_at_present = true;
        self.player.set_speed(Speed::Permille(1_000));
        self.go_to(self.run().horizon_us(), true);
    }

    /// The moment that a frame has to reach at least.
    pub(super) fn present_us(&self) -> Micros {
        match self.following.is_at_present {
            true => self.run().horizon_us().saturating_sub(MOST_BEHIND_US),
            false => 0,
        }
    }

    /// Carries out an intent for a run that follows a server.
    pub(super) fn carry_out_live(&mut self, intent: Intent) -> Answer {
        match intent {
            Intent::GoToPresent => self.go_to_present(),
            Intent::Act(command) => return self.send(command),
            Intent::Show(_) | Intent::FollowRecord | Intent::Settle => return self.carry_out(intent),
            Intent::TogglePlay
            | Intent::StepEvent
            | Intent::StepBack
            | Intent::Restart
            | Intent::Speed(_)
            | Intent::GoTo(_)
            | Intent::GoToMark(_)
            | Intent::Scrub(_)
            | Intent::Skip { .. }
            | Intent::Previous(_)
            | Intent::StopSeeking => {
                self.following.is_at_present = false;
                return self.carry_out(intent);
            }
            Intent::Next(_) | Intent::RunUntil(_) => {
                return Answer::Refused("A run with real clients cannot look ahead. Use the timeline.".to_owned());
            }
            _ => return Answer::Refused(Run::ONLY_ONCE.to_owned()),
        }
        Answer::Done
    }

    /// An action happens in the server's present, so the picture goes there.
    fn send(&mut self, command: Command) -> Answer {
        let Some(text) = write_action(&self.run().addressed(command)) else {
            return Answer::Refused("The server cannot take this action.".to_owned());
        };
        self.following.outgoing.push(text);
        if !self.following.is_at_present {
            self.go_to_present();
        }
        Answer::Done
    }
}
