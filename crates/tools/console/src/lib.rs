//! A terminal with Kafka's command-line tools, for the simulated cluster. Options, tables, errors and exit statuses
//! match Kafka 4.4.0; `crates/tools/console/tests/console` compares them with recordings.
//!
//! **Invariant:** a tool only reads the world. Every change is an action on the [`Run`], so a link to the run replays
//! it.
//!
//! Start at [`Terminal`]. Each tool is a `tools::Tool` in its own file.

mod access;
mod attached;
mod broker_names;
mod call;
mod clock;
mod complete;
mod data_folder;
mod hash_order;
mod hosts;
mod job;
mod obsolete;
mod options;
mod prompt;
mod run;
mod screen;
mod shell;
mod subcommands;
mod table;
mod terminal;
mod thrown;
mod tools;
mod window;

pub use attached::{ConsoleEffects, ConsoleRun, LinkWriter, PlaybackConsole};
pub use clock::START_MS;
pub use complete::Completion;
pub use prompt::Prompt;
pub use run::Run;
pub use screen::Stream;
pub use terminal::Terminal;
pub use window::{
    AfterLine, CommandHistory, DroppedFile, OutputKind, OutputPart, Scrollback, TerminalWindow, examples, whole_lines,
};
