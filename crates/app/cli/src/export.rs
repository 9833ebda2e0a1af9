//! `partitura export`: writes a design as files for a real Kafka.

use crate::end::Failure;
use crate::input::{check_not_overwritten, fragment_of_argument, read_link, read_scenario};
use partitura_export::{DesignFile, cluster_files, design_files};
use partitura_run::Run;
use std::io::{self, Write as _};
use std::path::{Path, PathBuf};

/// Export a design as scripts and configs for a real Kafka cluster
///
/// Writes create-topics.sh, compose.yaml, grant-rights.sh (minimal ACLs), and a .properties file for each topic's
/// producers and each group. A scenario file exports its initial state; a link exports the state at the linked time.
#[derive(Debug, clap::Args)]
#[command(after_help = "Example: partitura export examples/shop.toml --to shop")]
pub(crate) struct Args {
    /// Scenario file or quoted share link
    #[arg(value_name = "FILE|LINK")]
    file: PathBuf,
    /// Output directory, created if missing
    #[arg(long, value_name = "DIR")]
    to: PathBuf,
    /// Overwrite existing files
    #[arg(long)]
    force: bool,
}

/// Runs `partitura export`: writes a design as files for a real cluster, and lists them. Overwrites none without
/// `--force`.
pub(crate) fn export(args: &Args) -> Result<(), Failure> {
    let files = files_of(&args.file)?;
    let mut paths = files.iter().map(|file| args.to.join(&file.name));
    paths
        .clone()
        .try_for_each(|path| check_not_overwritten(&args.file, &path))?;
    if !args.force
        && let Some(path) = paths.find(|path| path.exists())
    {
        return Err(Failure::BadInput(format!(
            "{} exists: choose another folder, or add --force",
            path.display()
        )));
    }
    std::fs::create_dir_all(&args.to).map_err(|error| Failure::writing(&args.to.display().to_string(), error))?;
    let mut listing = String::new();
    for file in &files {
        let path = args.to.join(&file.name);
        std::fs::write(&path, &file.text).map_err(|error| Failure::writing(&path.display().to_string(), error))?;
        listing += &format!("{}: {}\n", path.display(), file.about);
    }
    io::stdout().write_all(listing.as_bytes()).map_err(Failure::stdout)
}

fn files_of(source: &Path) -> Result<Vec<DesignFile>, Failure> {
    let Some(fragment) = fragment_of_argument(source) else {
        return Ok(design_files(&read_scenario(source)?.setup));
    };
    let link = read_link(fragment)?;
    let mut run = Run::open(link.plan(link.lesson())).map_err(Failure::BadInput)?;
    // If the link has no time, the run continues until a second after its last action, so that the action takes effect.
    let after_actions = link.actions.last().map(|action| action.at_us + 1_000_000);
    let until_us = link.at_us.or(after_actions).unwrap_or(0);
    while !run.advance_to(until_us, || true) {}
    Ok(cluster_files(&run.design(), &run.dynamic_configs()))
}
