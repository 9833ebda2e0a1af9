//! Runs the Java program in `tests/clients/java/driver`, which starts the brokers and plays a plan on them.

use crate::Result;
use crate::experiment::Experiment;
use crate::history::History;
use crate::plan::Plan;
use std::fs;
use std::path::Path;
use std::process::{Command, Stdio};

const PLAN: &str = "plan.json";
const HISTORY: &str = "history.json";
const FINGERPRINT: &str = "fingerprint.txt";

/// The installed driver.
pub(crate) struct Driver {
    /// The arguments of `java`, up to the name of a class.
    java_arguments: Vec<String>,
}

impl Driver {
    /// Fetches Kafka's jars if they are missing, and compiles the driver.
    pub(crate) fn install() -> Result<Self> {
        eprintln!("Fetching Kafka, and compiling the driver");
        let output = Command::new("python3")
            .args(["-B", "tests/clients/install.py"])
            .output();
        let output = output.map_err(|error| format!("`python3` does not start ({error}): install Python 3."))?;
        if !output.status.success() {
            return Err(String::from_utf8_lossy(&output.stderr).trim().into());
        }
        // The script prints the command that starts Java, one word per line. The first is the program itself.
        let java_arguments = String::from_utf8(output.stdout)?
            .lines()
            .skip(1)
            .map(str::to_owned)
            .collect();
        Ok(Self { java_arguments })
    }

    /// Plays a plan on a new cluster of real Kafka, through the Java driver. `folder` is emptied, and then gets the
    /// plan, the history of the run, and a fingerprint by which [`last_run`] recognises the scenario.
    pub(crate) fn play(&self, experiment: &Experiment, plan: &Plan, folder: &Path) -> Result<()> {
        if folder.exists() {
            fs::remove_dir_all(folder)?;
        }
        fs::create_dir_all(folder)?;
        fs::write(folder.join(PLAN), serde_json::to_vec(plan)?)?;

        let mut child = Command::new("java")
            .args(&self.java_arguments)
            .args(["-Xms512m", "-Xmx2g", "driver.Main"])
            .args([folder.join(PLAN), folder.join(HISTORY)])
            .stdin(Stdio::piped())
            .spawn()?;
        // The driver stops its brokers when its standard input closes. `wait` would close it at once, so hold it here.
        let _pipe = child.stdin.take();
        if !child.wait()?.success() {
            return Err("the driver failed: see above".into());
        }
        Ok(fs::write(
            folder.join(FINGERPRINT),
            experiment.scenario.fingerprint().to_string(),
        )?)
    }
}

/// Reads the input and the output of an experiment's last real run.
pub(crate) fn last_run(experiment: &Experiment, folder: &Path) -> Result<(Plan, History)> {
    if fs::read_to_string(folder.join(FINGERPRINT)).ok() != Some(experiment.scenario.fingerprint().to_string()) {
        return Err(format!("{} has no finished run of this scenario", folder.display()).into());
    }
    let plan = serde_json::from_slice(&fs::read(folder.join(PLAN))?)?;
    let history = serde_json::from_slice(&fs::read(folder.join(HISTORY))?)?;
    Ok((plan, history))
}
