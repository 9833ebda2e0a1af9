//! Java's exceptions, as the tools print them, and the other ways in which a tool ends.

use crate::job::Job;
use partitura_engine::base::ErrorCode;
use partitura_engine::wire::AdminRefusal;

/// An exception. A stack trace is cut to its first line and its causes.
#[derive(Debug, Clone)]
pub(crate) struct Thrown {
    pub(crate) class: String,
    pub(crate) message: String,
    /// The first line of each cause.
    pub(crate) causes: Vec<String>,
}

/// Why a tool does not simply end with status 0.
pub(crate) enum Stop {
    /// The tool has printed all that it prints.
    Exit(i32),
    /// The tool prints this line and its help text (`CommandLineUtils.printUsageAndExit`).
    Usage(String),
    Threw(Thrown),
    /// The tool has changed nothing, and starts again in a moment. `call` is what times out in the end.
    Wait {
        why: String,
        call: &'static str,
    },
    /// Partitura cannot do this. The sentence says why.
    Ours(String),
    /// The tool continues to run.
    Runs(Box<dyn Job>),
}

pub(crate) type Outcome<T = ()> = Result<T, Stop>;

impl From<Thrown> for Stop {
    fn from(thrown: Thrown) -> Self {
        Self::Threw(thrown)
    }
}

/// Ends a tool with a line and its help text.
pub(crate) fn usage<T>(message: &str) -> Outcome<T> {
    Err(Stop::Usage(message.to_owned()))
}

impl Thrown {
    pub(crate) fn new(class: &str, message: &str) -> Self {
        Self {
            class: class.to_owned(),
            message: message.to_owned(),
            causes: Vec::new(),
        }
    }

    /// An exception of `org.apache.kafka.common.errors`, without the `Exception` at the end of its name.
    pub(crate) fn api(name: &str, message: &str) -> Self {
        Self::new(&format!("org.apache.kafka.common.errors.{name}Exception"), message)
    }

    pub(crate) fn illegal(message: &str) -> Self {
        Self::new("java.lang.IllegalArgumentException", message)
    }

    /// `AdminCommandFailedException`.
    pub(crate) fn failed(message: &str) -> Self {
        Self::new("org.apache.kafka.tools.AdminCommandFailedException", message)
    }

    pub(crate) fn config(message: &str) -> Self {
        Self::new("org.apache.kafka.common.config.ConfigException", message)
    }

    pub(crate) fn kafka(message: &str) -> Self {
        Self::new("org.apache.kafka.common.KafkaException", message)
    }

    /// The exception for a refusal of the controller, with its message.
    pub(crate) fn from_refusal(refusal: AdminRefusal) -> Self {
        let usual = Self::from_error(refusal.error);
        match refusal.message {
            Some(message) => Self { message, ..usual },
            None => usual,
        }
    }

    /// The exception of an error code, with Kafka's default message where a tool can meet it (`Errors`).
    pub(crate) fn from_error(error: ErrorCode) -> Self {
        use ErrorCode as E;
        let message = match error {
            E::UnknownTopicOrPartition => "This server does not host this topic-partition.",
            E::NonEmptyGroup => return Self::api("GroupNotEmpty", "The group is not empty."),
            E::RequestTimedOut | E::NetworkException => return Self::api("Timeout", "The request timed out."),
            E::InvalidConfig => return Self::api("InvalidConfiguration", "Configuration is invalid."),
            E::MessageTooLarge => {
                let message = "The request included a message larger than the max message size the server will accept.";
                return Self::api("RecordTooLarge", message);
            }
            E::PolicyViolation => "Request parameters do not satisfy the configured policy.",
            E::OffsetOutOfRange => "The requested offset is not within the range of offsets maintained by the server.",
            E::GroupIdNotFound => "The group id does not exist.",
            E::GroupSubscribedToTopic => {
                "Deleting offsets of a topic is forbidden while the consumer group is actively subscribed to it."
            }
            E::PreferredLeaderNotAvailable => "The preferred leader was not available.",
            E::EligibleLeadersNotAvailable => "Eligible topic partition leaders are not available.",
            E::NotEnoughReplicas => "Messages are rejected since there are fewer in-sync replicas than required.",
            E::NotEnoughReplicasAfterAppend => {
                "Messages are written to the log, but to fewer in-sync replicas than required."
            }
            E::UnknownMemberId => "The coordinator is not aware of this member.",
            E::TopicAuthorizationFailed => "Topic authorization failed.",
            E::GroupAuthorizationFailed => "Group authorization failed.",
            E::ClusterAuthorizationFailed => "Cluster authorization failed.",
            E::TransactionalIdAuthorizationFailed => "Transactional Id authorization failed.",
            other => other.name(),
        };
        let words = error.name().trim_end_matches("_FAILED").split('_');
        let name: String = words
            .map(|word| word[..1].to_owned() + &word[1..].to_ascii_lowercase())
            .collect();
        Self::api(&name, message)
    }

    /// Wraps this exception as the cause of another one. Without a message, the outer one has the first line of this
    /// one.
    #[must_use]
    pub(crate) fn inside(self, class: &str, message: Option<&str>) -> Self {
        let line = self.to_string();
        let mut outer = Self::new(class, message.unwrap_or(&line));
        outer.causes = [vec![line], self.causes].concat();
        outer
    }

    /// Wraps this exception in an `ExecutionException`, as a `KafkaFuture` does.
    #[must_use]
    pub(crate) fn in_future(self) -> Self {
        self.inside("java.util.concurrent.ExecutionException", None)
    }

    /// Wraps this exception in a `RuntimeException`.
    #[must_use]
    pub(crate) fn in_runtime(self) -> Self {
        self.inside("java.lang.RuntimeException", None)
    }

    /// The exception inside a `KafkaFuture`'s, or else itself.
    pub(crate) fn unwrapped(&self) -> Self {
        match self.message.split_once(": ") {
            Some((class, message)) if self.class.ends_with("ExecutionException") => Self::new(class, message),
            _ => self.clone(),
        }
    }

    /// `printStackTrace()`, without the last line end.
    pub(crate) fn trace(&self) -> String {
        let causes = self.causes.iter();
        causes.fold(self.to_string(), |text, cause| text + "\nCaused by: " + cause)
    }
}

impl std::fmt::Display for Thrown {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}: {}", self.class, self.message)
    }
}
