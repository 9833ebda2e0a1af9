//! Public incidents, played small, and other tests that are only a scenario and its numbers. Each file in `incidents/`
//! has the right outcome at its top, and as checkpoints.

use partitura_lesson::Scenario;
use rayon::prelude::*;
use std::fs;
use std::path::{Path, PathBuf};

fn failures(file: &Path) -> Vec<String> {
    let name = file.file_name().unwrap().to_string_lossy();
    let scenario = match Scenario::parse(&fs::read_to_string(file).unwrap()) {
        Ok(scenario) => scenario,
        Err(errors) => return vec![format!("{name}: {errors}")],
    };
    let of_steps = scenario.steps.iter().map(|step| step.checkpoints.len());
    let of_variants = scenario.variants.iter().map(|variant| variant.checkpoints.len());
    if of_steps.chain(of_variants).sum::<usize>() == 0 {
        return vec![format!("{name}: no checkpoint states the outcome")];
    }
    let failures = scenario.verify().err().unwrap_or_default();
    failures.iter().map(|failure| format!("{name}:{failure}")).collect()
}

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/tests/incidents");

#[test]
fn an_incident_has_the_right_outcome() {
    assert_eq!(failures(&Path::new(FOLDER).join("constant-key.toml")), [""; 0]);
}

mod sweep {
    use super::*;

    #[test]
    fn each_incident_has_the_right_outcome() {
        let files = fs::read_dir(FOLDER).unwrap().map(|entry| entry.unwrap().path());
        let files: Vec<PathBuf> = files.collect();
        assert!(!files.is_empty());
        let failures: Vec<String> = files.par_iter().flat_map_iter(|file| failures(file)).collect();
        assert!(failures.is_empty(), "{}", failures.join("\n"));
    }
}
