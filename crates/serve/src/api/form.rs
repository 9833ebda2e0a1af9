//! What Kafka checks in the form of a request, before it looks at the cluster (`KafkaApis`, `ControllerApis`).

use super::topics::{forwarded, outcome};
use super::{Call, Context};
use kafka_protocol::ResponseError;
use kafka_protocol::protocol::StrBytes;
use partitura_engine::wire::{AdminRefusal, ForwardedRequest};
use std::collections::BTreeSet;

/// An error code and its message. The code of a success is 0.
pub(super) type Outcome = (i16, Option<StrBytes>);

/// One change that an administrator asks for, or why it does not get to the controller.
pub(super) type Change = Result<ForwardedRequest, Outcome>;

pub(super) fn refusal(error: ResponseError, message: &str) -> Outcome {
    // A message can quote the request, and a text on the wire is short.
    let short = &message[..message.floor_char_boundary(1_000)];
    (error.code(), Some(short.to_owned().into()))
}

pub(super) fn invalid(message: &str) -> Outcome {
    refusal(ResponseError::InvalidRequest, message)
}

pub(super) fn outcome_of(refused: AdminRefusal) -> Outcome {
    let short = |message: String| message[..message.floor_char_boundary(1_000)].to_owned().into();
    (refused.error as i16, refused.message.map(short))
}

/// The controller drops a request whose time is over, and one without a timeout has no time at all.
pub(super) fn check_timeout(timeout_ms: i32) -> Result<(), Outcome> {
    match timeout_ms {
        1.. => Ok(()),
        _ => Err((ResponseError::RequestTimedOut.code(), None)),
    }
}

/// Forwards the changes that are not refused yet. `answer` gets the outcomes of all, in their order.
pub(super) fn forward_all<R>(
    changes: impl IntoIterator<Item = Change>,
    validate_only: bool,
    answer: impl FnOnce(std::vec::IntoIter<Outcome>, &mut Context) -> R + 'static,
) -> Call<R> {
    let mut requests = Vec::new();
    let send = |change: Change| change.map(|change| requests.push(forwarded(change, validate_only)));
    let sent = Vec::from_iter(changes.into_iter().map(send));
    Call::new(requests, move |mut responses, cx| {
        let outcomes = sent
            .into_iter()
            .map(|sent| sent.map_or_else(Ok, |()| outcome(&mut responses)));
        Ok(answer(outcomes.collect::<Result<Vec<_>, _>>()?.into_iter(), cx))
    })
}

/// The keys that come more than once.
pub(super) fn repeated<K: Ord + Clone>(keys: impl IntoIterator<Item = K>) -> BTreeSet<K> {
    let mut seen = BTreeSet::new();
    keys.into_iter().filter(|key| !seen.insert(key.clone())).collect()
}

/// Keeps the last item with each key, as Kafka does when it puts a list into a map. Returns the repeated keys.
pub(super) fn keep_last<T, K: Ord + Clone>(items: &mut Vec<T>, key: impl Fn(&T) -> K) -> BTreeSet<K> {
    keep_last_of_all([((), items)], key)
        .into_iter()
        .map(|((), key)| key)
        .collect()
}

/// Keeps the last item with each key among the partitions of some topics. A topic can come more than once, too.
pub(super) fn keep_last_of_all<'a, N: Ord + Clone, T: 'a, K: Ord + Clone>(
    topics: impl IntoIterator<Item = (N, &'a mut Vec<T>), IntoIter: DoubleEndedIterator>,
    key: impl Fn(&T) -> K,
) -> BTreeSet<(N, K)> {
    let (mut seen, mut repeated) = (BTreeSet::new(), BTreeSet::new());
    for (topic, items) in topics.into_iter().rev() {
        items.reverse();
        items.retain(|item| match seen.replace((topic.clone(), key(item))) {
            Some(earlier) => {
                repeated.insert(earlier);
                false
            }
            None => true,
        });
        items.reverse();
    }
    repeated
}
