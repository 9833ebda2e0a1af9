use super::*;
use crate::{AfterLine, OutputKind, Prompt, Stream, examples};
use partitura_run::Run;
use partitura_run::plan::link::Link;

const SERVER: &str = "--bootstrap-server $BOOTSTRAP";

/// The console on the empty cluster, at 3 s.
struct ConsolePage {
    console: PlaybackConsole,
    playback: Playback,
    wanted: Option<Selection>,
}

impl ConsolePage {
    fn new() -> Self {
        let link = Link::parse("v1;scenario=empty-cluster").0;
        let playback = Playback::new(Run::open(link.plan(link.lesson())).unwrap()).without_scouts();
        let console = PlaybackConsole::default();
        let wanted = None;
        let mut page = Self {
            console,
            playback,
            wanted,
        };
        page.go_to(3_000_000);
        page
    }

    fn go_to(&mut self, at_us: Micros) {
        self.playback.go_to(at_us, false);
        while self.playback.seek().is_some() {
            self.playback.frame(0, || true);
        }
    }

    fn poll(&mut self) -> ConsoleEffects {
        let effects = self.console.poll(&mut self.playback, &|_| Ok("#here".to_owned()));
        self.wanted = effects.wanted.clone().or(self.wanted.take());
        effects
    }

    fn enter(&mut self, line: &str) -> ConsoleEffects {
        assert_eq!(self.console.window.enter(line), AfterLine::Stay);
        self.poll()
    }

    /// Lets up to five seconds pass, while a command is busy.
    fn play(&mut self) {
        for _ in 0..50 {
            if self.console.window.terminal.is_busy() {
                self.go_to(self.playback.run().now() + 100_000);
                self.poll();
            }
        }
    }

    fn shown(&self, kind: OutputKind) -> String {
        let parts = self.console.window.output.parts().filter(|part| part.kind == kind);
        parts.map(|part| &*part.text).collect()
    }

    fn printed(&self, stream: Stream) -> String {
        self.shown(OutputKind::Printed(stream))
    }

    fn prompt(&self) -> Prompt {
        self.console.window.terminal.prompt()
    }
}

#[test]
fn each_example_runs_without_an_error() {
    let topic = ConsolePage::new().playback.run().focus().topic().name.clone();
    for (name, line) in examples(&topic) {
        let mut page = ConsolePage::new();
        assert!(page.enter(&line).has_printed);
        page.play();
        let prompt = match name {
            "Produce" => Prompt::Record,
            "Consume" => Prompt::Running,
            _ => Prompt::Command,
        };
        assert_eq!(
            (page.prompt(), page.console.window.terminal.status()),
            (prompt, 0),
            "{name}"
        );
        assert_eq!(page.printed(Stream::Usage), "", "{name}");
    }
}

#[test]
fn a_poll_reports_actions_and_the_topic_to_show() {
    let mut page = ConsolePage::new();
    assert!(!page.enter("link").has_acted);
    assert_eq!(page.printed(Stream::Out), "#here\n");
    assert_eq!(page.poll(), ConsoleEffects::default());
    assert!(
        page.enter(&format!("kafka-topics {SERVER} --create --topic shop"))
            .has_acted
    );
    page.play();
    assert_eq!(page.wanted.unwrap().topic.unwrap(), "shop");
}

#[test]
fn a_command_ends_when_its_run_goes_back() {
    let mut page = ConsolePage::new();
    page.enter("sleep 100");
    page.play();
    assert_eq!(page.prompt(), Prompt::Running);
    page.go_to(4_000_000);
    assert!(page.poll().has_printed);
    assert_eq!(
        page.printed(Stream::Note),
        "The run has changed, so this command has ended.\n"
    );
    assert!(!page.console.is_active());
}

#[test]
fn ctrl_c_waits_until_the_run_has_reached_its_moment() {
    let mut page = ConsolePage::new();
    page.enter("sleep 100");
    page.playback.go_to(9_000_000, false);
    page.console.interrupt();
    assert_eq!(page.poll(), ConsoleEffects::default());
    page.go_to(9_000_000);
    page.poll();
    assert_eq!(page.prompt(), Prompt::Command);
}

#[test]
fn clear_empties_the_window_as_part_of_a_line() {
    let mut page = ConsolePage::new();
    page.enter("echo before");
    page.enter("clear; echo after");
    assert_eq!(page.printed(Stream::Out), "after\n");
}

#[test]
fn a_record_is_no_command_of_the_window() {
    let mut page = ConsolePage::new();
    let produce = format!("kafka-console-producer {SERVER} --topic words");
    page.enter(&produce);
    page.play();
    page.enter("exit");
    page.enter("clear");
    assert!(page.printed(Stream::Echo).ends_with("words\n>exit\n>clear\n"));
    assert_eq!(page.console.window.history.earlier(""), produce);
}

#[test]
fn tab_shows_the_choices_only_when_nothing_more_is_certain() {
    let mut page = ConsolePage::new();
    for (before, after, choices) in [
        ("kafka-top", "kafka-topics ", ""),
        ("kafka-conso", "kafka-console-", ""),
        (
            "kafka-console-",
            "kafka-console-",
            "kafka-console-consumer  kafka-console-producer\n",
        ),
    ] {
        assert_eq!(page.console.window.complete(before, page.playback.run().world()), after);
        assert_eq!(page.shown(OutputKind::Choices), choices);
    }
}
