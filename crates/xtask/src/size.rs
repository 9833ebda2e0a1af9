//! The size of the download: the wasm, the scripts and the styles, compressed as by a host.

use crate::Outcome;
use crate::dist::{WORKER, files_in};
use crate::run::read;
use crate::tally::Tally;
use std::fs;
use std::path::Path;
use std::process::Command;

/// The largest size of the app, in bytes of brotli. Lessons do not count, because each of them is loaded only when it
/// is opened.
const LIMIT: u64 = 1_120_000;
/// The largest size of `static/tools` and the service worker, in bytes of brotli. The app starts without them.
const ON_DEMAND_LIMIT: u64 = 150_000;
const COUNTED: &[&str] = &[".wasm", ".js", ".css"];
/// Compresses with Node.js, whose brotli has the best quality by default. A Rust library would have to be compiled
/// first.
const COMPRESS: &str = "\
const { brotliCompressSync } = require('zlib'), { readFileSync } = require('fs');
for (const file of process.argv.slice(1)) console.log(brotliCompressSync(readFileSync(file)).length);";

/// Prints the size of each file, and the totals of the first download and of the tools. Fails if one is above its limit.
pub(crate) fn check(dist: &Path) -> Outcome<Tally> {
    let first = weigh(dist)?;
    let on_demand = weigh_files(dist, is_on_demand, "on demand")?;
    for (what, size, limit) in [("first", first, LIMIT), ("on-demand", on_demand, ON_DEMAND_LIMIT)] {
        if size > limit {
            return Err(format!(
                "The {what} download is {size} bytes, the limit is {limit}: see what has grown, with `cargo xtask build` before and after."
            ));
        }
    }
    Ok(Tally::one(true))
}

/// Prints the size of each file that the app needs to start, and returns the total in bytes of brotli.
pub(crate) fn weigh(dist: &Path) -> Outcome<u64> {
    weigh_files(dist, is_first, "in the first download")
}

fn is_first(name: &str) -> bool {
    !is_on_demand(name) && COUNTED.iter().any(|extension| name.ends_with(extension))
}

fn is_on_demand(name: &str) -> bool {
    name.starts_with("tools-") || name == WORKER
}

fn weigh_files(dist: &Path, counts: fn(&str) -> bool, total: &str) -> Outcome<u64> {
    let mut files = files_in(dist)?;
    files.retain(|file| counts(&file.to_string_lossy()));
    let packed = read(
        Command::new("node")
            .args(["-e", COMPRESS])
            .args(files.iter().map(|file| dist.join(file))),
    );
    let packed = packed.ok_or("Node.js is missing or does not start: it compresses the files to weigh them.")?;
    let packed: Vec<u64> = packed.lines().filter_map(|size| size.parse().ok()).collect();
    if packed.len() != files.len() {
        return Err(format!(
            "Node.js has weighed {} of {} files.",
            packed.len(),
            files.len()
        ));
    }

    let line = |raw: u64, packed: u64, name: &str| {
        println!(
            "  {:>8.1} KB  {:>7.1} KB brotli  {name}",
            raw as f64 / 1e3,
            packed as f64 / 1e3
        );
    };
    let (mut raw_sum, mut packed_sum) = (0, 0);
    for (file, packed) in files.iter().zip(packed) {
        let raw = fs::metadata(dist.join(file)).map_err(|e| format!("{} cannot be read: {e}.", file.display()))?;
        line(raw.len(), packed, &file.display().to_string());
        raw_sum += raw.len();
        packed_sum += packed;
    }
    line(raw_sum, packed_sum, total);
    Ok(packed_sum)
}
