//! A topic's tiered storage settings: the effective limits that follow from them, and their validation.

use super::LogConfig;
use crate::base::ConfigError;

/// A numeric setting whose values from `MIN` to -1 are sentinels, such as -2 in `local.retention.ms`.
#[derive(Debug, Clone, Copy, PartialEq, Eq)]
pub struct Signed<const MIN: i64>(pub i64);

/// The value of `local.retention.*` that means: the same as `retention.*`.
const AS_TOTAL: i64 = -2;

/// The suffixes of the time and size settings. Every pair of limits in this file has this order.
const UNITS: [&str; 2] = ["ms", "bytes"];
/// The index of the time in a pair of limits.
const TIME: usize = 0;
/// The index of the size in a pair of limits.
const SIZE: usize = 1;

impl LogConfig {
    /// Whether closed segments are copied to the remote store. Only then does `local.retention.*` apply.
    #[inline]
    pub fn is_copy_enabled(&self) -> bool {
        self.is_tiered && !self.is_copy_disabled
    }

    /// `retention.ms` and `retention.bytes`; -1 for no limit.
    fn total_limits(&self) -> [i64; 2] {
        let limits = [self.retention.0.map(|us| us / 1_000), self.retention_bytes.0];
        limits.map(|limit| limit.map_or(-1, u64::cast_signed))
    }

    fn local_limits(&self) -> [i64; 2] {
        [self.local_retention_ms.0, self.local_retention_bytes.0]
    }

    /// The retention limits of the broker's disk, as time in µs and size in bytes: `local.retention.*` if that applies,
    /// else `retention.*`. `None` for no limit.
    pub fn disk_limits(&self) -> [Option<u64>; 2] {
        let total = [self.retention.0, self.retention_bytes.0];
        let local = self.local_limits();
        [TIME, SIZE].map(|unit| match local[unit] {
            limit if limit != AS_TOTAL && self.is_copy_enabled() => in_engine_units(limit, unit),
            _ => total[unit],
        })
    }

    /// The effective `remote.copy.lag.ms`, in µs, and `remote.copy.lag.bytes`. A lag of -1 means the local retention
    /// limit, and is `None` if there is no such limit.
    pub(super) fn copy_lags(&self) -> [Option<u64>; 2] {
        let lags = [self.copy_lag_ms.0, self.copy_lag_bytes.0];
        [TIME, SIZE].map(|unit| in_engine_units(lags[unit], unit).or(self.disk_limits()[unit]))
    }

    /// Validates the tiered storage settings (`LogConfig.validateTopicLogConfigValues`). `was_tiered` says whether the
    /// topic was tiered before the change, and `has_store` is the brokers' `remote.log.storage.system.enable`.
    ///
    /// # Errors
    /// Fails where Kafka throws an `InvalidConfigurationException`, with the same message.
    pub(crate) fn check_tiers(&self, was_tiered: bool, has_store: bool) -> Result<(), ConfigError> {
        let refusal = if !self.is_tiered {
            if !was_tiered || self.deletes_on_disable {
                return Ok(());
            }
            "It is invalid to disable remote storage without deleting remote data. If you want to keep the remote \
             data and turn to read only, please set `remote.storage.enable=true,remote.log.copy.disable=true`. If \
             you want to disable remote storage and delete all remote data, please set \
             `remote.storage.enable=false,remote.log.delete.on.disable=true`."
        } else if !has_store {
            "Tiered Storage functionality is disabled in the broker. Topic cannot be configured with remote log \
             storage."
        } else if self.cleanup.compact {
            "Remote log storage only supports topics with cleanup.policy=delete or cleanup.policy being an empty \
             list."
        } else {
            self.check_limits(SIZE)?;
            return self.check_limits(TIME);
        };
        Err(ConfigError::Other(refusal.to_owned()))
    }

    /// Checks that the total limit, the local limit and the copy lag fit together, for [`TIME`] or for [`SIZE`].
    fn check_limits(&self, index: usize) -> Result<(), ConfigError> {
        let unit = UNITS[index];
        let total = self.total_limits()[index];
        let local = self.local_limits()[index];
        let lag = [self.copy_lag_ms.0, self.copy_lag_bytes.0][index];
        // The total limit is `retention.*`. A `local.retention.*` of -2 means the same as that.
        let effective = if local == AS_TOTAL { total } else { local };

        let invalid_local =
            |reason: &str| ConfigError::invalid_value(&format!("local.retention.{unit}"), local, reason);
        // A limit of -1 means that there is none.
        if total >= 0 && local == -1 {
            return Err(invalid_local(&format!(
                "Value must not be -1 as retention.{unit} value is set as {total}."
            )));
        }
        if total >= 0 && local > total {
            return Err(invalid_local(&format!(
                "Value must not be more than retention.{unit} property value: {total}"
            )));
        }
        if self.is_copy_disabled && effective != total {
            return Err(ConfigError::Other(format!(
                "When `remote.log.copy.disable` is set to true, the `local.retention.{unit}` and `retention.{unit}` \
                 must be set to the identical value because there will be no more logs copied to the remote storage."
            )));
        }
        if effective >= 0 && lag > effective {
            let reason = format!("Value must not exceed local.retention.{unit} (effective value: {effective})");
            return Err(ConfigError::invalid_value(
                &format!("remote.copy.lag.{unit}"),
                lag,
                &reason,
            ));
        }
        Ok(())
    }

    /// Validates the tiered storage settings as they would be after these config changes. A value of `None` deletes the
    /// config.
    ///
    /// # Errors
    /// The errors of [`LogConfig::check_tiers`].
    pub fn check_tiers_with(
        &self,
        changes: &mut dyn Iterator<Item = (&str, Option<&str>)>,
        has_store: bool,
    ) -> Result<(), ConfigError> {
        let mut changed = self.clone();
        changes.for_each(|(name, value)| changed.set_text(name, value));
        changed.check_tiers(self.is_tiered, has_store)
    }
}

/// Converts a limit from ms to µs ([`TIME`]), or keeps it in bytes ([`SIZE`]). `None` for a negative limit.
fn in_engine_units(limit: i64, unit: usize) -> Option<u64> {
    let limit = u64::try_from(limit).ok()?;
    Some(if unit == TIME {
        limit.saturating_mul(1_000)
    } else {
        limit
    })
}
