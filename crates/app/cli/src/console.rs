//! `partitura console`: Kafka's tools on a simulated cluster.

use crate::end::Failure;
use crate::input::{decoded_stdin, fragment_of_argument, read_lesson, read_link, read_scenario, read_text};
use partitura_console::{ConsoleRun, Prompt, Run as _, Stream, Terminal};
use partitura_engine::base::Micros;
use partitura_lesson::{EMPTY, link_to_current};
use rustyline::error::ReadlineError;
use rustyline::history::MemHistory;
use rustyline::{Config, Context, Editor};
use std::cell::RefCell;
use std::io::{self, BufRead as _, IsTerminal as _, Write as _};
use std::path::{Path, PathBuf};
use std::rc::Rc;

/// Run Kafka's command-line tools, such as kafka-topics, against a simulated cluster
///
/// Without a file or link, starts an empty three-node cluster with Kafka's defaults. Time advances only while a command
/// runs. Commands can read files in the current directory, but never write to disk. Exits with the status of the last
/// command.
#[derive(Debug, clap::Args)]
#[command(
    after_help = "Example: partitura console -c 'kafka-topics --bootstrap-server localhost:9092 --create --topic \
                  orders'\n\nType help in the console, or read docs/guide/console.md."
)]
pub(crate) struct Args {
    /// Scenario file or quoted share link
    #[arg(value_name = "FILE|LINK")]
    file: Option<PathBuf>,
    /// Override a setting, such as brokers=5 or broker.ids=11,12,13 (repeatable)
    #[arg(long, value_name = "NAME=VALUE", conflicts_with = "file")]
    set: Vec<String>,
    /// Run this command instead of reading standard input (repeatable)
    #[arg(long, short, value_name = "LINE")]
    command: Vec<String>,
    /// Echo each command before its output
    #[arg(long)]
    echo: bool,
}

/// The link parts of a cluster without topics. Every scenario needs a topic, so the link deletes that topic at the start.
const NEW_CLUSTER: &str = ";at=5;@4=delete-topic:events";
const DEFAULTS: [&str; 4] = [
    "consumers=0",
    "replication.factor=1",
    "min.insync.replicas=1",
    "group.initial.rebalance.delay.ms=3000",
];

const STEP_US: Micros = 5_000;
/// How long a command that never ends, such as a console consumer, runs before it is interrupted. Simulated time passes
/// too fast for the user to press Ctrl-C.
const ENDLESS_US: Micros = 15_000_000;

struct Console {
    run: ConsoleRun,
    terminal: Terminal,
    echoes: bool,
}

/// Runs the commands from the arguments, the interactive prompt or a pipe. Exits with the status of the last one.
pub(crate) fn console(args: &Args) -> Result<(), Failure> {
    let console = Rc::new(RefCell::new(Console {
        run: open(args)?,
        terminal: Terminal::default(),
        echoes: args.echo,
    }));
    if !args.command.is_empty() {
        args.command
            .iter()
            .try_for_each(|line| console.borrow_mut().enter(Some(line)))?;
    } else if io::stdin().is_terminal() {
        interact(&console)?;
    } else {
        for line in decoded_stdin().lines() {
            let line = line.map_err(|error| Failure::BadInput(format!("standard input: {error}")))?;
            console.borrow_mut().enter(Some(&line))?;
            if console.borrow().terminal.has_exited() {
                break;
            }
        }
    }
    let mut console = console.borrow_mut();
    // `None` is the end of the input.
    console.enter(None)?;
    if console.terminal.prompt() != Prompt::Command {
        return Err(Failure::BadInput("the input ends inside a command".to_owned()));
    }
    match console.terminal.status() {
        0 => Ok(()),
        status => Err(Failure::Status(u8::try_from(status).unwrap_or(1))),
    }
}

/// Opens the run of a link or a scenario file. Without one, opens an empty cluster with the settings of `--set`.
fn open(args: &Args) -> Result<ConsoleRun, Failure> {
    let run = match &args.file {
        Some(source) if let Some(fragment) = fragment_of_argument(source) => ConsoleRun::open(&read_link(fragment)?),
        // The file is parsed first, so that its errors are reported with the file's name.
        Some(file) => read_scenario(file)
            .and_then(|_| read_lesson(file))
            .map(|text| ConsoleRun::from_file(&text))?,
        None => {
            // Settings have the form `name=value`, and a link separates them with `;`.
            let is_set = |default: &str| {
                args.set
                    .iter()
                    .any(|own| own.split('=').next() == default.split('=').next())
            };
            let settings = DEFAULTS
                .into_iter()
                .filter(|default| !is_set(default))
                .chain(args.set.iter().map(String::as_str));
            let link = settings.fold(link_to_current(EMPTY) + NEW_CLUSTER, |link, setting| {
                link + ";" + setting
            });
            ConsoleRun::open(&read_link(&link)?)
        }
    };
    run.map_err(Failure::BadInput)
}

impl Console {
    /// Passes a line to the terminal, or the end of input if `line` is `None`, and advances the simulation until the
    /// terminal is ready for the next line.
    fn enter(&mut self, line: Option<&str>) -> Result<(), Failure> {
        // The terminal has no access to the disk, so it gets a copy of each file that the line may name.
        for word in line.unwrap_or_default().split([' ', '<', '=', '"', '\'']) {
            if !self.terminal.has_file(word)
                && Path::new(word).is_file()
                && let Ok(text) = read_text(Path::new(word))
            {
                self.terminal.write_file(word, text);
            }
        }
        match line {
            Some(line) => self.terminal.enter(line),
            None => self.terminal.end_input(),
        }
        self.play()
    }

    /// Advances the simulation and prints the output until the command is done. Interrupts a command that never ends.
    fn play(&mut self) -> Result<(), Failure> {
        // How long the current command has run, if it is one that never ends. Simulated time passes too fast for the
        // user to press Ctrl-C, so the console does it.
        let mut endless_us = 0;
        loop {
            self.terminal.poll(&mut self.run);
            self.print().map_err(Failure::stdout)?;
            if !self.terminal.is_busy() {
                return Ok(());
            }
            endless_us = if self.terminal.is_endless() {
                endless_us + STEP_US
            } else {
                0
            };
            if endless_us > ENDLESS_US {
                let other_way = if self.terminal.is_tool_endless() {
                    "--timeout-ms or --max-messages end a consumer in another way."
                } else {
                    "timeout SECONDS COMMAND sets another time."
                };
                eprintln!("partitura: Ctrl-C after 15 s. {other_way}");
                self.terminal.interrupt(&mut self.run);
            }
            self.run.wait(STEP_US);
        }
    }

    fn print(&mut self) -> io::Result<()> {
        for (stream, text) in self.terminal.take_output() {
            match stream {
                Stream::Echo if !self.echoes => {}
                Stream::Clear => {}
                Stream::Out | Stream::Echo => io::stdout().write_all(text.as_bytes())?,
                Stream::Err | Stream::Usage => io::stderr().write_all(text.as_bytes())?,
                Stream::Note => text
                    .lines()
                    .try_for_each(|line| writeln!(io::stderr(), "partitura: {line}"))?,
            }
            io::stdout().flush()?;
        }
        Ok(())
    }
}

/// Runs the interactive prompt, with history and tab completion.
fn interact(console: &Rc<RefCell<Console>>) -> Result<(), Failure> {
    let failure = |error: ReadlineError| Failure::BadInput(format!("the terminal: {error}"));
    let config = Config::builder()
        .auto_add_history(true)
        .completion_type(rustyline::CompletionType::List)
        .build();
    let mut editor = Editor::with_history(config, MemHistory::new()).map_err(failure)?;
    editor.set_helper(Some(TabCompleter(console.clone())));
    println!("The first broker is localhost:9092. Type help for the commands. Ctrl-D ends the console.");
    loop {
        let prompt = console.borrow().terminal.prompt();
        let typed = editor.readline(prompt.text());
        let console = &mut *console.borrow_mut();
        match typed {
            Ok(line) => console.enter(Some(&line))?,
            // Ctrl-D ends the input of a running command, and otherwise the console.
            Err(ReadlineError::Eof) if console.terminal.is_running() => console.enter(None)?,
            Err(ReadlineError::Eof) => return Ok(()),
            Err(ReadlineError::Interrupted) => {
                console.terminal.interrupt(&mut console.run);
                console.play()?;
            }
            Err(error) => return Err(failure(error)),
        }
        if console.terminal.has_exited() {
            return Ok(());
        }
    }
}

struct TabCompleter(Rc<RefCell<Console>>);

impl rustyline::completion::Completer for TabCompleter {
    type Candidate = String;

    fn complete(&self, line: &str, cursor: usize, _: &Context<'_>) -> rustyline::Result<(usize, Vec<String>)> {
        let console = self.0.borrow();
        let completion = console.terminal.complete(&line[..cursor], console.run.world());
        let start = line[..cursor].rfind([' ', ',', '/']).map_or(0, |index| index + 1);
        let candidates = if completion.choices.is_empty() {
            vec![completion.line[start..].to_owned()]
        } else {
            completion.choices
        };
        Ok((start, candidates))
    }
}

impl rustyline::hint::Hinter for TabCompleter {
    type Hint = String;
}

impl rustyline::highlight::Highlighter for TabCompleter {}
impl rustyline::validate::Validator for TabCompleter {}
impl rustyline::Helper for TabCompleter {}
