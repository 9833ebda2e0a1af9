//! `ls` and `which`. `ls` also shows Kafka's `bin` directory and the brokers' data directories.

use super::find_file;
use super::launch::{command_name, is_command};
use crate::call::Call;
use crate::hash_order::sorted;
use crate::thrown::{Outcome, Stop};
use crate::tools::TOOLS;

/// Runs `ls` on the first path, and ignores all options. It can list a broker's data, the `bin` and `config` folders of
/// a Kafka installation, and the user's own files.
pub(super) fn ls(call: &mut Call) -> Outcome {
    let path = call.words[1..].iter().find(|word| !word.starts_with('-'));
    let path = path.map_or(".", |path| path.trim_end_matches('*'));
    let names = match call.location.list(path, call.world()) {
        Some(names) => names,
        None if call.location.absolute(path).ends_with("/bin") => {
            let scripts = TOOLS.iter().filter(|tool| tool.name.starts_with("kafka-"));
            scripts.map(|tool| format!("{}.sh", tool.name)).collect()
        }
        None if call.location.absolute(path).ends_with("/config") => {
            ["consumer.properties", "producer.properties"].map(str::to_owned).into()
        }
        None if path == "." => call.files.keys().cloned().collect(),
        None if find_file(call.files, path).is_some() => vec![path.to_owned()],
        None => {
            let line = "This terminal has your own files, bin, and the brokers' data in /var/lib/kafka/data.";
            call.note(line);
            return Err(Stop::Exit(2));
        }
    };
    sorted(names).iter().for_each(|name| call.out(name));
    Ok(())
}

pub(super) fn which(call: &mut Call) -> Outcome {
    let name = call.words.last().filter(|name| is_command(name)).ok_or(Stop::Exit(1))?;
    let folder = if command_name(name).starts_with("kafka-") {
        "/opt/kafka"
    } else {
        "/usr"
    };
    call.out(&format!("{folder}/bin/{name}"));
    Ok(())
}
