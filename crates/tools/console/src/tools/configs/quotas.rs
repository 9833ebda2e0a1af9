//! `kafka-configs` for users, clients and IP addresses: quotas and SCRAM credentials.

use super::{Entity, illegal};
use crate::call::Call;
use crate::hash_order::{bucket, sorted};
use crate::thrown::{JavaException, Outcome};
use partitura_engine::command::Fields;
use partitura_engine::server::coordinator::partition_for::java_hash;
use partitura_engine::wire::{AdminApi, as_double, is_quota_of, parse_rounded_away_from_zero, unescape_entity_name};
use partitura_format::joined;
use tiny_sort::stable::sort_by_key;

/// The names of the quota and credential configs, in the iteration order of the real tool's `HashMap`.
const QUOTAS: [&str; 6] = [
    "consumer_byte_rate",
    "controller_mutation_rate",
    "request_percentage",
    "producer_byte_rate",
    "SCRAM-SHA-256",
    "SCRAM-SHA-512",
];

/// The resource path of the default entity for all client ids. The scenario's quotas belong to this entity.
const ALL_IDS: &str = "clients/";

fn refused<T>(exception: &str, message: &str) -> Outcome<T> {
    Err(JavaException::api(exception, message).in_future().into())
}

/// Checks that the changed configs exist for this entity type, and that SCRAM credentials are changed on their own.
pub(super) fn check_names(entities: &[Entity], changes: &Fields) -> Outcome {
    // Given a user and a client, the client comes last. Its rules apply, so the pair can have no credentials.
    let kind = &*entities[entities.len() - 1].kind;
    let what = match kind {
        "users" => "quota and SCRAM credential",
        "ips" => "connection quota",
        _ => "quota",
    };
    for (is_added, verb) in [(true, "added"), (false, "deleted")] {
        let unknown = changes
            .iter()
            .filter(|(name, value)| value.is_some() == is_added && !is_quota_of(kind, name));
        let unknown = joined(unknown.map(|(name, _)| name), ", ");
        if !unknown.is_empty() {
            return illegal(&format!(
                "Only {what} configs can be {verb} for '{kind}' using --bootstrap-server. Unexpected config names: \
                 {unknown}"
            ));
        }
    }
    // A credential must be the only change, and needs a named user. The empty name is the default user.
    match changes.iter().filter(|(name, _)| name.starts_with("SCRAM")).count() {
        0 => Ok(()),
        credentials if credentials < changes.0.len() => illegal(
            "Cannot alter both quota and SCRAM credential configs simultaneously for 'users' using --bootstrap-server.",
        ),
        _ if entities[0].name.as_deref() == Some("") => illegal(
            "The use of --entity-default or --user-defaults is not allowed with User SCRAM Credentials using \
             --bootstrap-server.",
        ),
        1 => Ok(()),
        _ => refused(
            "DuplicateResource",
            "A user credential cannot be altered twice in the same request",
        ),
    }
}

/// Checks that the configs to delete exist.
pub(super) fn check_deleted(call: &Call, resource: &str, changes: &Fields) -> Outcome {
    let is_of_run = |name: &str| name.ends_with("_byte_rate") && resource == ALL_IDS;
    let missing = changes.iter().filter(|(name, value)| {
        value.is_none() && !is_of_run(name) && call.image().configs.get(resource, name).is_none()
    });
    match joined(missing.map(|(name, _)| name), ",") {
        missing if missing.is_empty() => Ok(()),
        missing if missing.starts_with("SCRAM") => refused(
            "ResourceNotFound",
            "Attempt to delete a user credential that does not exist",
        ),
        missing => illegal(&format!("Invalid config(s): {missing}")),
    }
}

/// Validates a SCRAM credential such as `iterations=8192,password=…`, and returns the value to store, without the
/// password.
pub(super) fn credential_to_store(call: &Call, mechanism: &str, value: &str) -> Outcome<String> {
    // The iterations and the password. 4096 iterations are both the default and the minimum, and are not stored.
    let parts = value
        .split_once("password=")
        .and_then(|(before, password)| match before {
            "" => Some((4_096, password)),
            _ => Some((
                before
                    .strip_prefix("iterations=")?
                    .strip_suffix(',')?
                    .parse::<u32>()
                    .ok()?,
                password,
            )),
        });
    let stand_in = |password| call.passwords.stand_in(password, call.world().now());
    match parts {
        None => illegal(&format!(
            "Invalid credential property {}={value}",
            mechanism.replace('-', "_")
        )),
        Some((few @ ..4_096, _)) => illegal(&format!(
            "Iterations {few} is less than the minimum 4096 required for {mechanism}"
        )),
        // The controller allows at most 16,384 (`ScramControlManager`).
        Some((16_385.., _)) => refused("UnacceptableCredential", "Too many iterations"),
        Some((4_096, password)) => Ok(stand_in(password)),
        Some((iterations, password)) => Ok(format!("iterations={iterations},password={}", stand_in(password))),
    }
}

pub(super) fn quota_to_store(name: &str, value: &str) -> Outcome<String> {
    let is_fraction = value
        .split_once('.')
        .is_some_and(|(_, rest)| !rest.trim_matches('0').is_empty());
    match parse_rounded_away_from_zero(value) {
        None => illegal(&format!("Cannot parse quota configuration value for {name}: {value}")),
        Some(..=0) => refused("InvalidRequest", &format!("Quota {name} must be greater than 0")),
        Some(_) if name.ends_with("byte_rate") && is_fraction => {
            refused("InvalidRequest", &format!("{name} cannot be a fractional value."))
        }
        Some(_) => Ok(value.to_owned()),
    }
}

/// Returns the display name and the `ClientQuotaEntity.hashCode` of a resource, or `None` if it does not match the
/// `wanted` entities.
fn matching(resource: &str, wanted: &[Entity]) -> Option<(String, i32)> {
    let parts: Vec<&str> = resource.split('/').collect();
    // The path has a type and a name for each entity: `users/anna/clients/shop`. A `/` in a name is escaped as `%2F`.
    if parts.len() != 2 * wanted.len() {
        return None;
    }

    let mut titles = Vec::new();
    // Java computes 31 plus the hash of a map from type to name, which is the sum of `key ^ value` over its entries.
    let mut hash = 31_i32;
    for (part, entity) in parts.chunks(2).zip(wanted) {
        let entity_type = part[0];
        let name = unescape_entity_name(part[1]);
        let is_wanted = entity_type == entity.kind && entity.name.as_ref().is_none_or(|wanted| *wanted == name);
        if !is_wanted {
            return None;
        }
        let kind = match entity_type {
            "users" => "user-principal",
            "clients" => "client-id",
            _ => "ip",
        };
        // In that map, the type of a user is just `user`.
        hash = hash.wrapping_add(java_hash(kind.trim_end_matches("-principal")) ^ java_hash(&name));
        titles.push(if name.is_empty() {
            format!("the default {kind}")
        } else {
            format!("{kind} '{name}'")
        });
    }
    Some((titles.join(", "), hash))
}

/// Returns the quotas of a resource as `name=value`, or its SCRAM credentials if `is_scram` is set.
fn values(call: &Call, resource: &str, is_scram: bool) -> Vec<String> {
    let image = call.image();
    let setup = &call.world().setup().broker;
    let stored = image
        .configs
        .of(resource)
        .filter(|(name, _)| name.starts_with("SCRAM") == is_scram);
    // A credential is stored as `iterations=N,password=STAND_IN`, or as only the stand-in with the default of 4096 iterations.
    // The hash is never printed.
    let format_entry = |(name, value): (&str, &str)| match value.split(',').next() {
        _ if !is_scram => format!("{name}={}", as_double(value)),
        Some(iterations) if iterations.starts_with("iterations=") => format!("{name}={iterations}"),
        _ => format!("{name}=iterations=4096"),
    };
    let mut values: Vec<String> = stored.map(format_entry).collect();
    // The scenario's quotas are not stored as configs. They show as those of the default client (`ALL_IDS`), unless a
    // config replaces them. A rate of 0 means no quota.
    let scenario_quotas = [
        ("consumer_byte_rate", setup.consumer_byte_rate),
        ("producer_byte_rate", setup.producer_byte_rate),
    ];
    if resource == ALL_IDS && !is_scram {
        for (name, rate) in &scenario_quotas {
            let changed = image.client_quotas.iter().find(|(quota, _)| quota.name() == *name);
            let rate = changed.map_or(*rate, |(_, rate)| *rate);
            if rate > 0 && image.configs.get(resource, name).is_none() {
                values.push(format_entry((name, &rate.to_string())));
            }
        }
    }
    // `QUOTAS` has the order in which the real tool prints them.
    sort_by_key(&mut values, |value| {
        QUOTAS.iter().position(|name| value.starts_with(name))
    });
    values
}

/// Prints the quotas of the matching entities, and for users also their SCRAM credentials. The lines come in the
/// iteration order of the real tool's `HashMap`.
pub(super) fn describe(call: &Call, entities: &[Entity]) -> Outcome {
    let all = call.image().configs.all().iter().map(|entry| &*entry.resource);
    // The default client (`ALL_IDS`) can have the scenario's quotas without having any config.
    let resources = sorted(all.chain([ALL_IDS]).collect());
    let print = |what: &str, is_scram: bool| {
        let line = |resource: &&str| {
            let (title, hash) = matching(resource, entities)?;
            let values = values(call, resource, is_scram);
            if values.is_empty() {
                return None;
            }
            // The real tool's map of credentials has the user's name as its key, and its map of quotas the entity.
            let hash = if is_scram {
                java_hash(resource.trim_start_matches("users/"))
            } else {
                hash
            };
            Some((hash, format!("{what} configs for {title} are {}", values.join(", "))))
        };
        let mut lines: Vec<_> = resources.iter().filter_map(line).collect();
        let count = lines.len();
        // The real tool copies the broker's map of quotas, which has at least 16 buckets, into one that is just large
        // enough. So the bucket in the copy decides the order, and the bucket in the original breaks ties.
        let min_buckets = if is_scram { 16 } else { 1 };
        sort_by_key(&mut lines, |(hash, _)| {
            [min_buckets, 16].map(|min_buckets| bucket(*hash, count, min_buckets))
        });
        lines.iter().for_each(|(_, line)| call.out(line));
    };
    call.need_permission(AdminApi::DescribeClusterConfigs, "")?;
    let is_scram = false;
    print("Quota", is_scram);
    // The default user, whose name is empty, cannot have credentials.
    if matches!(entities, [user] if user.kind == "users" && user.name.as_deref() != Some("")) {
        call.need_permission(AdminApi::DescribeUserScramCredentials, "")?;
        let is_scram = true;
        print("SCRAM credential", is_scram);
    }
    Ok(())
}
