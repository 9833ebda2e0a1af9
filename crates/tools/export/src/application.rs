//! Describes what the application code of a consumer group must do itself, because Kafka has no setting for it.

use crate::values::SettingValues;
use partitura_engine::apps::application::{CommitStrategy, ConsumerRole, FailurePolicy, Guarantee};
use partitura_engine::base::GroupIndex;
use partitura_engine::setup::{Commit, GroupSetup, Setting, Setup};
use partitura_format::joined;

/// Lists what the application of `group` must implement itself, in one or two sentences for each item.
pub(crate) fn duties(setup: &Setup, group: GroupIndex, values: &SettingValues) -> Vec<String> {
    let group_setup = &setup.groups[group];
    let mut duties: Vec<String> = [
        operation(group_setup, values),
        output(group_setup, values),
        workers(values),
        commit(group_setup, values),
    ]
    .into_iter()
    .flatten()
    .collect();

    let mut outputs = group_setup
        .application
        .output_topics()
        .filter_map(|name| setup.find_topic(name));
    if outputs.any(|topic| setup.is_merged(topic)) {
        duties.push("Send the counts of all keys of one subject to the same partition, for their merge.".to_owned());
    }
    duties.extend(failures(setup, group, values));
    if values.changed(Setting::SINK_DEDUP).is_some() {
        duties.push("Store the id of each record with its effect, and skip a record whose id is there.".to_owned());
    }
    if values.changed(Setting::ORDER_REPAIR).is_some() {
        let millis = values.get(Setting::ORDER_TIMEOUT_MS);
        duties.push(format!(
            "Hold a record until all earlier ones about the same thing are there, for at most {millis} ms."
        ));
    }
    duties
}

/// Describes what the application computes from its records, if it has a stream operation.
fn operation(group: &GroupSetup, values: &SettingValues) -> Option<String> {
    let stream = &group.application.stream;
    Some(match values.changed(Setting::STREAM_OPERATION)?.as_str() {
        "count" if stream.window_us > 0 => {
            let [size, grace] = [Setting::WINDOW_SIZE_MS, Setting::WINDOW_GRACE_MS].map(|name| values.get(name));
            let emit = values
                .changed(Setting::WINDOW_EMIT)
                .map(|how| format!(" Emit only the final count, with {how}."));
            let emit = emit.unwrap_or_default();
            format!("Count the records of each key in windows of {size} ms, with a grace period of {grace} ms.{emit}")
        }
        "count" => "Count the records of each key.".to_owned(),
        "join" => format!("Join each record with the table {}.", values.get(Setting::JOIN_TABLE)),
        "merge" => "Keep the latest count of each salted or compound key, and add up those of one subject.".to_owned(),
        "repartition" => "Give each record what it is about as its key.".to_owned(),
        "map" => "Keep the key of each record.".to_owned(),
        other => format!("Apply the operation {other} to each record."),
    })
}

/// Describes where and how the application writes its results, if it has an output.
fn output(group: &GroupSetup, values: &SettingValues) -> Option<String> {
    let application = &group.application;
    let is_streams = application.stream.is_kafka_streams();
    let topics: Vec<&str> = application.output_topics().collect();
    values.skip(&[Setting::OUTPUT_TOPIC, Setting::PROCESSING_GUARANTEE]);
    let how = match application.guarantee {
        Guarantee::Outbox => " Store them in an outbox table first, and publish them from there.",
        _ if is_streams => "",
        Guarantee::AtLeastOnce => " Wait for their acknowledgement before a commit.",
        Guarantee::ExactlyOnce => " Put those of each poll into one transaction, with sendOffsetsToTransaction().",
    };
    (!topics.is_empty()).then(|| format!("Write the results to {}.{how}", joined(topics, " and ")))
}

fn workers(values: &SettingValues) -> Option<String> {
    let workers = values.changed(Setting::WORKERS)?;
    let order = match values.get(Setting::WORKER_ORDER).as_str() {
        "none" => "in any order".to_owned(),
        lane => format!("in the order of each {lane}"),
    };
    Some(format!(
        "Hand the records to {workers} threads, {order}. Pause the partitions while the threads are behind."
    ))
}

/// Describes when the application must commit, or for Kafka Streams how to close it. `None` if it need not do anything.
fn commit(group: &GroupSetup, values: &SettingValues) -> Option<String> {
    let application = &group.application;
    // This sentence covers both settings, so the export need not list them among the rest.
    values.skip(&[Setting::COMMIT, Setting::ENABLE_AUTO_COMMIT]);
    if application.stream.is_kafka_streams() {
        return values
            .changed(Setting::LEAVE_GROUP_ON_CLOSE)
            .map(|_| "Close it with the option to leave the group.".to_owned());
    }
    let Commit::Manual(strategy) = group.commit() else {
        return None;
    };
    if application.has_transactions() {
        return None;
    }

    let when = match strategy {
        _ if application.workers > 1 => "each partition up to its first record that is not finished",
        CommitStrategy::EachRecord => "after each record",
        CommitStrategy::BeforeProcessing => "after each poll(), before its records are processed",
        CommitStrategy::EachPoll => "after all records of a poll() are processed",
    };
    Some(format!("Commit {when}."))
}

/// Describes how the application must handle a record that fails: its retries, retry topics and dead letters.
fn failures(setup: &Setup, group: GroupIndex, values: &SettingValues) -> Vec<String> {
    let group_setup = &setup.groups[group];
    let application = &group_setup.application;
    let is_streams = application.stream.is_kafka_streams();
    // The sentences below cover these settings, so the export need not list them among the rest.
    values.skip(&[Setting::FAILURE_POLICY, Setting::RETRY_DELAYS_MS, Setting::DEAD_LETTERS]);

    let wait = |attempts: u32| Some(format!("{} ms", application.delays.after(attempts)?.div_ceil(1_000)));
    // The delays after attempt 1, 2 and so on, until they are used up.
    let waits = joined((1..).map_while(wait), ", ");
    let mut duties = vec![match application.policy {
        FailurePolicy::Stop if is_streams => "End at a record that fails.".to_owned(),
        FailurePolicy::Stop => {
            format!("Try a record that fails again after {waits}. Repeat the last wait until it succeeds.")
        }
        FailurePolicy::Skip => "Skip a record that fails.".to_owned(),
        FailurePolicy::InPlace => format!("Try a record that fails again after {waits}, without a poll() in between."),
        FailurePolicy::SeekBack => format!("Seek back to a record that fails, and poll it again after {waits}."),
        FailurePolicy::SpringDefault => {
            "Leave failures to the DefaultErrorHandler of Spring, without a back-off.".to_owned()
        }
        FailurePolicy::RetryTopics => {
            "Send a record that fails to the next retry topic, and commit past it.".to_owned()
        }
    }];

    // Each retry topic, or tier, has a group of its own.
    let isolation = if group_setup.skips_aborted(ConsumerRole::Retry(1)) {
        " and isolation.level=read_committed"
    } else {
        ""
    };
    for tier in 1..=application.tiers() {
        let role = ConsumerRole::Retry(tier);
        let wait = wait(tier.into()).unwrap_or_default();
        duties.push(format!(
            "Read {} as the group {}, with auto.offset.reset=earliest{isolation}. Process each record {wait} after it \
             has failed.",
            setup.topic_for(group, role),
            group_setup.name_for(role),
        ));
    }

    // By default a broken record is retried like any other.
    if values.changed(Setting::RETRY_POISON).is_some() {
        let once =
            "Give a broken record only one attempt. With Spring, name its exception in addNotRetryableExceptions().";
        duties.push(once.to_owned());
    }
    if application.has_dead_letters() {
        duties.push(format!(
            "After the last attempt, send the record to {}.",
            setup.topic_for(group, ConsumerRole::DeadLetter)
        ));
        if values.changed(Setting::REDRIVE_TO).is_some() {
            let topic = setup.topic_for(group, application.redrives_to());
            duties.push(format!("Redrive the DLQ to {topic}."));
        }
    } else if application.tiers() > 0 || application.policy.blocks_consumer() {
        duties.push("After the last attempt, skip the record.".to_owned());
    }

    if let Some(percent) = values.changed(Setting::RETRY_JITTER_PERCENT) {
        duties.push(format!(
            "Make each wait up to {percent} % longer or shorter, at random."
        ));
    }
    if application.tiers() > 0 && values.changed(Setting::RETRY_KEEP_ORDER).is_some() {
        duties.push("While a record is retried, send the later records of its key after it.".to_owned());
    }
    duties
}
