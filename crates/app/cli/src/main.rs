//! The Partitura CLI: runs and checks scenarios, hashes keys, and analyses key dumps.

mod challenge;
mod check;
mod console;
mod encoding;
mod end;
mod export;
mod hash;
mod import;
mod input;
mod keys;
mod mark;
mod picture;
mod run;
mod serve;
mod size;
mod steps;
mod storm;
mod table;

use clap::{Parser, Subcommand};
use std::process::ExitCode;

/// mimalloc replaces the system allocator. Each simulated message is a small allocation, and with the system allocator
/// these take a tenth of a run's instructions.
#[global_allocator]
static ALLOCATOR: mimalloc::MiMalloc = mimalloc::MiMalloc;

/// A simulated Apache Kafka, with the same engine as the web app
///
/// Exit status: 0 on success, 1 if a check fails, 2 on invalid input.
#[derive(Debug, Parser)]
#[command(name = "partitura", version, propagate_version = true)]
struct Cli {
    #[command(subcommand)]
    command: Command,
}

#[derive(Debug, Subcommand)]
enum Command {
    Run(run::Args),
    Serve(serve::Args),
    Console(console::Args),
    Check(check::Args),
    Challenge(challenge::Args),
    Mark(mark::Args),
    Steps(steps::Args),
    Picture(picture::Args),
    Hash(hash::Args),
    Keys(keys::Args),
    Import(import::Args),
    Size(size::Args),
    Export(export::Args),
    Storm(storm::Args),
}

fn main() -> ExitCode {
    let done = match Cli::parse().command {
        Command::Run(args) => run::run(&args),
        Command::Serve(args) => serve::serve(&args),
        Command::Console(args) => console::console(&args),
        Command::Check(args) => check::check(&args),
        Command::Challenge(args) => challenge::challenge(&args),
        Command::Mark(args) => mark::mark(&args),
        Command::Steps(args) => steps::steps(&args),
        Command::Picture(args) => picture::picture(&args),
        Command::Hash(args) => hash::hash(&args),
        Command::Keys(args) => keys::keys(&args),
        Command::Import(args) => import::import(&args),
        Command::Size(args) => size::size(&args),
        Command::Export(args) => export::export(&args),
        Command::Storm(args) => storm::storm(&args),
    };
    end::exit_code(done)
}
