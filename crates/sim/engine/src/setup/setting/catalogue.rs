//! The catalogue of settings: all fields that [`config`](crate::base::config) declares as settings.

use super::forms::{OPTIONAL_NAME, TOPIC_NAMES, form};
use super::kind::SettingKind::{Choice, Distribution, Keys, Millis, Name, Switch};
use super::kind::{Area, millis, number, optional_millis};
use super::lists::{MoreGroup, MoreTopics};
use super::other_brokers::BINDING_KEY;
use super::{PanelSection, Setting};
use crate::apps::application::{
    FailingValue, Poison, ProducerOverrides, RetryDelays, RetryRecordLimit, SlowRecords, application_settings,
    downstream_settings, retry_record_settings, stream_settings,
};
use crate::apps::systems::{DeliveryLimit, other_brokers_settings, regions_settings, systems_settings};
use crate::apps::workload::{KeyRule, ProducerClock, SendLimit, rate_settings, workload_settings};
use crate::assignor::Strategy;
use crate::base::{BrokerIds, ReplicaAssignment, limits_settings};
use crate::client::consumer::consumer_settings;
use crate::client::defaults::ClientLibrary;
use crate::client::producer::partitioner_class::PartitionerClass;
use crate::client::producer::producer_settings;
use crate::command::Command;
use crate::log::{CleanupPolicy, MaxBytes, MaxMillis, MaxRecords, Ratio, Signed, log_settings};
use crate::server::broker::broker_settings;
use crate::server::controller::controller_settings;
use crate::server::coordinator::{coordinator_settings, transaction_settings};
use crate::server::share::ShareGroupSetup;
use crate::setup::{
    Limits, LinkConfig, LoosePart, Scope, Setup, group_settings, link_settings, setup_settings, topic_settings,
};
use crate::wire::SuperUsers;
use crate::wire::{OffsetSpec, QuotaType, share_settings};
use std::sync::{Arc, OnceLock};
use tiny_sort::stable::sort_by_key;

const HOUR_MS: u64 = 3_600_000;
/// A hundred years.
const YEARS_MS: u64 = 100 * 365 * 24 * HOUR_MS;
const INT: u64 = i32::MAX as u64;

/// Accesses a field in a part of the setup. `$index` selects the topic or the group.
macro_rules! field {
    ($setup:ident $entry:ident $index:ident [$scope:ident $(($list:ident))? $($part:ident)*] $field:ident) => {
        $setup$(.$list.$entry($index))?$(.$part)*.$field
    };
    ([$scope:ident $($path:tt)*]) => { Scope::$scope };
}

/// Converts one line of [`config`](crate::base::config) to a constant of [`Setting`], or to nothing if the field is
/// not a setting.
macro_rules! setting {
    ($part:tt $field:ident [$($about:literal)+]) => {};
    (
        $part:tt $field:ident [$($about:literal)+] $place:literal, $word:ident $($more:ident)*, $area:ident, $kind:expr
        $(, live($value:ident => $($command:tt)+))?
        $(, then($then:expr))?
        $(, via($read:expr, $write:expr))?
        $(, inherited($inherited:literal))?
        $(, per_topic($own:ident))?
        $(, preset($preset:expr))?
        $(, label($label:literal))?
        $(, section($section:ident, $row:literal))*
        $(, share_groups($share_groups:literal))?
    ) => {
        pastey::paste!(impl Setting {
            $(#[doc = $about])+
            pub const [<$word:upper $(_ $more:upper)*>]: &'static Setting = {
                const NAME: &str = concat!(stringify!($word) $(, ".", stringify!($more))*);
                // A static, so that all uses of the constant share one copy.
                static SETTING: Setting = Setting::new(
                    ($place, NAME, Area::$area, $kind, concat!($($about),+)),
                    field!($part),
                    |setup, _index| &field!(setup entry _index $part $field),
                    |setup, _index| &mut field!(setup entry_mut _index $part $field),
                )
                $(.live(
                    |command| match command {
                        $($command)+ => Some($value),
                        _ => None,
                    },
                    |setup, _index| {
                        let $value = Clone::clone(&field!(setup entry _index $part $field));
                        $($command)+
                    },
                ))?
                $(.then($then))?
                $(.via($read, $write))?
                $(.inherited($inherited))?
                $(.preset($preset))?
                $(.labelled($label))?
                .sections(&[$((PanelSection::$section, $row)),*])
                $(.share_groups($share_groups))?
                $(.per_topic(
                    |setup, topic| &setup.topics.entry(topic).$own,
                    |setup, topic| &mut setup.topics.entry_mut(topic).$own,
                ))?;
                &SETTING
            };
        });
    };
}

/// Declares the `Setting` constants of each config struct, and the list of all of them.
macro_rules! catalogue {
    ($($lines:ident $part:tt,)+) => {
        $($lines!($part);)+
        static PARTS: &[&[&Setting]] = &[$($lines!()),+];
    };
}

// The settings of each struct, with their scope and the path to that struct in the setup.
catalogue! {
    setup_settings [Run],
    topic_settings [Topic(topics)],
    group_settings [Group(groups)],
    limits_settings [Run limits],
    link_settings [Run network broker],
    broker_settings [Run broker],
    coordinator_settings [Run broker groups],
    transaction_settings [Run broker groups transactions],
    share_settings [Run broker sharing],
    controller_settings [Run controller],
    log_settings [Topic(topics) log],
    producer_settings [Topic(topics) producer],
    consumer_settings [Group(groups) consumer],
    application_settings [Group(groups) application],
    retry_record_settings [Group(groups) application copies],
    downstream_settings [Group(groups) downstream],
    workload_settings [Topic(topics) workload],
    rate_settings [Topic(topics) workload rate],
    stream_settings [Group(groups) application stream],
    systems_settings [Run systems],
    regions_settings [Run systems regions],
    other_brokers_settings [Run systems others],
}

/// The settings of Kafka's clients, and of the application around a consumer.
pub(super) static OF_CLIENTS: &[&[&Setting]] = &[
    producer_settings!(),
    consumer_settings!(),
    application_settings!(),
    retry_record_settings!(),
];

/// All settings, sorted by `place`.
pub(super) fn all() -> &'static [&'static Setting] {
    static ALL: OnceLock<Vec<&Setting>> = OnceLock::new();
    ALL.get_or_init(|| {
        let mut all: Vec<&Setting> = PARTS.concat();
        sort_by_key(&mut all, |setting| setting.sort_key);
        all
    })
}
