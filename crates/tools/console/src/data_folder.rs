//! Simulates the files in the brokers' log directories. Any path whose last folder is named after a partition resolves
//! to that partition.

use crate::broker_names::BrokerNames;
use crate::shell::pattern;
use partitura_engine::base::{BrokerId, Offset, PartitionId};
use partitura_engine::log::Log;
use partitura_engine::sim::World;
use regex_lite::Regex;
use std::sync::LazyLock;

const EPOCHS_FILE: &str = "leader-epoch-checkpoint";

/// The environment in which a command runs: its container, its working directory, and the broker names in use.
#[derive(Debug, Clone, Default)]
pub(crate) struct Location {
    /// The container of `docker exec`.
    pub(crate) container: Option<String>,
    /// The working directory.
    pub(crate) folder: String,
    pub(crate) names: BrokerNames,
}

impl Location {
    /// Resolves `path` against the working directory, to a normalised absolute path with `/` as the separator.
    pub(crate) fn absolute(&self, path: &str) -> String {
        let is_absolute = path.starts_with(['/', '~']) || path.contains(':');
        let start = if is_absolute { "" } else { &self.folder };
        let mut names = Vec::new();
        for name in start.split('/').chain(path.split(['/', '\\'])) {
            match name {
                "" | "." => {}
                ".." => _ = names.pop(),
                _ => names.push(name),
            }
        }
        format!("/{}", names.join("/"))
    }

    /// Returns the broker that `path` names, or else the broker of the container.
    fn broker(&self, path: &str, world: &World) -> Option<BrokerId> {
        static NUMBER: LazyLock<Regex> = LazyLock::new(|| pattern(r"/(?:data|kafka|logs|broker)[a-z-]*(\d+)/"));
        let of_path = NUMBER
            .captures(&format!("{path}/"))
            .map(|found| format!("kafka{}", &found[1]));
        match of_path {
            // The folders have their own numbers, whatever the containers are called.
            Some(name) => BrokerNames::default().broker(&name, world),
            None => self.names.broker(self.container.as_ref()?, world),
        }
    }

    /// Returns the broker and the log for the absolute path of a partition's folder. The broker defaults to the leader
    /// if neither path nor container names one. `None` if there is no such replica.
    pub(crate) fn log<'w>(&self, folder: &str, world: &'w World) -> Option<(BrokerId, &'w Log)> {
        let (parent, name) = folder.rsplit_once('/')?;
        let (topic, index) = name.rsplit_once('-')?;
        let id = world.metadata().topic(topic)?.0.partition_at(index.parse().ok()?);
        let state = world.metadata().partitions.get(&id)?;
        let broker = self
            .broker(parent, world)
            .or(state.leader)
            .or(state.replicas.first().copied())?;
        Some((broker, world.replica_at(broker, id)?.log()))
    }

    /// Returns the contents of the `leader-epoch-checkpoint` at `path`: a version, a count, and the start offset of
    /// each epoch. `None` for any other path.
    pub(crate) fn leader_epochs(&self, path: &str, world: &World) -> Option<String> {
        let path = self.absolute(path);
        let (_, log) = self.log(path.strip_suffix(EPOCHS_FILE)?.strip_suffix('/')?, world)?;
        let starts = log.epochs().starts();
        let lines = starts.iter().map(|(epoch, offset)| format!("{epoch} {offset}\n"));
        Some(lines.fold(format!("0\n{}\n", starts.len()), |text, line| text + &line))
    }

    /// Lists a partition's folder, or a folder that looks like a broker's log directory. Returns `None` for other
    /// paths.
    pub(crate) fn list(&self, path: &str, world: &World) -> Option<Vec<String>> {
        // Matches the usual names of log directories, such as `/data-1` and `/kraft-combined-logs`.
        static DATA: LazyLock<Regex> = LazyLock::new(|| pattern(r"/(data|(kafka|kraft)-[a-z-]*logs?)[-\d]*$"));
        let folder = self.absolute(path);
        if let Some((_, log)) = self.log(&folder, world) {
            let files = |base: Offset| ["index", "log", "timeindex"].map(|ending| format!("{base:020}.{ending}"));
            let names = log.segments().iter().flat_map(|segment| files(segment.base));
            return Some(names.chain([EPOCHS_FILE.to_owned()]).collect());
        }
        // This lookup has a side effect: the first use of a container's name decides how such names are numbered. So it
        // comes before the early return.
        let broker = self.broker(&folder, world);
        if !DATA.is_match(&folder) {
            return None;
        }
        // A log directory has a folder for each replica of its broker. If no broker is named, list all partitions.
        let is_there =
            |id: &PartitionId| broker.is_none_or(|one| world.metadata().partitions[id].replicas.contains(&one));
        let partitions = world.metadata().partitions.keys().copied().filter(is_there);
        Some(partitions.map(|id| world.names().partition(id)).collect())
    }
}

/// Returns the names that can follow `path`, for tab completion. Folders end in `/`.
pub(crate) fn names_in(world: &World, path: &str) -> Vec<String> {
    let names = match path {
        "" => Vec::new(),
        "/" => vec!["var".to_owned()],
        "/var/" => vec!["lib".to_owned()],
        "/var/lib/" => vec!["kafka".to_owned()],
        "/var/lib/kafka/" => {
            let ids = (1..=world.setup().brokers).map(|broker| world.setup().broker_ids.of(BrokerId(broker)));
            ids.map(|id| format!("data-{id}")).collect()
        }
        _ => Location::default().list(path, world).unwrap_or_default(),
    };
    // The name of a segment file is its base offset, padded with zeros to 20 digits.
    let is_file = |name: &str| name.starts_with("0000") || name == EPOCHS_FILE;
    names
        .into_iter()
        .map(|name| if is_file(&name) { name } else { name + "/" })
        .collect()
}
