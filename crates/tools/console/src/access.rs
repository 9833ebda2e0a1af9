//! Authentication and authorization for the console's tools. The cluster's authorizer checks each call of a tool that
//! runs as a user. A tool without a user runs as the operator, who is a super user.

use crate::call::Call;
use crate::hash_order::TopicPartition;
use crate::thrown::{JavaException, Outcome};
use partitura_engine::base::Micros;
use partitura_engine::command::Fields;
use partitura_engine::wire::{Acl, AclOperation, AdminApi, Login, Permissions, ResourceType};
use std::cell::RefCell;
use std::collections::BTreeMap;

/// The property of a simulated client that names its user.
pub(crate) const USER: &str = "signed.in.as";

/// Returns the credential `name` (`username` or `password`) from client properties in Java's or librdkafka's format.
fn credential<'f>(properties: &'f Fields, name: &str) -> Option<&'f str> {
    let of_java = || {
        let (_, rest) = properties.get("sasl.jaas.config")?.split_once(&format!("{name}="))?;
        match rest.strip_prefix(['"', '\'']) {
            Some(quoted) => quoted.split(['"', '\'']).next(),
            None => rest.split([' ', ';']).next(),
        }
    };
    of_java().or_else(|| properties.get(format!("sasl.{name}")))
}

/// The passwords that were set in this terminal, by what the cluster stores in their place. That is in the run's link, so
/// it says nothing about the password.
#[derive(Debug, Default)]
pub(crate) struct Passwords(RefCell<BTreeMap<String, String>>);

impl Passwords {
    /// Returns what the cluster stores for a password that is set at the time `now`.
    pub(crate) fn stand_in(&self, password: &str, now: Micros) -> String {
        if password == Login::PASSWORD {
            return password.to_owned();
        }
        let mut known = self.0.borrow_mut();
        // The time tells it from the passwords of the terminal that has written the link.
        let stand_in = format!("set-{now}-{}", known.len());
        known.insert(stand_in.clone(), password.to_owned());
        stand_in
    }

    fn matches(&self, stored: &str, password: &str) -> bool {
        // A link of release 0.2.0 has the start of a hash.
        let is_hash = stored.len() == 4 && format!("{:x}", md5::compute(password)).starts_with(stored);
        stored == password || is_hash || self.0.borrow().get(stored).is_some_and(|known| known == password)
    }
}

impl Call<'_> {
    pub(crate) fn is_secured(&self) -> bool {
        self.world().setup().broker.is_secured
    }

    /// Returns the contents of a generated client config such as `alice.properties`, which a secured cluster offers for
    /// any user name. `None` for other paths, or without security.
    pub(crate) fn file_of_user(&self, path: &str) -> Option<String> {
        let user = path.rsplit('/').next()?.strip_suffix(".properties")?;
        self.is_secured().then(|| {
            format!(
                "security.protocol=SASL_SSL\nsasl.mechanism=SCRAM-SHA-256\nsasl.jaas.config=\
                 org.apache.kafka.common.security.scram.ScramLoginModule required username=\"{user}\" \
                 password=\"secret\";\n"
            )
        })
    }

    /// Returns the user name in a client's properties, or `None` if there is none or the cluster is not secured.
    pub(crate) fn user_in<'f>(&self, properties: &'f Fields) -> Option<&'f str> {
        if !self.is_secured() {
            return None;
        }
        credential(properties, "username")
    }

    /// Authenticates as the user of these properties, or logs the failure. `client` is the client's name in the log.
    pub(crate) fn authenticate(&mut self, properties: &Fields, client: &str) -> Result<(), JavaException> {
        // Without security or a user name, the call runs as the operator, who is a super user.
        let Some(user) = self.user_in(properties) else {
            return Ok(());
        };
        let mechanism = properties.get("sasl.mechanism").unwrap_or(Login::MECHANISM);
        let configs = &self.world().metadata().configs;
        let (stored, message) = match mechanism {
            // With PLAIN, the passwords are in the brokers' own config file, so the user need not be created with
            // `kafka-configs`.
            "PLAIN" => (
                configs.password_of(user).or(Some(Login::PASSWORD)),
                "Authentication failed: Invalid username or password".to_owned(),
            ),
            _ => (
                configs.password_for(user, mechanism),
                format!(
                    "Authentication failed during authentication due to invalid credentials with SASL mechanism \
                     {mechanism}"
                ),
            ),
        };

        let password = credential(properties, "password").unwrap_or_default();
        if stored.is_some_and(|stored| self.passwords.matches(stored, password)) {
            self.user = Some(user.to_owned());
            return Ok(());
        }

        // Authentication has failed. Log it as Kafka's client does, where node -1 is the first bootstrap server.
        if stored.is_none() {
            self.note(&format!(
                "{user} has no password for {mechanism}. kafka-configs --alter --user {user} --add-config \
                 'SCRAM-SHA-256=[password=secret]' sets one."
            ));
        }
        let address = Self::address(self.broker);
        let thrown = JavaException::api("SaslAuthentication", &message);
        let line = format!("[{client}] Connection to node -1 ({address}) failed authentication due to: {message}");
        self.log("ERROR", &line, "clients.NetworkClient");
        if client.starts_with("Admin") {
            self.log_fatal(&thrown);
        } else {
            let line =
                format!("[{client}] Bootstrap broker {address} (id: -1 rack: null isFenced: false) disconnected");
            self.log("WARN", &line, "clients.NetworkClient");
        }
        Err(thrown)
    }

    /// Logs a fatal metadata error, after which an admin client fails every call.
    pub(crate) fn log_fatal(&self, thrown: &JavaException) {
        let warning = "[AdminClient clientId=adminclient-1] Fatal error during metadata update";
        self.log("WARN", warning, "clients.admin.internals.AdminMetadataManager");
        self.err(&thrown.to_string());
    }

    /// Returns the permissions of the authenticated user, or `None` for the operator, who is a super user.
    pub(crate) fn permissions(&self) -> Option<Permissions<'_>> {
        Some(self.world().authorizer().of_user(self.user.as_ref()?))
    }

    /// Whether the user may call `api` on the resource `name`. Prints nothing, which suits listings that silently omit
    /// denied resources.
    pub(crate) fn may(&self, api: AdminApi, name: &str) -> bool {
        self.permissions().is_none_or(|user| api.check(&user, name).is_ok())
    }

    /// Whether the user has a permission. If not, prints a console note that names the missing ACL, because Kafka's
    /// errors do not.
    pub(crate) fn has_permission(&self, operation: AclOperation, resource_type: ResourceType, name: &str) -> bool {
        let is_allowed = (self.permissions()).is_none_or(|user| user.allows(operation, resource_type, name));
        if !is_allowed {
            self.note_missing((operation, resource_type), name);
        }
        is_allowed
    }

    fn note_missing(&self, (operation, resource_type): (AclOperation, ResourceType), name: &str) {
        let user = self.user.as_deref().unwrap_or_default();
        let permission = Acl::allow(user, operation, resource_type, name);
        self.screen.note_once(&format!("{user} lacks the ACL {permission}."));
    }

    /// Authorizes a call of `api` on the resource `name`. A denial returns the exception that the admin client would
    /// throw.
    pub(crate) fn authorize(&self, api: AdminApi, name: &str) -> Result<(), JavaException> {
        use AdminApi as A;
        if self.may(api, name) {
            return Ok(());
        }
        // Kafka's errors do not name the missing ACL, so the console does.
        self.note_missing(api.permission(), name);
        let find_coordinator_failure = |id: &str, kind: &str| {
            format!(
                "FindCoordinator request for {id} `CoordinatorKey(idValue='{name}', type={kind})` failed due to \
                 authorization failure"
            )
        };
        // In place of `Request(...)`, a real broker prints the whole request.
        let missing_permission = |operation: &str| format!("Request Request(...) needs {operation} permission.");
        let (_, resource_type) = api.permission();
        let default_exception = JavaException::from_error(resource_type.error());
        let message = match api {
            A::CreateTopics => "Authorization failed.".to_owned(),
            A::DescribeGroups => find_coordinator_failure("groupId", "GROUP"),
            A::DescribeTransactions => find_coordinator_failure("transactionalId", "TRANSACTION"),
            A::FenceProducers => format!(
                "InitProducerId request for transactionalId `{name}` failed due to transactional ID authorization \
                 failure"
            ),
            A::DescribeAcls | A::ListPartitionReassignments => missing_permission("DESCRIBE"),
            A::AlterAcls | A::AlterPartitionReassignments | A::AlterUserScramCredentials | A::UpdateFeatures => {
                missing_permission("ALTER")
            }
            _ => return Err(default_exception),
        };
        Err(JavaException {
            message,
            ..default_exception
        })
    }

    /// Authorizes a call of the admin client. A denial is thrown as the result of a `KafkaFuture`.
    pub(crate) fn need_permission(&self, api: AdminApi, name: &str) -> Outcome {
        Ok(self.authorize(api, name).map_err(JavaException::in_future)?)
    }

    /// Authorizes the leader lookup with which every admin call about a partition begins.
    pub(crate) fn authorize_lookup(&self, partition: &TopicPartition) -> Result<(), JavaException> {
        let topic = &partition.topic;
        self.authorize(AdminApi::DescribeTopics, topic).map_err(|thrown| {
            let line = format!("Received authorization failure for topic {topic} in `Metadata` response");
            self.log_of_admin(&line, "PartitionLeaderStrategy");
            self.err(&thrown.to_string());
            let message =
                format!("Failed to fetch metadata for partition {partition} due to topic authorization failure");
            JavaException { message, ..thrown }
        })
    }
}
