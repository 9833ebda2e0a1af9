//! The fields that the player knows in each kind of recording. A recording with any other field is not played, because the
//! player would pass over that field in silence.
//!
//! A list is a text with one path for each field, such as `args.topic`. A `*` stands for any name. An object is known
//! as a whole, unless the list has a path into it.

use crate::file::{Kind, Recording};
use crate::program::{Needs, fields, items, text};
use serde_json::Value;
use std::collections::BTreeSet;

/// Fields of any recording or step that are only descriptions for a reader.
const DESCRIPTIONS: &str = "id title about shows note lesson questions runs runs_alike";

/// The known fields of one kind of recording.
struct Format {
    /// The fields of the recording itself.
    recording: &'static str,
    /// The fields of each step.
    any_step: &'static str,
    /// Further fields, each after the names of the steps that have them, separated by `|`.
    steps: &'static [(&'static str, &'static str)],
    /// Recorded observations that are not compared, as `step/path`. The report names them.
    not_compared: &'static str,
}

const REPLICATION: Format = Format {
    recording: "family cluster.brokers cluster.controllers cluster.process.roles settings results acknowledged_writes \
            acknowledged_but_gone_at_the_end",
    any_step: "at do check_at then.leader then.isr then.elr then.last_known_elr writes_accepted first_change_after_s",
    steps: &[],
    not_compared: "",
};

/// Recordings about logs and about share groups were recorded by one program. `times`, `show_ts` and `values` tell that
/// program what to put into `result`.
const LOG_AND_SHARE: Format = Format {
    recording: "area cluster.brokers cluster.broker_config",
    any_step: "do at_ms result topic partition name",
    steps: &[
        ("producer|consumer|share|topicConfig", "config"),
        ("createTopic", "config partitions rf replicas"),
        ("groupConfig", "config group"),
        ("shareOffsets", "group"),
        ("subscribe", "topics"),
        ("send", "records each show_ts"),
        ("poll", "ms want in_background values times"),
        ("commit|seek", "offset"),
        ("ack|ack_all_and_commitSync", "offset type"),
        ("offsets", "at"),
        ("deleteRecords", "before"),
        ("files|log_contents|start_broker|stop_broker|kill -9", "broker"),
        ("broker_log", "leader broker"),
        ("tool", "tool args"),
        ("tx|wait_until", "what"),
        ("wait", "ms"),
        ("note", "text"),
    ],
    not_compared: "*/took_ms broker_log/result defaults/result",
};

const TRANSACTIONS: Format = Format {
    recording: "cluster.brokers cluster.settings cluster.transaction_version clients topics.*.config topics.*.partitions \
            topics.*.replicas",
    any_step: "client call returns throws about_ms about_ms_after_kill still_waiting ends",
    steps: &[
        // These arguments repeat the settings in `clients`.
        ("new producer|new consumer", "args"),
        ("send", "args.partition args.key args.value not_awaited fails_in"),
        ("sendOffsetsToTransaction", "args.offsets args.meta"),
        ("assign|endOffsets|position|currentLag", "args.partitions"),
        ("committed", "args.partitions args.timeout_ms"),
        ("close", "args.timeout_ms"),
        ("commitSync", "args.offsets"),
        ("subscribe", "args.topics"),
        ("groupMetadata", "args.saved_as"),
        ("poll", "args.for_ms"),
        ("operator", "operator args.config args.topic args.txid exit times"),
        ("wait_ms", "wait_ms"),
        ("wait", "wait after between_ms tries"),
        (
            "look",
            "look transactions groups partitions.*.start partitions.*.end partitions.*.last_stable partitions.*.log \
             partitions.*.read_committed partitions.*.read_uncommitted partitions.*.producers",
        ),
    ],
    not_compared: "",
};

const NODES: Format = Format {
    recording: "cluster.nodes cluster.finalized",
    any_step: "do at_ms result topic partition name",
    steps: &[
        ("producer|consumer|share", "config"),
        ("createTopic", "config partitions replicas"),
        ("reassign", "replicas"),
        ("setConfig", "config broker"),
        ("getConfig", "keys"),
        ("committed|group", "group"),
        ("transaction", "id"),
        ("assign", "partitions"),
        ("send", "n key ts_from_now_ms"),
        ("poll", "ms want"),
        ("seek", "offset"),
        (
            "fetch",
            "broker offsets partition_max_bytes max_bytes min_bytes max_wait_ms",
        ),
        ("offsets", "at"),
        ("offsetsForTimes", "ms time"),
        ("deleteRecords", "before"),
        ("store", "read write read_takes_ms"),
        ("start_node", "node version config"),
        ("stop_node|erase_disk|node_log", "node"),
        ("old_client", "client"),
        ("tool", "line to"),
        ("tx|wait_until", "what"),
        ("wait", "ms"),
        ("note", "text"),
    ],
    not_compared: "*/took_ms node_log/result client_log/result",
};

const STREAMS: Format = Format {
    recording: "part version setup seen",
    any_step: "do",
    steps: &[
        (
            "send",
            "topic count rate keys values partition event_seconds event_seconds_from event_seconds_to \
             seconds_ahead_of_clock",
        ),
        ("start|stop|stop-and-leave|kill", "who"),
        ("add-partitions", "topic to"),
        ("wait", "seconds until"),
        ("look", "name"),
    ],
    not_compared: "",
};

const CONNECT: Format = Format {
    recording: "part version setup seen",
    any_step: "do",
    steps: &[
        ("send", "count"),
        ("start|stop|kill", "who"),
        ("wait", "seconds until"),
        ("look", "name"),
    ],
    not_compared: "",
};

const MIRROR: Format = Format {
    recording: "part version setup seen",
    any_step: "do topic region",
    steps: &[
        ("send", "rate seconds keys values count transactions abort group"),
        ("start|stop|kill", "who"),
        ("commit", "offsets"),
        ("add-partitions", "to"),
        ("note-pairs", "every below"),
        ("sample", "from_second"),
        ("wait", "seconds"),
        ("look", "name"),
    ],
    not_compared: "",
};

/// The player of other brokers checks its steps itself, because their fields depend on the product.
const OTHER_BROKERS: Format = Format {
    recording: "broker version client setup order",
    any_step: "*",
    steps: &[],
    not_compared: "",
};

const SECURITY: Format = Format {
    recording: "client",
    any_step: "",
    steps: &[
        ("operator", "operator user password topics group fed acls"),
        (
            "start",
            "start role user password topics group regex assign config pause_ms input output \
             connections.max.reauth.ms",
        ),
        ("stop", "stop"),
        (
            "watch_s",
            "watch_s sees.*.errors sees.*.last_s sees.*.records sees.*.ended",
        ),
        ("look", "look.log look.read look.succeeded"),
    ],
    not_compared: "watch_s/requests watch_s/sees.*.first_s watch_s/sees.*.sent watch_s/sees.*.succeeded \
                   watch_s/sees.*.failed watch_s/sees.*.notes watch_s/sees.*.log look/look.offsets",
};

impl Format {
    fn of(kind: Kind) -> &'static Self {
        match kind {
            Kind::Replication => &REPLICATION,
            Kind::Share | Kind::Log => &LOG_AND_SHARE,
            Kind::Transactions => &TRANSACTIONS,
            Kind::Tiered | Kind::Upgrades => &NODES,
            Kind::Streams => &STREAMS,
            Kind::Connect => &CONNECT,
            Kind::Mirror => &MIRROR,
            Kind::RabbitMq | Kind::Pulsar => &OTHER_BROKERS,
            Kind::Security => &SECURITY,
        }
    }

    /// The paths that a step of this name may have.
    fn paths_of(&self, step: &str) -> Vec<&'static str> {
        let has_name = |names: &str| names.split('|').any(|name| name == step);
        let own = self.steps.iter().filter(|(names, _)| has_name(names));
        let lists = own.map(|(_, paths)| *paths).chain([self.any_step, DESCRIPTIONS]);
        let not_compared = self.not_compared_in(step).map(|(_, path)| path);
        lists.flat_map(str::split_whitespace).chain(not_compared).collect()
    }

    /// The entries of `not_compared` for a step of this name, each with its path.
    fn not_compared_in(&self, step: &str) -> impl Iterator<Item = (&'static str, &'static str)> {
        self.not_compared.split_whitespace().filter_map(move |entry| {
            let (name, path) = entry.split_once('/')?;
            (name == "*" || name == step).then_some((entry, path))
        })
    }
}

/// The value of a step's `do` or `call`, or else the field that tells its kind.
fn name_of(step: &Value) -> &str {
    let kinds = ["look", "operator", "start", "stop", "watch_s", "wait_ms", "wait"];
    let kind = kinds.into_iter().find(|field| step.get(field).is_some());
    let named = step.get("do").or(step.get("call"));
    named.map(text).or(kind).unwrap_or_default()
}

/// Fails with the first field of the recording that the player does not know.
pub(crate) fn check(recording: &Recording) -> Result<(), Needs> {
    let format = Format::of(recording.kind);
    let lists = [format.recording, DESCRIPTIONS, "steps"];
    let paths: Vec<&str> = lists.into_iter().flat_map(str::split_whitespace).collect();
    if let Some(field) = unknown_field(&recording.content, &paths) {
        return Err(format!("the field {field}"));
    }
    for step in items(&recording.content["steps"]) {
        let name = name_of(step);
        if let Some(field) = unknown_field(step, &format.paths_of(name)) {
            return Err(format!("the field {field} in the step {name}"));
        }
    }
    Ok(())
}

/// The path of the first field of an object that none of the `paths` covers.
fn unknown_field(object: &Value, paths: &[&str]) -> Option<String> {
    fields(object).find_map(|(name, value)| {
        if paths.iter().any(|path| path == name || *path == "*") {
            return None;
        }
        let inner: Vec<&str> = paths.iter().filter_map(|path| below(path, name)).collect();
        if inner.is_empty() {
            return Some(name.clone());
        }
        unknown_field(value, &inner).map(|field| format!("{name}.{field}"))
    })
}

/// The rest of a path that leads into the field `name`.
fn below<'p>(path: &'p str, name: &str) -> Option<&'p str> {
    path.strip_prefix(name).or(path.strip_prefix('*'))?.strip_prefix('.')
}

fn has_field(object: &Value, path: &str) -> bool {
    fields(object).any(|(name, value)| name == path || below(path, name).is_some_and(|rest| has_field(value, rest)))
}

/// The observations of the recording that the player does not compare, as `step/path`.
pub(crate) fn not_compared(recording: &Recording) -> BTreeSet<&'static str> {
    let format = Format::of(recording.kind);
    let mut found = BTreeSet::new();
    for step in items(&recording.content["steps"]) {
        let entries = format.not_compared_in(name_of(step));
        found.extend(
            entries
                .filter(|(_, path)| has_field(step, path))
                .map(|(entry, _)| entry),
        );
    }
    found
}
