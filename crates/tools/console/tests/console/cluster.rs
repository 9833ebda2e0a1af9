//! A simulated cluster like a recorded one, with a terminal.

use crate::recording::{Printed, Recording};
use crate::states;
use partitura_console::{Run, Stream, Terminal};
use partitura_engine::base::Micros;
pub(crate) use partitura_engine::base::SECOND;
use partitura_engine::command::Fields;
use partitura_engine::setup::{ScopedSetting, Setup, apply_all};
use partitura_engine::sim::{Command, World};

const STEP_US: Micros = 5_000;

pub(crate) struct Cluster {
    pub(crate) world: World,
    terminal: Terminal,
}

/// A world whose random choices are those of the recorded cluster.
struct Steered<'w>(&'w mut World);

impl Run for Steered<'_> {
    fn world(&self) -> &World {
        self.0
    }

    fn act(&mut self, command: Command) -> Result<(), String> {
        let Command::Admin { call, resource, value } = command else {
            return self.0.act(command);
        };
        // Each line of a console producer has its own chance.
        value.0.split(|(name, _)| name == "next").try_for_each(|part| {
            let resource = resource.clone();
            let value = Fields(part.to_vec());
            self.0
                .act(states::as_by_chance(Command::Admin { call, resource, value }))
        })
    }
}

impl Cluster {
    /// A cluster without topics. A setup needs those of its share groups, so they are deleted first.
    pub(crate) fn new(description: &str) -> Self {
        // In the recorded clusters the first node won the election.
        let mut clusters = (1..).map(|seed| Self::with_seed(description, seed));
        clusters
            .find(|cluster| cluster.world.active_controller() == Some(1))
            .expect("a seed")
    }

    fn with_seed(description: &str, seed: u64) -> Self {
        let mut setup = Setup::new(seed, "topic");
        for setting in states::settings(description).split_whitespace() {
            let (name, value) = setting.split_once('=').expect("name=value");
            let setting = ScopedSetting::named(name).expect("a setting");
            apply_all(&[(setting, value.to_owned())], &mut setup).expect("a value");
        }
        states::lead_share_consumers(&mut setup);
        let mut cluster = Self {
            world: World::new(&setup),
            terminal: Terminal::default(),
        };
        cluster.wait(5 * SECOND);
        cluster.must("kafka-topics --bootstrap-server $BOOTSTRAP --delete --topic '.*'");
        cluster
    }

    pub(crate) fn wait(&mut self, time_us: Micros) {
        self.world.run_until(self.world.now() + time_us);
    }

    /// Types a command that has to succeed. Returns its standard output.
    pub(crate) fn must(&mut self, command: &str) -> String {
        let printed = self.play(&Recording {
            command: command.replace("$B ", "--bootstrap-server $BOOTSTRAP "),
            ..Recording::default()
        });
        assert_eq!(printed.status, 0, "{command}: {}{}", printed.stdout, printed.stderr);
        printed.stdout
    }

    pub(crate) fn play(&mut self, recording: &Recording) -> Printed {
        for (name, text) in &recording.files {
            self.terminal.write_file(name, text.clone());
        }
        match recording.stdin.as_deref() {
            Some(typed) if recording.terminal => {
                self.terminal.enter(&recording.command);
                typed.lines().for_each(|line| self.terminal.enter(line));
                self.terminal.end_input();
            }
            Some(input) => {
                let is_long = input == "(one line of 300000 times x)";
                self.terminal
                    .write_file("input", if is_long { "x".repeat(300_000) } else { input.to_owned() });
                self.terminal.enter(&format!("{} < input", recording.command));
            }
            None => self.terminal.enter(&recording.command),
        }
        let mut interrupt_us = recording.signal.as_ref().map(|_| self.world.now() + 12 * SECOND);
        let limit_us = self.world.now() + 200 * SECOND;
        while self.terminal.is_busy() {
            assert!(self.world.now() < limit_us, "{} does not end", recording.command);
            if interrupt_us.take_if(|at| *at <= self.world.now()).is_some() {
                self.terminal.interrupt(&mut Steered(&mut self.world));
            }
            self.terminal.poll(&mut Steered(&mut self.world));
            self.wait(STEP_US);
        }
        self.printed(recording)
    }

    fn printed(&mut self, recording: &Recording) -> Printed {
        let mut printed = Printed {
            status: self.terminal.status(),
            ..Printed::default()
        };
        for (stream, text) in self.terminal.take_output() {
            match stream {
                Stream::Out => printed.stdout += &text,
                Stream::Err => printed.stderr += &text,
                Stream::Usage => printed.usage = Some(text),
                // The recording has the producer's prompts, but not what was typed.
                Stream::Echo if recording.terminal => printed
                    .stdout
                    .extend(text.lines().filter_map(|line| line.starts_with('>').then_some('>'))),
                Stream::Echo | Stream::Note | Stream::Clear => {}
            }
        }
        printed
    }
}
