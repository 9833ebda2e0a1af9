//! DescribeUserScramCredentials and AlterUserScramCredentials (KIP-554, `ScramControlManager`).

use super::context::text;
use super::{Context, TranslatedRequest};
use crate::security::{Credential, Scram};
use kafka_protocol::messages::alter_user_scram_credentials_request::ScramCredentialUpsertion;
use kafka_protocol::messages::alter_user_scram_credentials_response::AlterUserScramCredentialsResult;
use kafka_protocol::messages::describe_user_scram_credentials_response::{
    CredentialInfo, DescribeUserScramCredentialsResult,
};
use kafka_protocol::messages::{
    AlterUserScramCredentialsRequest, AlterUserScramCredentialsResponse, DescribeUserScramCredentialsRequest,
    DescribeUserScramCredentialsResponse,
};
use partitura_engine::base::ErrorCode;
use partitura_engine::wire::{AdminApi, AdminRefusal};
use std::collections::BTreeMap;

const MAX_ITERATIONS: u32 = 16_384;
/// The maximum number of SCRAM users, which are kept in the server's memory. `LONGEST` limits the bytes of a name or
/// salt.
const MAX_USERS: usize = 1_000;
const LONGEST: usize = 1_000;

/// Lists the mechanisms and iterations of the named users, or of all if none is named. The server holds the credentials
/// itself, so it needs no request to the simulated broker.
pub(super) fn describe(
    request: DescribeUserScramCredentialsRequest,
    _: &mut Context,
) -> TranslatedRequest<DescribeUserScramCredentialsResponse> {
    TranslatedRequest::new([], move |_, cx| {
        let mut response = DescribeUserScramCredentialsResponse::default().with_error_message(None);
        if let Err(error) = cx.authorize(AdminApi::DescribeUserScramCredentials, "") {
            return Ok(response.with_error_code(error as i16));
        }
        let mut mentions: BTreeMap<&str, u32> = BTreeMap::new();
        for user in request.users.iter().flatten() {
            *mentions.entry(&user.name).or_default() += 1;
        }
        if mentions.is_empty() {
            mentions.extend(cx.users.scram.keys().map(|user| (user.as_str(), 1)));
        }
        for (user, mentions) in mentions {
            let result = DescribeUserScramCredentialsResult::default().with_user(text(user));
            let refused = |error: ErrorCode, what: &str| {
                let message = format!("{what}: {user}");
                (result.clone().with_error_code(error as i16)).with_error_message(Some(message.into()))
            };
            let info = |(mechanism, own): (&Scram, &Credential)| {
                CredentialInfo::default()
                    .with_mechanism(*mechanism as i8)
                    .with_iterations(own.iterations.cast_signed())
            };
            response.results.push(match cx.users.scram.get(user) {
                _ if mentions > 1 => refused(
                    ErrorCode::DuplicateResource,
                    "Cannot describe SCRAM credentials for the same user twice in a single request",
                ),
                None => refused(
                    ErrorCode::ResourceNotFound,
                    "Attempt to describe a user credential that does not exist",
                ),
                Some(own) => (result.with_error_message(None)).with_credential_infos(own.iter().map(info).collect()),
            });
        }
        Ok(response)
    })
}

/// A change to a SCRAM credential: the code of the mechanism, and the new credential or `None` to delete it.
type Change<'r> = (i8, Option<&'r ScramCredentialUpsertion>);

/// Adds, replaces or deletes credentials, and responds with a result for each user. The server holds the credentials
/// itself, so it needs no request to the simulated broker.
pub(super) fn alter(
    request: AlterUserScramCredentialsRequest,
    _: &mut Context,
) -> TranslatedRequest<AlterUserScramCredentialsResponse> {
    TranslatedRequest::new([], move |_, cx| {
        // A change is a mechanism with its new credential, or with `None` to delete it.
        let deletions = request.deletions.iter().map(|one| (&one.name, (one.mechanism, None)));
        let upsertions = (request.upsertions.iter()).map(|one| (&one.name, (one.mechanism, Some(one))));
        let mut by_user: BTreeMap<&str, Vec<Change>> = BTreeMap::new();
        for (user, change) in deletions.chain(upsertions) {
            by_user.entry(user).or_default().push(change);
        }
        let results = by_user.into_iter().map(|(user, changes)| {
            let (error, message) = super::topics::on_wire(change(user, &changes, cx));
            AlterUserScramCredentialsResult::default()
                .with_user(text(user))
                .with_error_code(error)
                .with_error_message(message)
        });
        Ok(AlterUserScramCredentialsResponse::default().with_results(results.collect()))
    })
}

/// Validates and applies the change to the credentials of one user. `changes` must have exactly one entry: the wire
/// code of a mechanism with its new credential, or with `None` to delete it.
fn change(user: &str, changes: &[Change], cx: &mut Context) -> Result<(), AdminRefusal> {
    let unacceptable = |why| Err(AdminRefusal::new(ErrorCode::UnacceptableCredential, why));
    cx.authorize(AdminApi::AlterUserScramCredentials, "")?;
    if user.is_empty() {
        return unacceptable("Username must not be empty");
    }
    let &[(mechanism_code, new)] = changes else {
        let why = "A user credential cannot be altered twice in the same request";
        return Err(AdminRefusal::new(ErrorCode::DuplicateResource, why));
    };
    let mechanism = Scram::ALL.into_iter().find(|own| *own as i8 == mechanism_code);
    let mechanism =
        mechanism.ok_or_else(|| AdminRefusal::new(ErrorCode::UnsupportedSaslMechanism, "Unknown SCRAM mechanism"))?;

    let users = &mut cx.users.scram;
    let Some(new) = new else {
        let old = users.get_mut(user).and_then(|own| own.remove(&mechanism));
        // A user without credentials no longer exists.
        users.retain(|_, own| !own.is_empty());
        let why = "Attempt to delete a user credential that does not exist";
        return old
            .map(drop)
            .ok_or_else(|| AdminRefusal::new(ErrorCode::ResourceNotFound, why));
    };

    let iterations = u32::try_from(new.iterations).unwrap_or(0);
    if iterations < Credential::MIN_ITERATIONS.get() {
        return unacceptable("Too few iterations");
    } else if iterations > MAX_ITERATIONS {
        return unacceptable("Too many iterations");
    } else if user.len().max(new.salt.len()) > LONGEST || (users.len() >= MAX_USERS && !users.contains_key(user)) {
        let why = format!("Partitura has room for {MAX_USERS} users, and for {LONGEST} bytes in a name or a salt.");
        return Err(AdminRefusal::new(ErrorCode::PolicyViolation, why));
    }
    let credential = Credential::from_salted(mechanism, &new.salt, iterations, &new.salted_password);
    users.entry(user.to_owned()).or_default().insert(mechanism, credential);
    Ok(())
}
