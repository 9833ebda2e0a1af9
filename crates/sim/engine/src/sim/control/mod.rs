//! Control of a run from outside: commands, the calls of Kafka's tools, and clients that are driven call by call.

pub(super) mod access;
pub(super) mod admin;
pub(super) mod admin_calls;
mod brokers;
pub(super) mod by_hand;
mod client_settings;
pub(super) mod commands;
pub(super) mod console_clients;
pub(super) mod created_topics;
mod group_commands;
pub(super) mod groups;
pub(super) mod not_done;
mod perf_test;
pub(super) mod redeploy;
mod run_commands;
pub(super) mod share_by_hand;
mod stored_configs;
mod topic_commands;
mod versions;
mod zones;
