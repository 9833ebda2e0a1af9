//! The request validation that Kafka does before it looks at the cluster state (`KafkaApis`, `ControllerApis`).

use super::topics::{forwarded, outcome};
use super::{Context, TranslatedRequest};
use kafka_protocol::ResponseError;
use kafka_protocol::protocol::StrBytes;
use partitura_engine::wire::{AdminRefusal, ForwardedRequest};
use std::collections::BTreeSet;

/// An error code and its message. The code of a success is 0.
pub(super) type AdminOutcome = (i16, Option<StrBytes>);

/// One change in an admin request: the request to forward to the controller, or the error that rejects it first.
pub(super) type AdminChange = Result<ForwardedRequest, AdminOutcome>;

pub(super) fn refusal(error: ResponseError, message: &str) -> AdminOutcome {
    // A message can quote the request, and strings on the wire have a length limit.
    let short = &message[..message.floor_char_boundary(1_000)];
    (error.code(), Some(short.to_owned().into()))
}

pub(super) fn invalid(message: &str) -> AdminOutcome {
    refusal(ResponseError::InvalidRequest, message)
}

pub(super) fn outcome_of(refused: AdminRefusal) -> AdminOutcome {
    let short = |message: String| message[..message.floor_char_boundary(1_000)].to_owned().into();
    (refused.error as i16, refused.message.map(short))
}

/// Fails with `REQUEST_TIMED_OUT` if the timeout is not positive, because the controller drops a request whose deadline
/// has passed.
pub(super) fn check_timeout(timeout_ms: i32) -> Result<(), AdminOutcome> {
    match timeout_ms {
        1.. => Ok(()),
        _ => Err((ResponseError::RequestTimedOut.code(), None)),
    }
}

/// Forwards the valid changes to the controller. `answer` gets the outcomes of all changes, including the rejected
/// ones, in order.
pub(super) fn forward_all<R>(
    changes: impl IntoIterator<Item = AdminChange>,
    validate_only: bool,
    answer: impl FnOnce(std::vec::IntoIter<AdminOutcome>, &mut Context) -> R + 'static,
) -> TranslatedRequest<R> {
    let mut requests = Vec::new();
    let send = |change: AdminChange| change.map(|change| requests.push(forwarded(change, validate_only)));
    // Each entry is `Ok(())` if the change was forwarded and takes the next response, or else has its rejection.
    let sent = Vec::from_iter(changes.into_iter().map(send));
    TranslatedRequest::new(requests, move |mut responses, cx| {
        let outcomes = sent.into_iter().map(|sent| match sent {
            Ok(()) => outcome(&mut responses),
            Err(rejection) => Ok(rejection),
        });
        Ok(answer(outcomes.collect::<Result<Vec<_>, _>>()?.into_iter(), cx))
    })
}

/// Returns the keys that occur more than once.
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

/// Removes duplicate partitions from per-topic lists, keeping the last of each, even if a topic is listed more than
/// once. Returns the duplicated pairs of topic and key.
pub(super) fn keep_last_of_all<'a, N: Ord + Clone, T: 'a, K: Ord + Clone>(
    topics: impl IntoIterator<Item = (N, &'a mut Vec<T>), IntoIter: DoubleEndedIterator>,
    key: impl Fn(&T) -> K,
) -> BTreeSet<(N, K)> {
    let mut seen = BTreeSet::new();
    let mut repeated = BTreeSet::new();
    // Going backwards, the first item with a key is the one to keep.
    for (topic, items) in topics.into_iter().rev() {
        items.reverse();
        items.retain(|item| match seen.replace((topic.clone(), key(item))) {
            Some(duplicate) => {
                repeated.insert(duplicate);
                false
            }
            None => true,
        });
        items.reverse();
    }
    repeated
}
