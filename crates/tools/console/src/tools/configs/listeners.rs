//! Dynamic broker configs for security and for individual listeners (`DynamicBrokerConfig`, KIP-226). They are stored
//! but not simulated. Most values are masked, because actions are saved in the run's link.

use crate::call::Call;
use crate::thrown::JavaException;
use partitura_engine::command::Fields;
use partitura_engine::observe::DescribedConfig;
use partitura_engine::wire::{ConfigDefinition, HIDDEN_VALUE};
use partitura_format::joined;

/// The name, type and default of each security config: `DynamicBrokerConfig.PER_BROKER_CONFIGS`, and those of a
/// listener's SASL mechanism.
const SECURITY_CONFIGS: &str = "listeners LIST PLAINTEXT://:9092
listener.security.protocol.map STRING _
principal.builder.class CLASS _
connections.max.reauth.ms LONG 0
sasl.enabled.mechanisms LIST GSSAPI
sasl.jaas.config PASSWORD _
sasl.kerberos.kinit.cmd STRING /usr/bin/kinit
sasl.kerberos.min.time.before.relogin LONG 60000
sasl.kerberos.principal.to.local.rules LIST DEFAULT
sasl.kerberos.service.name STRING _
sasl.kerberos.ticket.renew.jitter DOUBLE 0.05
sasl.kerberos.ticket.renew.window.factor DOUBLE 0.8
sasl.login.callback.handler.class CLASS _
sasl.login.class CLASS _
sasl.login.refresh.buffer.seconds INT 300
sasl.login.refresh.min.period.seconds INT 60
sasl.login.refresh.window.factor DOUBLE 0.8
sasl.login.refresh.window.jitter DOUBLE 0.05
sasl.mechanism.inter.broker.protocol STRING GSSAPI
sasl.server.callback.handler.class CLASS _
ssl.cipher.suites LIST _
ssl.client.auth STRING none
ssl.enabled.protocols LIST TLSv1.2,TLSv1.3
ssl.endpoint.identification.algorithm STRING https
ssl.engine.factory.class CLASS _
ssl.key.password PASSWORD _
ssl.keymanager.algorithm STRING SunX509
ssl.keystore.certificate.chain PASSWORD _
ssl.keystore.key PASSWORD _
ssl.keystore.location STRING _
ssl.keystore.password PASSWORD _
ssl.keystore.type STRING JKS
ssl.protocol STRING TLSv1.3
ssl.provider STRING _
ssl.secure.random.implementation STRING _
ssl.trustmanager.algorithm STRING PKIX
ssl.truststore.certificates PASSWORD _
ssl.truststore.location STRING _
ssl.truststore.password PASSWORD _
ssl.truststore.type STRING JKS";

/// The values of security configs that are not secret, and are stored unmasked.
const PLAIN: [&str; 6] = ["JKS", "PKCS12", "PEM", "none", "requested", "required"];

/// Strips the `listener.name.NAME.` prefix from a config name. Returns `None` if there is no such prefix.
fn after_listener(name: &str) -> Option<&str> {
    Some(name.strip_prefix("listener.name.")?.split_once('.')?.1)
}

fn security_definition(name: &str) -> Option<ConfigDefinition> {
    let named = |name: &str| ConfigDefinition::all(SECURITY_CONFIGS).find(|definition| definition.name == name);
    let after_mechanism = || named(after_listener(name)?.split_once('.')?.1);
    named(after_listener(name).unwrap_or(name)).or_else(after_mechanism)
}

/// Returns the definition of a dynamic broker config, with or without a listener prefix. Returns `None` for a static or
/// unknown config.
pub(super) fn definition(name: &str) -> Option<ConfigDefinition> {
    let base = after_listener(name).unwrap_or(name);
    security_definition(name).or_else(|| ConfigDefinition::of_brokers().find(|definition| definition.synonym() == base))
}

pub(super) fn is_for_security(name: &str) -> bool {
    security_definition(name).is_some()
}

/// Returns the value to store for a broker config: a placeholder if it may be secret, and otherwise the validated
/// value.
pub(super) fn value_to_store(name: &str, value: &str) -> Result<String, JavaException> {
    match definition(name) {
        Some(_) if is_for_security(name) => Ok(if PLAIN.contains(&value) { value } else { HIDDEN_VALUE }.to_owned()),
        Some(definition) => definition
            .check(name, value)
            .map_err(|error| JavaException::config(&error.to_string())),
        None => Ok(HIDDEN_VALUE.to_owned()),
    }
}

/// Rejects configs that lack a required listener prefix or broker id (`DynamicBrokerConfig.validateConfigs`). `id` is
/// empty for the cluster-wide default.
pub(super) fn check_level(id: &str, changes: &Fields) -> Result<(), JavaException> {
    // Lists the configs that are being set and whose name is wrong; `None` if there are none.
    let names_where = |is_wrong: fn(&str) -> bool| {
        let wrong = changes.iter().filter(|(name, value)| value.is_some() && is_wrong(name));
        let names = joined(wrong.map(|(name, _)| name), ", ");
        if names.is_empty() { None } else { Some(names) }
    };
    let needs_listener = names_where(|name| {
        ["ssl.key.", "ssl.keystore.", "ssl.truststore."]
            .iter()
            .any(|start| name.starts_with(start))
    });
    let needs_id = names_where(|name| {
        // Only these configs of a listener can be set for the whole cluster (`ClusterLevelListenerConfigs`).
        let is_of_cluster = |base| {
            matches!(
                base,
                "max.connections" | "max.connection.creation.rate" | "num.network.threads"
            )
        };
        is_for_security(name) || after_listener(name).is_some_and(|base| !is_of_cluster(base))
    });
    let message = match (needs_listener, needs_id) {
        (Some(names), _) => {
            format!(
                "These security configs can be dynamically updated only per-listener using the listener prefix: \
                [{names}]"
            )
        }
        (_, Some(names)) if id.is_empty() => {
            format!("Cannot update these configs at default cluster level, broker id must be specified: [{names}]")
        }
        _ => return Ok(()),
    };
    Err(JavaException::api("InvalidRequest", &message).in_future())
}

/// Returns the dynamic listener and security configs of broker `id`, or the cluster-wide defaults if `id` is empty.
pub(super) fn stored(call: &Call, id: &str) -> Vec<DescribedConfig> {
    let source = if id.is_empty() {
        "DYNAMIC_DEFAULT_BROKER_CONFIG"
    } else {
        "DYNAMIC_BROKER_CONFIG"
    };
    let config = |(name, value): (&str, &str)| {
        // `after_listener` is `None` for a name without the prefix `listener.name.NAME.`.
        if !is_for_security(name) && after_listener(name).is_none() {
            return None;
        }
        let definition = definition(name)?;
        let value = if is_sensitive(name) { "null" } else { value }.to_owned();
        // A synonym is a source, a name and a value. Only the configs of a single broker also list the default.
        let mut synonyms = vec![(source, name.to_owned(), value.clone())];
        if !definition.default.is_empty() && !id.is_empty() {
            synonyms.push((
                "DEFAULT_CONFIG",
                definition.name.to_owned(),
                definition.default.to_owned(),
            ));
        }
        Some(DescribedConfig {
            name: name.to_owned(),
            value,
            synonyms,
        })
    };
    call.image()
        .configs
        .of(&format!("brokers/{id}"))
        .filter_map(config)
        .collect()
}

pub(super) fn is_sensitive(name: &str) -> bool {
    security_definition(name).is_some_and(|definition| definition.kind == "PASSWORD")
}
