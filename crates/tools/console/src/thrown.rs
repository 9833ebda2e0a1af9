//! Java's exceptions, as the tools print them, and the other ways in which a tool ends.

use crate::job::Job;
use partitura_engine::base::ErrorCode;
use partitura_engine::wire::AdminRefusal;

/// A Java exception as a tool prints it. The stack trace is reduced to its first line and its causes.
#[derive(Debug, Clone)]
pub(crate) struct JavaException {
    pub(crate) class: String,
    pub(crate) message: String,
    /// The first line of each cause.
    pub(crate) causes: Vec<String>,
}

/// The reason why a tool returns early, instead of finishing with exit status 0.
pub(crate) enum Stop {
    /// The tool has printed its output and exits with this status.
    Exit(i32),
    /// The tool prints this line and its help text (`CommandLineUtils.printUsageAndExit`).
    Usage(String),
    Threw(JavaException),
    /// The tool has changed nothing and is retried shortly. `why` explains the wait to the user, and `call` names the
    /// admin call in the final timeout message.
    Wait {
        why: String,
        call: &'static str,
    },
    /// Partitura does not support the command as given, and shows this message instead.
    Unsupported(String),
    /// The tool keeps running as this job, which the terminal polls.
    Runs(Box<dyn Job>),
}

pub(crate) type Outcome<T = ()> = Result<T, Stop>;

impl From<JavaException> for Stop {
    fn from(thrown: JavaException) -> Self {
        Self::Threw(thrown)
    }
}

/// Ends a tool with a usage error: `message`, followed by the tool's help text.
pub(crate) fn usage<T>(message: &str) -> Outcome<T> {
    Err(Stop::Usage(message.to_owned()))
}

impl JavaException {
    pub(crate) fn new(class: &str, message: &str) -> Self {
        Self {
            class: class.to_owned(),
            message: message.to_owned(),
            causes: Vec::new(),
        }
    }

    /// Creates an exception of `org.apache.kafka.common.errors`. `name` is the class name without the `Exception`
    /// suffix.
    pub(crate) fn api(name: &str, message: &str) -> Self {
        Self::new(&format!("org.apache.kafka.common.errors.{name}Exception"), message)
    }

    pub(crate) fn illegal(message: &str) -> Self {
        Self::new("java.lang.IllegalArgumentException", message)
    }

    /// Creates an `AdminCommandFailedException`.
    pub(crate) fn failed(message: &str) -> Self {
        Self::new("org.apache.kafka.tools.AdminCommandFailedException", message)
    }

    pub(crate) fn config(message: &str) -> Self {
        Self::new("org.apache.kafka.common.config.ConfigException", message)
    }

    pub(crate) fn kafka(message: &str) -> Self {
        Self::new("org.apache.kafka.common.KafkaException", message)
    }

    /// Creates the exception for an admin request that the controller rejected, with the controller's message if there
    /// is one.
    pub(crate) fn from_refusal(refusal: AdminRefusal) -> Self {
        let usual = Self::from_error(refusal.error);
        match refusal.message {
            Some(message) => Self { message, ..usual },
            None => usual,
        }
    }

    /// Creates the exception for an error code. The codes that a tool can encounter get Kafka's default message
    /// (`Errors`).
    pub(crate) fn from_error(error: ErrorCode) -> Self {
        use ErrorCode as E;
        // An arm returns at once if the name of the class cannot be derived from the code.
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
        // Derive the class from the code: `GROUP_AUTHORIZATION_FAILED` becomes `GroupAuthorization`.
        let words = error.name().trim_end_matches("_FAILED").split('_');
        let name: String = words
            .map(|word| word[..1].to_owned() + &word[1..].to_ascii_lowercase())
            .collect();
        Self::api(&name, message)
    }

    /// Wraps this exception as the cause of a new one of class `class`. If `message` is `None`, the first line of the
    /// cause serves as the message.
    #[must_use]
    pub(crate) fn wrapped_in(self, class: &str, message: Option<&str>) -> Self {
        let line = self.to_string();
        let mut outer = Self::new(class, message.unwrap_or(&line));
        outer.causes = [vec![line], self.causes].concat();
        outer
    }

    /// Wraps this exception in an `ExecutionException`, as a `KafkaFuture` does.
    #[must_use]
    pub(crate) fn in_future(self) -> Self {
        self.wrapped_in("java.util.concurrent.ExecutionException", None)
    }

    /// Wraps this exception in a `RuntimeException`.
    #[must_use]
    pub(crate) fn in_runtime(self) -> Self {
        self.wrapped_in("java.lang.RuntimeException", None)
    }

    /// Returns the cause of an `ExecutionException` from a `KafkaFuture`. Any other exception is returned unchanged.
    pub(crate) fn unwrapped(&self) -> Self {
        match self.message.split_once(": ") {
            Some((class, message)) if self.class.ends_with("ExecutionException") => Self::new(class, message),
            _ => self.clone(),
        }
    }

    /// Returns the output of `printStackTrace()`, without the final newline.
    pub(crate) fn trace(&self) -> String {
        let causes = self.causes.iter();
        causes.fold(self.to_string(), |text, cause| text + "\nCaused by: " + cause)
    }
}

impl std::fmt::Display for JavaException {
    fn fmt(&self, f: &mut std::fmt::Formatter<'_>) -> std::fmt::Result {
        write!(f, "{}: {}", self.class, self.message)
    }
}
