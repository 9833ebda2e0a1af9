//! `kafka-features` (`FeatureCommand`).

use super::{Tool, message_and_trace, option_error_with_trace};
use crate::call::Call;
use crate::subcommands::Syntax;
use crate::thrown::{JavaException, Outcome, Stop};
use partitura_engine::base::NodeId;
use partitura_engine::base::ShortMap;
use partitura_engine::command::{AdminCall, Fields};
use partitura_engine::server::controller::Controller;
use partitura_engine::wire::{
    AdminApi, Feature, KafkaVersion, METADATA_VERSIONS, UpgradeType, metadata_level, metadata_name,
};
use tiny_sort::stable::sort_by_key;

pub(super) static TOOL: Tool = Tool {
    name: "kafka-features",
    about: "shows and changes the feature levels of the cluster",
    options: "describe                             the levels, and those that a node supports; also with --node-id
upgrade --release-version 4.4        finalizes an upgrade; also with --feature NAME=LEVEL, or --dry-run
downgrade --feature NAME=LEVEL       lowers a level, if no metadata is lost
disable --feature NAME               switches a feature off
version-mapping --release-version 4.0  the levels of a release",
    syntax: Some(&SYNTAX),
    report_option_error: option_error_with_trace,
    report: message_and_trace,
    run,
};

static SYNTAX: Syntax = Syntax {
    program: "kafka-features",
    usage: "[--bootstrap-server BOOTSTRAP_SERVER]|[--bootstrap-controller BOOTSTRAP_CONTROLLER]|\
        [--command-config COMMAND_CONFIG]|{describe,upgrade,downgrade,disable,version-mapping,feature-dependencies}|...",
    before: "",
    commands: &[
        ("describe", "[--node-id NODE_ID]"),
        (
            "upgrade",
            "[--metadata METADATA]|[--release-version RELEASE_VERSION]|[--feature FEATURE]|[--dry-run]",
        ),
        (
            "downgrade",
            "[--metadata METADATA]|[--release-version RELEASE_VERSION]|[--feature FEATURE]|[--unsafe]|[--dry-run]",
        ),
        ("disable", "[--feature FEATURE]|[--unsafe]|[--dry-run]"),
        ("version-mapping", "[--release-version RELEASE_VERSION]"),
        ("feature-dependencies", "--feature FEATURE"),
    ],
};

/// The requested level of each feature, by name. A name may be that of an unknown feature.
type Levels = ShortMap<String, u8>;

/// Runs the subcommand of `kafka-features`. The first two need no cluster. `terse` prints one line, and fails.
fn run(call: &mut Call) -> Outcome {
    match SYNTAX.parse(call)? {
        "version-mapping" => version_mapping(call),
        "feature-dependencies" => dependencies(call),
        _ if call.options.among("bootstrap-server bootstrap-controller").is_empty() => terse(
            call,
            "You must specify either --bootstrap-controller or --bootstrap-server.",
        ),
        "describe" => call.connect().and_then(|()| describe(call)),
        command => {
            call.connect()?;
            call.need_permission(AdminApi::UpdateFeatures, "")?;
            update(call, command)
        }
    }
}

fn terse<T>(call: &Call, line: &str) -> Outcome<T> {
    call.err(line);
    Err(Stop::Exit(1))
}

fn release_level(call: &Call, name: &str) -> Outcome<u8> {
    let unknown = format!("Unknown metadata.version '{name}'. Supported metadata.version are: {METADATA_VERSIONS}");
    metadata_level(name).map_or_else(|| terse(call, &unknown), Ok)
}

/// Parses the values of `--feature`. `has_level` is false for `disable`, which takes bare names and means level 0.
fn named_levels(call: &Call, has_level: bool) -> Outcome<Levels> {
    let mut levels = Levels::new();
    for text in call.options.values("feature") {
        let named = match text.split_once('=') {
            _ if !has_level => Some((&*text, 0)),
            Some((name, level)) => level.trim().parse().ok().map(|level| (name.trim(), level)),
            None => None,
        };
        let Some((name, level)) = named else {
            return Err(Stop::Unsupported(format!(
                "A feature is a name and a level of 0 to 255, such as group.version=1, and not {text}."
            )));
        };
        levels.insert(name.to_owned(), level);
    }
    Ok(levels)
}

fn version_mapping(call: &Call) -> Outcome {
    use Feature::{EligibleLeaders, Group, Kraft, Share, Streams, Transaction};
    let name = call.options.value("release-version")?.unwrap_or("4.4-IV2".to_owned());
    let metadata = release_level(call, &name)?;
    call.out(&format!("metadata.version={metadata} ({name})"));
    for feature in [Kraft, Transaction, Group, EligibleLeaders, Share, Streams] {
        call.out(&format!("{}={}", feature.name(), feature.level_at(metadata)));
    }
    Ok(())
}

fn dependencies(call: &Call) -> Outcome {
    for (name, level) in named_levels(call, true)? {
        let known = Feature::named(&name).filter(|feature| KafkaVersion::V4_4.supported(*feature).contains(&level));
        call.out(&match known.map(|feature| feature.required_metadata_level(level)) {
            None => return Err(Stop::Unsupported(format!("Kafka 4.4 has no level {level} of {name}."))),
            Some(None) => format!("{name}={level} has no dependencies."),
            Some(Some(needed)) => {
                let release = metadata_name(needed).unwrap_or_default();
                format!("{name}={level} requires:\n    metadata.version={needed} ({release})")
            }
        });
    }
    Ok(())
}

/// Prints the finalized level of each feature, and the range that the queried node's own Kafka version supports.
fn describe(call: &Call) -> Outcome {
    let world = call.world();
    let id = call.options.number("node-id")?;
    // The node that answers is that of `--node-id`, or else the active controller or the connected broker. The epoch of
    // the features is its metadata offset.
    let (version, levels, epoch) = if call.options.has("bootstrap-controller") {
        call.need_controller("describeFeatures")?;
        let is_named = |one: &&Controller| id == Some(world.setup().controller_id(one.number()).into());
        let is_running = |one: &&Controller| world.is_alive(NodeId::Controller(one.number()));
        let controller = if id.is_some() {
            world.controllers().filter(is_running).find(is_named)
        } else {
            world.quorum_leader()
        };
        let controller = controller.ok_or(Stop::Wait {
            why: "No controller with that id runs.".to_owned(),
            call: "describeFeatures",
        })?;
        (controller.version(), controller.features(), controller.image().offset)
    } else {
        let broker = id.map_or(Some(call.broker), |id| call.registered(id));
        let broker = broker
            .and_then(|broker| world.running_broker(broker))
            .ok_or(Stop::Wait {
                why: "No broker with that id runs.".to_owned(),
                call: "describeFeatures",
            })?;
        (broker.version(), broker.features(), broker.image().offset)
    };
    let mut by_name = Feature::ALL.map(|feature| (feature.name(), feature));
    sort_by_key(&mut by_name, |(name, _)| *name);
    for (name, feature) in by_name {
        let (min, max) = version.supported(feature).into_inner();
        // A level of `metadata.version` is printed by its name, such as `4.0-IV3`.
        let [min, max_text, finalized] = [min, max, levels.seen_by(version, feature)].map(|level| match feature {
            Feature::Metadata => metadata_name(level).map_or(format!("UNKNOWN {level}"), str::to_owned),
            _ => level.to_string(),
        });
        // A feature that this Kafka version does not have is left out.
        if max > 0 {
            call.out(&format!(
                "Feature: {name:40}  SupportedMinVersion: {min:15}  SupportedMaxVersion: {max_text:15}  \
                 FinalizedVersionLevel: {finalized:15}  Epoch: {epoch}"
            ));
        }
    }
    Ok(())
}

/// Returns the level to set for each feature: those that the options name, or all those of a release.
fn wanted_levels(call: &Call, command: &str) -> Outcome<Levels> {
    let has_level = command != "disable";
    let mut levels = named_levels(call, has_level)?;
    if let Some(name) = call.options.value("metadata")? {
        call.out(" `metadata` flag is deprecated and may be removed in a future release.");
        levels.insert(Feature::Metadata.name().to_owned(), release_level(call, &name)?);
    }
    match call.options.value("release-version")? {
        Some(_) if !levels.is_empty() => terse(call, "Can not specify `release-version` with other feature flags."),
        Some(name) => {
            let metadata = release_level(call, &name)?;
            let all = Feature::ALL.map(|feature| (feature.name().to_owned(), feature.level_at(metadata)));
            // Level 0 turns a feature off, so an upgrade leaves it out.
            let is_requested = |(_, level): &(String, u8)| *level > 0 || command != "upgrade";
            Ok(all.into_iter().filter(is_requested).collect())
        }
        None if levels.is_empty() => Err(JavaException::illegal("Feature updates can not be null or empty.").into()),
        None => Ok(levels),
    }
}

/// Runs `upgrade`, `downgrade` or `disable`, and prints the result for each feature.
fn update(call: &mut Call, command: &str) -> Outcome {
    let wanted = wanted_levels(call, command)?;
    let kind = match command {
        "upgrade" => UpgradeType::Upgrade,
        _ if call.options.has("unsafe") => UpgradeType::UnsafeDowngrade,
        _ => UpgradeType::Downgrade,
    };
    call.need_controller("updateFeatures")?;
    // The message for each feature that the controller would refuse. A dry run prints them without sending anything.
    let refusals = call.world().refused_features(kind, &wanted).ok_or(Stop::Exit(1))?;

    let is_dry_run = call.options.has("dry-run");
    let mut fields = Fields::default();
    for (name, level) in wanted.iter().filter(|(name, _)| Feature::named(name).is_some()) {
        fields.set(name, level);
    }
    // `fields` leaves out unknown features. If such a feature fails the whole update, the others must not be sent: the
    // controller would not see it, and would apply them.
    let are_all_known = fields.0.len() == wanted.len();
    let is_any_accepted = refusals.len() < wanted.len();
    if !is_dry_run && (are_all_known || is_any_accepted) {
        // The errors are in `refusals` already.
        _ = call.try_admin(AdminCall::UpdateFeatures, kind.name(), fields)?;
    }

    for (name, level) in wanted.iter() {
        let to = if command == "disable" {
            String::new()
        } else {
            format!(" to {level}")
        };
        call.out(&match (refusals.get(name), is_dry_run) {
            (Some(reason), true) => format!("Can not {command} {name}{to}. {reason}"),
            (Some(reason), false) => format!("Could not {command} {name}{to}. {reason}"),
            (None, true) => format!("{name} can be {command}d{to}."),
            (None, false) => format!("{name} was {command}d{to}."),
        });
    }
    match refusals.len() {
        0 => Ok(()),
        failed => terse(call, &format!("{failed} out of {} operation(s) failed.", wanted.len())),
    }
}
