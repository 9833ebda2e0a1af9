//! Attaches the console's window to the run on the screen.

use crate::{Run as TerminalRun, TerminalWindow};
use partitura_engine::base::Micros;
use partitura_engine::sim::{Command, Selection, World};
use partitura_run::Plan;
use partitura_run::controls::intent::Intent;
use partitura_run::playback::{IntentOutcome, Playback};

/// A callback that returns the URL that replays a run, or a message that says why there is none.
pub type LinkWriter<'w> = &'w dyn Fn(&Playback) -> Result<String, String>;

/// The console of the page. It works on the left run of a [`Playback`], and leaves advancing the time to the player.
#[derive(Default)]
pub struct PlaybackConsole {
    /// The terminal window. Typed input takes effect at the next [`PlaybackConsole::poll`].
    pub window: TerminalWindow,
    /// The time and the plan of the run when the running command was last polled; `None` if no command is running.
    seen: Option<(Micros, Plan)>,
    is_interrupted: bool,
}

/// What a poll of the console has done.
#[derive(Debug, Default, PartialEq, Eq)]
pub struct ConsoleEffects {
    /// Whether the window has new output or another prompt.
    pub has_printed: bool,
    /// Whether a command has added an action to the run.
    pub has_acted: bool,
    /// The topic and the group that a command refers to, if the picture shows different ones.
    pub wanted: Option<Selection>,
}

impl PlaybackConsole {
    /// Sends Ctrl-C, which takes effect at the next poll.
    pub fn interrupt(&mut self) {
        self.is_interrupted = true;
    }

    /// Whether the console has a command that runs or was interrupted, so that the page must keep polling it.
    #[must_use]
    pub fn is_active(&self) -> bool {
        self.is_interrupted || self.window.terminal.is_running() || self.window.terminal.is_busy()
    }

    /// Lets the terminal do all that it can at the current time. Does nothing during a seek.
    ///
    /// A running command is abandoned if the run has gone back in time, or if the history that the command has seen has
    /// changed.
    pub fn poll(&mut self, playback: &mut Playback, link: LinkWriter) -> ConsoleEffects {
        if playback.seek().is_some() {
            return ConsoleEffects::default();
        }
        let terminal = &mut self.window.terminal;
        let prompt = terminal.prompt();
        let now = playback.run().now();
        let plan = playback.run().plan();
        if let Some((polled_us, polled_plan)) = &self.seen
            && (now < *polled_us || plan.diverges_at(polled_plan).is_some_and(|from| from < *polled_us))
        {
            terminal.abandon();
        }
        let mut run = AttachedPlayback {
            playback,
            link,
            effects: ConsoleEffects::default(),
        };
        if std::mem::take(&mut self.is_interrupted) {
            terminal.interrupt(&mut run);
        }
        terminal.poll(&mut run);
        self.seen = terminal.is_running().then(|| (now, run.playback.run().plan().clone()));
        let has_other_prompt = terminal.prompt() != prompt;
        ConsoleEffects {
            has_printed: self.window.collect_output() || has_other_prompt,
            ..run.effects
        }
    }
}

/// The playback during one poll of the terminal.
struct AttachedPlayback<'p> {
    playback: &'p mut Playback,
    link: LinkWriter<'p>,
    effects: ConsoleEffects,
}

impl TerminalRun for AttachedPlayback<'_> {
    fn world(&self) -> &World {
        self.playback.run().world()
    }

    fn act(&mut self, command: Command) -> Result<(), String> {
        self.effects.has_acted = true;
        match self.playback.execute(Intent::Act(command)).outcome {
            IntentOutcome::Refused(why) => Err(why),
            IntentOutcome::Done | IntentOutcome::Said(_) => Ok(()),
        }
    }

    fn show(&mut self, topic: &str, group: Option<&str>) {
        let setup = self.world().setup();
        let shown = self.playback.run().focus();
        let group = group.filter(|group| setup.find_group(group).is_some());
        let is_shown = shown.topic().name == topic && group.is_none_or(|group| shown.group().name() == group);
        if setup.find_topic(topic).is_some() && !is_shown {
            let topic = Some(topic.to_owned());
            let group = group.map(str::to_owned);
            self.effects.wanted = Some(Selection { topic, group });
        }
    }

    fn link(&self) -> Result<String, String> {
        (self.link)(self.playback)
    }
}

#[cfg(test)]
mod tests;
