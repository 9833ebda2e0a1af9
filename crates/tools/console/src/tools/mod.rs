//! Kafka's tools. To add one, write its [`Tool`] and list it in [`TOOLS`].

mod acls;
mod client;
mod configs;
mod consumer;
mod consumer_perf;
mod delete_records;
mod dump_log;
mod features;
mod get_offsets;
mod groups;
mod json;
mod kcat;
mod leader_election;
mod log_dirs;
mod metadata_quorum;
mod producer;
mod producer_perf;
mod reassign;
mod topics;
mod transactions;

pub(crate) use configs::config_names;
pub(crate) use groups::group_names;

use crate::call::Call;
use crate::options::{Options, specs};
use crate::subcommands::Syntax;
use crate::thrown::{JavaException, Outcome, Stop, usage};
use regex_lite::Regex;

pub(crate) struct Tool {
    pub(crate) name: &'static str,
    /// A short description of the tool, for the help.
    pub(crate) about: &'static str,
    /// The tool's [options](crate::options::OptionSpec), one on each line. Other lines only appear in the help.
    pub(crate) options: &'static str,
    /// The syntax of a tool that parses its own arguments, as those with subcommands do. With `None`, the arguments are
    /// parsed against `options`.
    pub(crate) syntax: Option<&'static Syntax>,
    /// Reports an exception from parsing the options.
    pub(crate) report_option_error: fn(&Call, &JavaException) -> Stop,
    /// Prints an exception from running the tool, and returns the exit status.
    pub(crate) report: fn(&Call, &JavaException) -> i32,
    pub(crate) run: fn(&mut Call) -> Outcome,
}

pub(crate) static TOOLS: [&Tool; 19] = [
    &topics::TOOL,
    &producer::TOOL,
    &consumer::TOOL,
    &groups::CONSUMER_GROUPS,
    &groups::SHARE_GROUPS,
    &configs::TOOL,
    &acls::TOOL,
    &get_offsets::TOOL,
    &leader_election::TOOL,
    &reassign::TOOL,
    &transactions::TOOL,
    &metadata_quorum::TOOL,
    &features::TOOL,
    &producer_perf::TOOL,
    &consumer_perf::TOOL,
    &delete_records::TOOL,
    &log_dirs::TOOL,
    &dump_log::TOOL,
    &kcat::TOOL,
];

pub(crate) fn find(name: &str) -> Option<&'static Tool> {
    let name = if name == "kafkacat" { kcat::TOOL.name } else { name };
    TOOLS.into_iter().find(|tool| tool.name == name)
}

/// The name of the tool with this main class, for `kafka-run-class`.
pub(crate) fn with_class(class: &str) -> Option<&'static str> {
    let tool = match class.strip_prefix("org.apache.kafka.tools.")? {
        "TopicCommand" => &topics::TOOL,
        "ConsoleProducer" => &producer::TOOL,
        "consumer.ConsoleConsumer" => &consumer::TOOL,
        "consumer.group.ConsumerGroupCommand" => &groups::CONSUMER_GROUPS,
        "ConfigCommand" => &configs::TOOL,
        "AclCommand" => &acls::TOOL,
        "GetOffsetShell" => &get_offsets::TOOL,
        "ProducerPerformance" => &producer_perf::TOOL,
        "ConsumerPerformance" => &consumer_perf::TOOL,
        "DeleteRecordsCommand" => &delete_records::TOOL,
        "LogDirsCommand" => &log_dirs::TOOL,
        "DumpLogSegments" => &dump_log::TOOL,
        _ => return None,
    };
    Some(tool.name)
}

impl Tool {
    /// Handles `--version` and `--help`, parses the options, and runs the tool. A tool with a `syntax` parses its own
    /// arguments. The special cases copy the differences between the real tools.
    pub(crate) fn start(&self, call: &mut Call) -> Outcome {
        let has = |option: &str| call.words.iter().any(|word| word == option);
        let is_transactions = self.name == transactions::TOOL.name;
        if has("--version") && self.name != metadata_quorum::TOOL.name {
            call.out(if is_transactions {
                "4.4.0 (Commit:1156b2752aaa28ea)"
            } else {
                "4.4.0"
            });
            return Ok(());
        }
        if (has("--help") || has("-h")) && self.syntax.is_some() {
            call.out(&format!("{}: {}", self.name, self.about));
            call.print(&self.help());
            // Only `kafka-transactions` exits with status 1 after its help.
            return Err(Stop::Exit(i32::from(is_transactions)));
        }
        if self.syntax.is_none() {
            let has_no_arguments = call.words.len() == 1;
            if has_no_arguments || has("--help") {
                return usage(&format!("{}: {}", self.name, self.about));
            }
            let allows_abbreviations = self.name == "kafka-get-offsets";
            let options = Options::parse(self.options, &call.words[1..], allows_abbreviations);
            call.options = options.map_err(|thrown| (self.report_option_error)(call, &thrown))?;
        }
        (self.run)(call)
    }

    /// Whether the tool supports the option `name`, one of those that most tools share.
    fn has_option(&self, name: &str) -> bool {
        let is_for_client = matches!(name, "bootstrap-server" | "command-config");
        self.name != kcat::TOOL.name && !(is_for_client && self.name == dump_log::TOOL.name)
    }

    pub(crate) fn help(&self) -> String {
        let mut text = String::new();
        for line in self.options.lines().filter(|line| !line.starts_with("--")) {
            text += &format!("  {line}\n");
        }
        for spec in specs(self.options).filter(|spec| !spec.about.is_empty() && self.has_option(spec.name)) {
            text += &format!("  {:36} {}\n", format!("--{} {}", spec.name, spec.value), spec.about);
        }
        text
    }
}

/// Prints an exception's message and its stack trace, as most tools do.
fn message_and_trace(call: &Call, thrown: &JavaException) -> i32 {
    call.err(&format!("{}\n{}\n", thrown.message, thrown.trace()));
    1
}

/// Reports an option parsing error like any other exception, with its message and stack trace.
fn option_error_with_trace(call: &Call, thrown: &JavaException) -> Stop {
    Stop::Exit(message_and_trace(call, thrown))
}

/// Prints an uncaught exception as the JVM does, and exits with status 1.
fn uncaught(call: &Call, thrown: &JavaException) -> Stop {
    call.err(&format!("Exception in thread \"main\" {}", thrown.trace()));
    Stop::Exit(1)
}

/// Reports an option parsing error with its message, followed by the tool's help.
fn option_error_with_help(_: &Call, thrown: &JavaException) -> Stop {
    Stop::Usage(thrown.message.clone())
}

/// Compiles a regular expression that must match a whole name.
fn whole_match(pattern: &str) -> Result<Regex, regex_lite::Error> {
    Regex::new(pattern)?;
    Regex::new(&format!("^(?:{pattern})$"))
}

/// Compiles a topic pattern, in which a comma stands for `|` (`TopicFilter.IncludeList`).
fn topic_filter(pattern: &str) -> Outcome<Regex> {
    let regex = pattern.replace(',', "|").replace(' ', "");
    let regex = regex.trim_matches(['"', '\'']);
    let message = format!("{regex} is an invalid regex.");
    whole_match(regex).map_err(|_| JavaException::new("java.lang.RuntimeException", &message).into())
}

/// Whether `topic` is one of Kafka's internal topics (`Topic.isInternal`).
fn is_internal(topic: &str) -> bool {
    matches!(
        topic,
        "__consumer_offsets" | "__transaction_state" | "__share_group_state"
    )
}

/// Derives a Kafka `Uuid` from a name. Real Kafka generates random ones.
fn uuid(name: &str) -> String {
    use base64::Engine as _;
    let id = base64::prelude::BASE64_URL_SAFE_NO_PAD.encode(md5::compute(name).0);
    // An id that begins with a dash would look like an option.
    id.strip_prefix('-').map_or(id.clone(), |rest| format!("A{rest}"))
}
