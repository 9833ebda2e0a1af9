//! Which libraries the engine can play in which situation. Java's clients are played in all of them.
//!
//! Another library has only a few quirks (`client/defaults.rs`). It is played where a recording shows that those are
//! enough, or where the broker alone decides what happens.

use super::Player;
use super::application::{Application, Role};
use crate::program::{Needs, text};
use partitura_engine::wire::AclOperation::{Describe, Read, Write};
use partitura_engine::wire::ResourceType::{Group, Topic};

/// The shortest `session.timeout.ms` of Java and of the libraries that do not notice a refused heartbeat.
const SESSION_S: u64 = 45;

impl Player<'_> {
    /// Fails if the next watch puts a library into a situation in which it has a way of its own.
    pub(super) fn check_library(&mut self, seconds: u64) -> Result<(), Needs> {
        let world = &self.world;
        let library = self.library;
        let readers = self.applications.values().filter(|own| !own.writes()).count();
        // The real one threw for 18 s after it had the right again, and read no record twice. This one reads at once.
        let has_lost_read = |own: &Application| {
            let permissions = world.authorizer().of_user(text(&own.step["user"]));
            let may = |operation| {
                own.topics
                    .iter()
                    .all(|topic| permissions.allows(operation, Topic, topic))
            };
            own.role == Role::Share && may(Describe) && !may(Read) && !own.done(world).is_empty()
        };
        if self.applications.values().any(has_lost_read) {
            return Err("the way of a share consumer that loses Read on its topic, and keeps Describe".to_owned());
        }
        for own in self.applications.values_mut().filter(|_| library != "java") {
            let user = text(&own.step["user"]);
            let config = &own.step["config"];
            let permissions = world.authorizer().of_user(user);
            let is_new = own.started_us == world.now();
            let lacks = |operation| {
                own.topics
                    .iter()
                    .any(|topic| !permissions.allows(operation, Topic, topic))
            };
            let reads = !own.writes();
            let is_hidden = lacks(Describe);
            let password = world.metadata().configs.password_of(user);
            let is_unknown = password != Some(text(&own.step["password"]));
            let authenticates_again = own.step.get("connections.max.reauth.ms").is_some();
            let lacks_group = reads && !permissions.allows(Read, Group, text(&own.step["group"]));
            let has_acks_0 = config["acks"] == 0 || config["acks"] == "0" || config.get("RequiredAcks").is_some();
            own.seconds_without_group += if lacks_group { seconds } else { 0 };
            let situations = [
                (own.role == Role::Transactional, "transactions", ""),
                (own.step["assign"] == true, "assign()", ""),
                (world.metadata().acls.iter().any(|acl| acl.is_deny), "a Deny", ""),
                (readers > 1, "two users in a group", "confluent-kafka"),
                (
                    own.step["regex"].is_string(),
                    "a pattern",
                    "confluent-kafka kafka-python kafkajs",
                ),
                (
                    is_new && is_unknown,
                    "a wrong password at its start",
                    "confluent-kafka kafka-python franz-go",
                ),
                (
                    authenticates_again,
                    "a second sign-in",
                    "confluent-kafka kafkajs platformatic sarama",
                ),
                (
                    authenticates_again && config.get("group.protocol").is_some(),
                    "a second sign-in with KIP-848",
                    "",
                ),
                (
                    is_new && lacks_group,
                    "a group that it may not read at its start",
                    "confluent-kafka kafka-python kafkajs franz-go kafka-go",
                ),
                (
                    lacks_group,
                    "a group that it may not read",
                    "confluent-kafka kafka-python kafkajs platformatic franz-go sarama kafka-go",
                ),
                (
                    own.seconds_without_group > SESSION_S,
                    "a group that it may not read for a whole session",
                    "confluent-kafka kafka-python kafkajs",
                ),
                (
                    reads && is_hidden,
                    "a topic that it may not describe",
                    "confluent-kafka kafkajs platformatic franz-go sarama kafka-go",
                ),
                (
                    reads && is_hidden && !is_new && own.topics.len() == 1,
                    "its only topic, which it may no longer describe",
                    "confluent-kafka kafkajs platformatic franz-go sarama",
                ),
                (
                    !reads && has_acks_0 && lacks(Write),
                    "a refusal with acks=0",
                    "confluent-kafka kafka-go",
                ),
            ];
            let is_played = |libraries: &str| libraries.split(' ').any(|one| one == library);
            if let Some((_, what, _)) = situations
                .iter()
                .find(|(is, _, libraries)| *is && !is_played(libraries))
            {
                return Err(format!("the library's own way with {what}"));
            }
        }
        Ok(())
    }
}
