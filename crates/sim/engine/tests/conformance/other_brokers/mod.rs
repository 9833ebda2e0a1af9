//! Plays the recordings of RabbitMQ and Pulsar on the same rules of delivery that the simulation has.
//!
//! A recording has a `setup` and `steps`. A step is a call of a client (`do`), and lists the deliveries until nothing more
//! came (`seen`). A consumer holds what it gets until a step answers it. In the step `work` it acknowledges its oldest
//! message again and again, except for the one that `fails`. A message's key is its name without the digits at the end.

mod products;

use crate::Played;
use partitura_engine::apps::systems::{BrokerNotice, DeliveryTag, Publication, Subscriber};
use partitura_engine::base::Micros;
use products::RecordedBroker;
use serde_json::{Value, json};

/// `work` ends after this many messages, if the recording names no limit.
const MAX_WORK: usize = 10_000;

type MessageName<'s> = &'s str;
/// The error is what the model would need.
type Needed<T> = Result<T, String>;

/// A consumer of the recording.
struct Application<'s> {
    name: &'s str,
    prefetch: u32,
    /// Whether it takes messages from its client's buffer.
    reads: bool,
    /// The oldest one first.
    held: Vec<(MessageName<'s>, DeliveryTag)>,
}

/// A broker with its consumers, during a recording.
pub(crate) struct Stage<'s, B> {
    broker: B,
    now: Micros,
    usual_prefetch: u32,
    applications: Vec<Application<'s>>,
    /// The deliveries of this step, as the recording writes them.
    seen: Vec<Value>,
    /// How this step differs from the recording.
    differences: Vec<String>,
}

pub(crate) fn play<'s, B: RecordedBroker<'s>>(recording: &'s Value) -> Played {
    compare::<B>(recording).map_or_else(Played::Needs, Played::from_differences)
}

fn compare<'s, B: RecordedBroker<'s>>(recording: &'s Value) -> Needed<Vec<String>> {
    let (broker, usual_prefetch) = B::from_recording(recording)?;
    let mut stage = Stage {
        broker,
        now: 0,
        usual_prefetch,
        applications: Vec::new(),
        seen: Vec::new(),
        differences: Vec::new(),
    };
    let by_key = recording["order"] == "only within a key";
    let mut differences = Vec::new();
    for (number, step) in (1..).zip(list(&recording["steps"])) {
        stage.play(step)?;
        stage.settle();
        let real = sorted(list(&step["seen"]).to_vec(), by_key);
        let ours = sorted(std::mem::take(&mut stage.seen), by_key);
        if real != ours {
            stage.differences.push(format!("real {real}, ours {ours}"));
        }
        let found = stage.differences.drain(..);
        differences.extend(found.map(|what| format!("step {number} ({}): {what}", text(&step["do"]))));
    }
    Ok(differences)
}

/// The order holds for each receiver, or only for each of its keys.
fn sorted(mut seen: Vec<Value>, by_key: bool) -> Value {
    seen.sort_by_cached_key(|one| {
        let key = by_key.then(|| key_of(text(&one["message"])).to_owned());
        (text(&one["to"]).to_owned(), key)
    });
    Value::Array(seen)
}

fn key_of(message: &str) -> &str {
    message.trim_end_matches(|c: char| c.is_ascii_digit())
}

fn list(value: &Value) -> &[Value] {
    value.as_array().map_or(&[], Vec::as_slice)
}

fn text(value: &Value) -> &str {
    value.as_str().unwrap_or_default()
}

fn number<N: TryFrom<u64>>(value: &Value) -> Option<N> {
    value.as_u64()?.try_into().ok()
}

/// Describes a setting, a step or a field that the models do not have.
fn lacking(name: &str) -> String {
    let what = match name {
        "ttl_ms" | "x-message-ttl" => "a time to live",
        "retry_after_ms" | "republish" => "a second queue, for retries",
        "x-single-active-consumer" => "a single active consumer",
        "x-max-length" | "x-overflow" => "a limit of the length",
        "priority" => "priorities of consumers",
        "batching" => "batches",
        "partitions" => "several partitions",
        "ack_timeout_ms" => "a timeout for acknowledgements",
        "max_redeliver" => "a dead-letter policy",
        "subscription_exists" | "name" | "from" => "a subscription that begins later",
        other => other,
    };
    what.to_owned()
}

impl<'s, B: RecordedBroker<'s>> Stage<'s, B> {
    fn play(&mut self, step: &'s Value) -> Needed<()> {
        let action = text(&step["do"]);
        let known: &[&str] = match action {
            "publish" => B::PUBLISH_FIELDS,
            // The subscription exists already, so `from` has no effect.
            "subscribe" => &["prefetch", "reads", "from"],
            "work" => &["fails", "by", "at_most", "processed"],
            _ => &["messages", "requeue", "ms"],
        };
        let mut fields = step.as_object().into_iter().flatten().map(|(name, _)| name.as_str());
        if let Some(field) = fields.find(|name| !known.contains(name) && !["do", "seen", "consumer"].contains(name)) {
            return Err(lacking(field));
        }
        match action {
            "publish" => self.publish(step),
            "subscribe" => {
                let consumer = self.consumer(step);
                let application = &mut self.applications[consumer];
                if !application.held.is_empty() {
                    return Err("two consumers on one channel".to_owned());
                }
                application.prefetch = number(&step["prefetch"]).unwrap_or(self.usual_prefetch);
                application.reads = step["reads"] != false;
                self.subscribe(consumer);
            }
            "read" => {
                let consumer = self.consumer(step);
                self.applications[consumer].reads = true;
            }
            "ack" => self.answer(step, B::ack),
            "nack" | "reject" if step["requeue"] != false => self.answer(step, B::nack),
            "work" => self.work(step)?,
            "close" | "kill" => {
                let consumer = self.consumer(step);
                self.disconnect(consumer);
            }
            "wait" => {
                let until = self.now + number::<u64>(&step["ms"]).unwrap_or(0) * 1_000;
                while self.run_to_delivery(until) {}
            }
            _ => B::play_own(self, step)?,
        }
        Ok(())
    }

    /// The number of the step's consumer.
    fn consumer(&mut self, step: &'s Value) -> usize {
        let name = text(&step["consumer"]);
        let known = self.applications.iter().position(|one| one.name == name);
        known.unwrap_or_else(|| {
            self.applications.push(Application {
                name,
                prefetch: self.usual_prefetch,
                reads: true,
                held: Vec::new(),
            });
            self.applications.len() - 1
        })
    }

    fn publish(&mut self, step: &'s Value) {
        for name in list(&step["messages"]).iter().map(text) {
            let message = Publication {
                body: name,
                key: key_of(name),
                priority: number(&step["priority"]).unwrap_or(0),
                delay_us: number::<u64>(&step["delay_ms"]).unwrap_or(0) * 1_000,
            };
            self.broker.publish(message, self.now);
            self.collect();
        }
    }

    fn subscribe(&mut self, id: usize) {
        let Application { name, prefetch, .. } = self.applications[id];
        if self
            .broker
            .subscribe(Subscriber { id, name, prefetch }, self.now)
            .is_err()
        {
            self.seen.push(json!({ "to": name, "error": "ConsumerBusyException" }));
        }
    }

    fn disconnect(&mut self, consumer: usize) {
        self.applications[consumer].held.clear();
        self.broker.disconnect(consumer, self.now);
    }

    /// Answers the step's messages, one by one.
    fn answer(&mut self, step: &'s Value, answer: fn(&mut B, usize, DeliveryTag, Micros)) {
        let consumer = self.consumer(step);
        for name in list(&step["messages"]).iter().map(text) {
            let held = &mut self.applications[consumer].held;
            match held.iter().position(|(other, _)| *other == name) {
                Some(index) => answer(&mut self.broker, consumer, held.remove(index).1, self.now),
                None => self.differences.push(format!("our consumer does not have {name}")),
            }
            self.collect();
        }
    }

    fn work(&mut self, step: &'s Value) -> Needed<()> {
        let consumer = self.consumer(step);
        let mut processed = Vec::new();
        for _ in 0..number(&step["at_most"]).unwrap_or(MAX_WORK) {
            while self.applications[consumer].held.is_empty() && self.run_to_delivery(self.now + B::QUIET_US) {}
            if self.applications[consumer].held.is_empty() {
                break;
            }
            let (name, tag) = self.applications[consumer].held.remove(0);
            match text(&step["by"]) {
                _ if step["fails"] != name => {
                    self.broker.ack(consumer, tag, self.now);
                    processed.push(name);
                }
                "nack" | "reject" => self.broker.nack(consumer, tag, self.now),
                "silence" => {}
                "close" | "kill" => {
                    self.disconnect(consumer);
                    self.subscribe(consumer);
                }
                other => return Err(format!("a failure by {other}")),
            }
            self.collect();
        }
        let real = &step["processed"];
        let ours = json!(processed);
        if *real != ours {
            self.differences.push(format!("real processed {real}, ours {ours}"));
        }
        Ok(())
    }

    /// Waits until nothing more comes.
    fn settle(&mut self) {
        while self.run_to_delivery(self.now + B::QUIET_US) {}
    }

    /// Lets the time pass until something is delivered, but at most to `until`. Returns whether something was.
    fn run_to_delivery(&mut self, until: Micros) -> bool {
        while !self.collect() {
            let Some(due) = self.broker.deadline().filter(|due| *due <= until) else {
                self.now = until;
                return false;
            };
            self.now = due.max(self.now);
            self.broker.advance(self.now);
        }
        true
    }

    /// Lets the applications take what has come. Returns whether there was anything.
    fn collect(&mut self) -> bool {
        let before = self.seen.len();
        for (id, application) in self.applications.iter_mut().enumerate().filter(|(_, one)| one.reads) {
            while let Some(delivery) = self.broker.receive(id, self.now) {
                let mut seen = json!({ "to": application.name, "message": delivery.body });
                if delivery.is_redelivered {
                    seen["again"] = json!(true);
                }
                if delivery.count > 0 {
                    seen["count"] = json!(delivery.count);
                }
                self.seen.push(seen);
                // Pulsar delivers a message again while the application still has it.
                match application.held.iter_mut().find(|(name, _)| *name == delivery.body) {
                    Some((_, tag)) => *tag = delivery.tag,
                    None => application.held.push((delivery.body, delivery.tag)),
                }
            }
        }
        for notice in self.broker.take_notices() {
            if let BrokerNotice::Dead { body, reason, .. } = notice {
                self.seen
                    .push(json!({ "to": "dead letters", "message": body, "reason": reason }));
            }
        }
        self.seen.len() > before
    }
}
