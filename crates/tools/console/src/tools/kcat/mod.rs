//! `kcat` 1.7.1, once called `kafkacat`: metadata, a producer, and a consumer without a group.

mod metadata;
mod reading;

use super::client::not_authorized;
use super::producer::ConsoleProducerJob;
use super::{Tool, message_and_trace, option_error_with_trace};
use crate::access::USER;
use crate::call::Call;
use crate::hash_order::TopicPartition;
use crate::hosts::BROKER_PORT;
use crate::shell::Flags;
use crate::subcommands::Syntax;
use crate::thrown::{Outcome, Stop, usage};
use partitura_engine::base::Offset;
use partitura_engine::client::producer::partitioner_class::PartitionerClass;
use partitura_engine::command::Fields;
use partitura_engine::setup::Setting;
use partitura_engine::wire::{AclOperation, AdminApi, OffsetSpec, ResourceType};
use partitura_format::joined;

pub(super) static TOOL: Tool = Tool {
    name: "kcat",
    about: "lists brokers and topics, sends lines, and prints records",
    options: "kcat -b HOST -L [-t TOPIC] [-J]        brokers, topics and partitions
kcat -b HOST -P -t TOPIC [-K:] [-p N]  sends each line; -K is what ends the key
kcat -b HOST -C -t TOPIC [-e] [-c N]   prints records; -e ends at the end, -c after N records
     [-o beginning|end|N|-N] [-p N] [-K:] [-J] [-f '%t %p %o %T %k %s %h\\n']
kcat -b HOST -Q -t TOPIC:N:TIME        the offset at a time; -1 is the end",
    syntax: Some(&Syntax::OWN),
    report_option_error: option_error_with_trace,
    report: message_and_trace,
    run,
};

/// Connects, and runs the chosen mode: -L lists metadata, -Q queries offsets, -P produces and -C consumes. Without a
/// mode, kcat produces if it has input, and consumes otherwise.
fn run(call: &mut Call) -> Outcome {
    // As for `getopt`, a colon follows each option that takes a value.
    let flags = Flags::parse(call.words, "LPCQJZVeqluvb:t:p:o:c:f:K:k:z:m:X:F:G:H:s:r:")?;
    if flags.has('V') {
        call.out("kcat - Apache Kafka producer and consumer tool\nVersion 1.7.1");
        return Ok(());
    } else if flags.has('G') {
        return Err(Stop::Unsupported(
            "This kcat joins no group. Use kafka-console-consumer --group NAME.".to_owned(),
        ));
    } else if flags.has('s') || flags.has('r') {
        return Err(Stop::Unsupported(
            "The console has no schema registry, and records are text. Leave out -s and -r.".to_owned(),
        ));
    }

    let servers_in_properties = property(&flags, "bootstrap.servers").or(property(&flags, "metadata.broker.list"));
    let Some(servers) = flags.value('b').or(servers_in_properties) else {
        return usage("Error: -b <broker,..> missing\n");
    };
    let topic = flags.value('t');
    if topic.is_none() && !flags.has('L') {
        return usage("Error: -t <topic> missing\n");
    }
    if flags.has('F') || flags.has('X') {
        call.note("Of the properties, only bootstrap.servers, partitioner and the login have an effect here.");
    }

    let with_port = |server: &str| format!("{server}{}", if server.contains(':') { "" } else { ":9092" });
    let servers = joined(servers.split_terminator(',').map(with_port), ",");
    call.connect_to(&servers, BROKER_PORT, "kcat", "Failed to acquire metadata")?;
    // Each `-X` is a client property. Those for SASL log the user in.
    let mut login = Fields::default();
    for (name, value) in flags.values('X').filter_map(|given| given.split_once('=')) {
        // librdkafka says `sasl.mechanisms` where the Java client says `sasl.mechanism`.
        login.set(name.replace("mechanisms", "mechanism"), &value);
    }
    call.authenticate(&login, "kcat")?;
    let name = topic.unwrap_or_default();
    // With -Q, there can be several `-t`, each of the form `TOPIC:PARTITION:TIME`.
    for topic in flags.values('t').filter_map(|query| query.split(':').next()) {
        call.authorize(AdminApi::DescribeTopics, topic)?;
    }

    if flags.has('L') {
        metadata::print(call, topic, flags.has('J'));
        Ok(())
    } else if flags.has('Q') {
        flags.values('t').try_for_each(|query| print_offset(call, query))
    } else if flags.has('P') || (!flags.has('C') && call.input.is_some()) {
        produce(call, name, &flags)
    } else {
        if !call.has_permission(AclOperation::Read, ResourceType::Topic, name) {
            return Err(not_authorized(name).into());
        }
        reading::start(call, name, &flags)
    }
}

/// Returns the last value given for a property with `-X NAME=VALUE`.
fn property<'w>(flags: &Flags<'w>, name: &str) -> Option<&'w str> {
    let values = flags
        .values('X')
        .filter_map(|given| given.strip_prefix(name)?.strip_prefix('='));
    values.last()
}

/// Replaces the backslash escapes for a newline and a tab in a command-line argument.
fn unescaped(text: &str) -> String {
    text.replace("\\n", "\n").replace("\\t", "\t")
}

/// Prints the offset for a query of -Q, which has the form `TOPIC:PARTITION:TIME`, or -1 if no record is that recent.
fn print_offset(call: &Call, query: &str) -> Outcome {
    let wrong = || Stop::Unsupported("Write -t TOPIC:PARTITION:TIME for a partition that exists.".to_owned());
    let [topic, index, time] = query.split(':').collect::<Vec<_>>()[..] else {
        return Err(wrong());
    };
    let partition = TopicPartition::new(topic, index.parse().map_err(|_| wrong())?);
    call.state(&partition).ok_or_else(wrong)?;
    let spec = match time.parse().map_err(|_| wrong())? {
        -1 => OffsetSpec::Latest,
        -2 => OffsetSpec::Earliest,
        millis => OffsetSpec::Since(crate::clock::timestamp(millis)),
    };
    let offset = call.list_offset(&partition, spec)?.map_or(-1, Offset::signed);
    call.out(&format!("{topic} [{index}] offset {offset}"));
    Ok(())
}

/// Sends with the console producer, set to librdkafka's defaults.
fn produce(call: &mut Call, topic: &str, flags: &Flags) -> Outcome {
    // The properties of the producer, those of its line reader, and the fields that every record gets.
    let mut properties = Fields::default();
    let mut reader = Fields::default();
    let mut record_defaults = Fields::default();
    properties.set(Setting::LINGER_MS, &5);
    if let Some(user) = &call.user {
        properties.set(USER, user);
    }
    properties.set(Setting::ENABLE_IDEMPOTENCE, &false);
    if let Some(codec) = flags.value('z') {
        properties.set(Setting::COMPRESSION_TYPE, &codec);
    }

    // -K splits each line into key and value, and -Z sends an empty one as null. -k sets a fixed key, -H a header, and
    // -p the partition.
    if let Some(separator) = flags.value('K') {
        reader.set("parse.key", &true);
        reader.set("ignore.error", &true);
        reader.set("key.separator", &unescaped(separator));
    }
    if flags.has('Z') {
        reader.set("null.marker", &"");
    }
    if let Some(key) = flags.value('k') {
        record_defaults.set("key", &key);
    }
    if flags.has('H') {
        let headers = flags.values('H').map(|header| header.replacen('=', ":", 1));
        record_defaults.set("headers", &joined(headers, "\n"));
    }
    // A negative number leaves the choice to the partitioner.
    if let Some(index @ 0..) = flags.number::<i64>('p')? {
        // Partition 0 is allowed even if the topic does not exist yet, because the first record may create it.
        if index > 0 && call.state(&TopicPartition::new(topic, index)).is_none() {
            return Err(Stop::Unsupported(format!("{topic} has no partition {index}.")));
        }
        record_defaults.set("partition", &index);
    }

    let name = property(flags, "partitioner").or(property(flags, "topic.partitioner"));
    let name = name.unwrap_or("consistent_random");
    let unknown = || Stop::Unsupported(format!("The partitioner {name} is not simulated."));
    let partitioner = PartitionerClass::parse(name).ok_or_else(unknown)?.by_key();
    // The job of the console producer takes its topic from the option `--topic`.
    call.options.0.push(("topic", Some(topic.to_owned())));
    let mut job = ConsoleProducerJob::new(call, properties, reader)?;
    job.add_to_each(record_defaults, partitioner);
    // The other arguments are files, which are sent in place of standard input.
    if !flags.rest.is_empty() {
        let texts: Vec<String> = flags
            .rest
            .iter()
            .map(|name| call.read(name))
            .collect::<Result<_, _>>()?;
        // Without -l each file is one record.
        let lines = || texts.iter().flat_map(|text| text.lines()).map(str::to_owned).collect();
        job.send_only(if flags.has('l') { lines() } else { texts.clone() });
    }
    // This is no failure: the tool keeps running as a job, which the terminal polls.
    Err(Stop::Runs(Box::new(job)))
}
